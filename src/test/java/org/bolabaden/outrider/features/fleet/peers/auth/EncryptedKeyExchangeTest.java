package org.bolabaden.outrider.features.fleet.peers.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class EncryptedKeyExchangeTest {
    private static final PeerHmacKey TOKEN = PeerHmacKey.of("the-token-of-this-fleet");
    private static final PeerRequestNonces REQUEST = new PeerRequestNonces("birch", "nonce", "random");
    private static final String SECRET = "-----BEGIN PRIVATE KEY-----";

    private final EncryptedKeyExchange requester = new EncryptedKeyExchange();
    private final PeerHmacKey request = EncryptedKeyExchange.keyOf(TOKEN, "abc", requester.publicKey());

    private String response() throws GeneralSecurityException {
        return new EncryptedKeyExchange().close(SECRET, request, REQUEST, requester.publicKey());
    }

    private static void assertRefused(ThrowingCallable opening) {
        assertThatThrownBy(opening).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void theAskerOpensTheResponseAndNoTwoResponsesAreAlike() throws GeneralSecurityException {
        assertThat(requester.open(response(), request, REQUEST)).isEqualTo(SECRET);
        assertThat(response()).isNotEqualTo(response());
    }

    @Test
    void aRecordingStaysClosedToAnotherNodeThatHasTheToken() {
        assertRefused(() -> new EncryptedKeyExchange().open(response(), request, REQUEST));
    }

    @Test
    void aResponseUnderAnotherTokenOrToAnotherRequestIsRefused() {
        assertRefused(() -> requester.open(
                response(),
                EncryptedKeyExchange.keyOf(PeerHmacKey.of("another"), "abc", requester.publicKey()),
                REQUEST));
        assertRefused(() ->
                requester.open(response(), EncryptedKeyExchange.keyOf(TOKEN, "abd", requester.publicKey()), REQUEST));
        assertRefused(() -> requester.open(response(), request, new PeerRequestNonces("birch", "nonce", "other")));
    }

    @Test
    void aChangedOrShortenedResponseIsRefused() throws GeneralSecurityException {
        String response = response();
        int at = response.indexOf('.') + 5;

        assertRefused(() -> requester.open(
                response.substring(0, at) + (response.charAt(at) == 'A' ? 'B' : 'A') + response.substring(at + 1),
                request,
                REQUEST));
        for (String broken : List.of("", ".", response.substring(0, at - 1), "AAAA.AAAA", response + "!")) {
            assertRefused(() -> requester.open(broken, request, REQUEST));
        }
    }

    @Test
    void theProofHoldsForOneKeyOfTheAskerAndNotForTheReport() {
        assertThat(request.proofOf(REQUEST))
                .isNotEqualTo(EncryptedKeyExchange.keyOf(TOKEN, "abc", new EncryptedKeyExchange().publicKey())
                        .proofOf(REQUEST))
                .isNotEqualTo(TOKEN.proofOf(REQUEST));
    }
}
