package org.bolabaden.outrider.fleet.peers.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class EncryptedKeyExchangeTest {
    private static final PeerHmacKey TOKEN = PeerHmacKey.of("the-token-of-this-fleet");
    private static final PeerRequestNonces QUESTION = new PeerRequestNonces("birch", "nonce", "random");
    private static final String SECRET = "-----BEGIN PRIVATE KEY-----";

    private final EncryptedKeyExchange asker = new EncryptedKeyExchange();
    private final PeerHmacKey request = EncryptedKeyExchange.keyOf(TOKEN, "abc", asker.publicKey());

    private String answer() throws GeneralSecurityException {
        return new EncryptedKeyExchange().close(SECRET, request, QUESTION, asker.publicKey());
    }

    private static void assertRefused(ThrowingCallable opening) {
        assertThatThrownBy(opening).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void theAskerOpensTheAnswerAndNoTwoAnswersAreAlike() throws GeneralSecurityException {
        assertThat(asker.open(answer(), request, QUESTION)).isEqualTo(SECRET);
        assertThat(answer()).isNotEqualTo(answer());
    }

    @Test
    void aRecordingStaysClosedToAnotherNodeThatHasTheToken() {
        assertRefused(() -> new EncryptedKeyExchange().open(answer(), request, QUESTION));
    }

    @Test
    void anAnswerUnderAnotherTokenOrToAnotherQuestionIsRefused() {
        assertRefused(() -> asker.open(
                answer(), EncryptedKeyExchange.keyOf(PeerHmacKey.of("another"), "abc", asker.publicKey()), QUESTION));
        assertRefused(
                () -> asker.open(answer(), EncryptedKeyExchange.keyOf(TOKEN, "abd", asker.publicKey()), QUESTION));
        assertRefused(() -> asker.open(answer(), request, new PeerRequestNonces("birch", "nonce", "other")));
    }

    @Test
    void aChangedOrShortenedAnswerIsRefused() throws GeneralSecurityException {
        String response = answer();
        int at = response.indexOf('.') + 5;

        assertRefused(() -> asker.open(
                response.substring(0, at) + (response.charAt(at) == 'A' ? 'B' : 'A') + response.substring(at + 1),
                request,
                QUESTION));
        for (String broken : List.of("", ".", response.substring(0, at - 1), "AAAA.AAAA", response + "!")) {
            assertRefused(() -> asker.open(broken, request, QUESTION));
        }
    }

    @Test
    void theProofHoldsForOneKeyOfTheAskerAndNotForTheReport() {
        assertThat(request.proofOf(QUESTION))
                .isNotEqualTo(EncryptedKeyExchange.keyOf(TOKEN, "abc", new EncryptedKeyExchange().publicKey())
                        .proofOf(QUESTION))
                .isNotEqualTo(TOKEN.proofOf(QUESTION));
    }
}
