package org.bolabaden.outrider.features.fleet.peers.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerAuthHandshake.Credentials;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerAuthHandshake.Reply;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerAuthHandshake.Step;
import org.junit.jupiter.api.Test;

/** Who is asked with what, and who is believed. */
class PeerAuthHandshakeTest {
    private static final PeerHmacKey KEY = PeerHmacKey.of("s3cret");
    private static final byte[] BODY = "{}".getBytes(StandardCharsets.UTF_8);
    private static final String TAG = "\"tag\"";

    private final PeerAuthHandshake.Call call = new PeerAuthHandshake.Call("node2", KEY, "random");

    private Step after(PeerAuthHandshake known, Credentials asked, Reply reply, boolean again, boolean overTls) {
        return known.after(asked, reply, call, again, overTls);
    }

    private static Reply refusal(String... nonce) {
        return new Reply(
                401,
                Optional.of(nonce).filter(some -> some.length > 0).map(some -> some[0]),
                Optional.empty(),
                "",
                ByteBuffer.wrap(BODY));
    }

    private static Reply response(Optional<AuthenticationInfoHeader> proof) {
        return new Reply(200, Optional.empty(), proof, TAG, ByteBuffer.wrap(BODY));
    }

    private static Reply proven(PeerRequestNonces nonces, PeerHmacKey key) {
        return response(
                Optional.of(new AuthenticationInfoHeader("next", Optional.of(key.proofOf(nonces, 200, TAG, BODY)))));
    }

    private PeerRequestNonces request(String nonce) {
        return new PeerRequestNonces("node2", nonce, "random");
    }

    private PeerAuthHandshake settled() {
        Credentials.Proof asked = new Credentials.Proof(request("n1"));
        return after(PeerAuthHandshake.NEW, asked, proven(asked.nonces(), KEY), true, false)
                .next();
    }

    @Test
    void aPeerIsAskedForANonceOnceAndThenInOneRoundTrip() {
        assertThat(PeerAuthHandshake.NEW.first(call)).isEqualTo(new Credentials.Plain());
        Step nonce = after(PeerAuthHandshake.NEW, new Credentials.Plain(), refusal("n1"), false, false);
        assertThat(nonce)
                .isInstanceOfSatisfying(
                        Step.Again.class,
                        again -> assertThat(again.credentials()).isEqualTo(new Credentials.Proof(request("n1"))));
        Step good = after(nonce.next(), new Credentials.Proof(request("n1")), proven(request("n1"), KEY), true, false);

        assertThat(good).isInstanceOf(Step.Taken.class);
        assertThat(good.next().first(call)).isEqualTo(new Credentials.Proof(request("next")));
    }

    @Test
    void whoeverElseResponsesIsNotBelieved() {
        Credentials.Proof asked = new Credentials.Proof(request("next"));

        for (Reply reply : new Reply[] {
            response(Optional.empty()),
            proven(request("next"), PeerHmacKey.of("guessed")),
            proven(request("n1"), KEY),
            response(Optional.of(new AuthenticationInfoHeader("next", Optional.empty()))),
            response(Optional.of(new AuthenticationInfoHeader("next", Optional.of(""))))
        }) {
            assertThat(after(settled(), asked, reply, true, false))
                    .isInstanceOfSatisfying(
                            Step.Refused.class,
                            refused -> assertThat(refused.why()).isEqualTo(PeerAuthHandshake.UNPROVEN));
        }
        assertThat(after(PeerAuthHandshake.NEW, new Credentials.Plain(), response(Optional.empty()), false, false))
                .isInstanceOf(Step.Refused.class);
    }

    @Test
    void whoWantsTheTokenItselfIsRefusedOverTlsToo() {
        assertThat(after(settled(), new Credentials.Proof(request("next")), refusal(), false, true))
                .isEqualTo(new Step.Refused(PeerAuthHandshake.NEW, PeerAuthHandshake.OTHER_TOKEN));
    }

    @Test
    void overTlsAPeerWithoutATokenIsBelieved() {
        assertThat(after(PeerAuthHandshake.NEW, new Credentials.Plain(), response(Optional.empty()), false, true))
                .isInstanceOf(Step.Taken.class);
    }

    @Test
    void aRestartedPeerIsAskedOnceMoreAndOneWithAnotherTokenIsNot() {
        Credentials.Proof asked = new Credentials.Proof(request("next"));

        assertThat(after(settled(), asked, refusal("new"), false, false)).isInstanceOf(Step.Again.class);
        assertThat(after(settled(), asked, refusal("next"), false, false))
                .isInstanceOfSatisfying(
                        Step.Refused.class,
                        refused -> assertThat(refused.why()).isEqualTo(PeerAuthHandshake.OTHER_TOKEN));
        assertThat(after(settled(), asked, refusal("newer"), true, false)).isInstanceOf(Step.Refused.class);
    }
}
