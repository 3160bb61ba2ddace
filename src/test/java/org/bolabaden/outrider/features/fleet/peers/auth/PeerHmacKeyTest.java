package org.bolabaden.outrider.features.fleet.peers.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/**
 * The proof that a peer knows the token. The expected values are computed independently, because all releases must
 * agree on them.
 */
class PeerHmacKeyTest {
    private static final PeerHmacKey KEY = PeerHmacKey.of("correct horse battery staple");
    private static final PeerRequestNonces REQUEST = new PeerRequestNonces("node2", "nonce-1", "random-1");
    private static final byte[] BODY = "{\"node\":\"node2\"}".getBytes(StandardCharsets.UTF_8);
    private static final String RESPONSE = "lV8DULMr9iS7Pdy90h4KxOmFvcjQJdOET9JZvnAS2ns";

    @Test
    void aProofIsTheSameOnAllNodes() {
        assertThat(KEY.proofOf(REQUEST)).isEqualTo("WeaieMcX7J8995b3wzZQmmocS1vV4kuDrLanWurED4c");
        assertThat(KEY.proofOf(REQUEST, 200, "\"tag\"", BODY)).isEqualTo(RESPONSE);
    }

    @Test
    void itIsOfOneRequestToOneNodeByOneToken() {
        assertThat(KEY.proofOf(REQUEST))
                .isNotEqualTo(PeerHmacKey.of("another").proofOf(REQUEST))
                .isNotEqualTo(KEY.proofOf(new PeerRequestNonces("node3", "nonce-1", "random-1")))
                .isNotEqualTo(KEY.proofOf(new PeerRequestNonces("node2", "nonce-2", "random-1")))
                .isNotEqualTo(KEY.proofOf(new PeerRequestNonces("node2", "nonce-1", "random-2")))
                .isNotEqualTo(KEY.proofOf(new PeerRequestNonces("node2", "nonce-1r", "andom-1")));
    }

    @Test
    void aResponseCannotBeAltered() {
        byte[] altered = BODY.clone();
        altered[0]++;
        assertThat(RESPONSE)
                .isNotEqualTo(KEY.proofOf(REQUEST, 200, "\"tag\"", altered))
                .isNotEqualTo(KEY.proofOf(REQUEST, 200, "\"other\"", BODY))
                .isNotEqualTo(KEY.proofOf(REQUEST, 304, "\"tag\"", BODY))
                .isNotEqualTo(KEY.proofOf(new PeerRequestNonces("node2", "nonce-1", "random-2"), 200, "\"tag\"", BODY));
    }

    @Test
    void theHeadersSayWhatWasMeantAndNotTheToken() {
        String header = REQUEST.header(KEY);

        assertThat(header).doesNotContain("horse");
        assertThat(PeerRequestNonces.read(header))
                .contains(new PeerRequestNonces.Signed(REQUEST, KEY.proofOf(REQUEST)));
        assertThat(PeerRequestNonces.read("Bearer s3cret")).isEmpty();
        assertThat(PeerRequestNonces.read(null)).isEmpty();
        assertThat(PeerRequestNonces.nonceIn("Bearer, " + PeerRequestNonces.challenge("n")))
                .contains("n");
        assertThat(PeerRequestNonces.nonceIn(PeerRequestNonces.challenge("n"))).contains("n");
        assertThat(PeerRequestNonces.nonceIn("Bearer")).isEmpty();
        assertThat(PeerRequestNonces.nonceIn("Bearer realm=\"Outrider nonce=\"n\"\""))
                .isEmpty();
        AuthenticationInfoHeader proof = new AuthenticationInfoHeader("n", java.util.Optional.of("p"));
        assertThat(AuthenticationInfoHeader.read(proof.header())).contains(proof);
        assertThat(AuthenticationInfoHeader.read("nextnonce=\"n\"")).isEmpty();
    }
}
