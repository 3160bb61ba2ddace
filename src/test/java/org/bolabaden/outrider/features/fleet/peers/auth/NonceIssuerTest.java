package org.bolabaden.outrider.features.fleet.peers.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A request is answered once, within a minute or two. */
class NonceIssuerTest {
    private final AtomicLong now = new AtomicLong(-5);
    private final AtomicInteger made = new AtomicInteger();
    private final NonceIssuer nonces = new NonceIssuer(now::get, () -> "nonce-" + made.incrementAndGet());

    private void pass(Duration time) {
        now.addAndGet(time.toNanos());
    }

    private static PeerRequestNonces with(String nonce, String random) {
        return new PeerRequestNonces("node1", nonce, random);
    }

    @Test
    void aQuestionIsAnsweredOnce() {
        PeerRequestNonces question = with(nonces.current(), "a");

        assertThat(nonces.take(question)).isTrue();
        assertThat(nonces.take(question)).isFalse();
        assertThat(nonces.take(with(nonces.current(), "b"))).isTrue();
        pass(NonceIssuer.ROUND);
        assertThat(nonces.take(question)).isFalse();
    }

    @Test
    void aNonceIsGoodForTheNextMinuteTooAndNoLonger() {
        String nonce = nonces.current();
        pass(NonceIssuer.ROUND);
        assertThat(nonces.current()).isNotEqualTo(nonce);
        assertThat(nonces.take(with(nonce, "a"))).isTrue();

        pass(NonceIssuer.ROUND);
        assertThat(nonces.take(with(nonce, "b"))).isFalse();
    }

    @Test
    void anOldNonceIsRefusedEvenIfNoRequestCameSince() {
        String nonce = nonces.current();
        pass(NonceIssuer.ROUND.multipliedBy(2));

        assertThat(nonces.take(with(nonce, "a"))).isFalse();
        assertThat(nonces.take(with(nonces.current(), "a"))).isTrue();
    }

    @Test
    void aNonceOfAnotherProcessIsRefused() {
        assertThat(nonces.take(with("of-yesterday", "a"))).isFalse();
    }
}
