package org.bolabaden.outrider.fleet.peers.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/**
 * The proof that a peer knows the token. The expected values are computed independently, because all releases must
 * agree on them.
 */
class PeerKeyTest {
    private static final PeerKey KEY = PeerKey.of("correct horse battery staple");
    private static final PeerRequest QUESTION = new PeerRequest("node2", "nonce-1", "random-1");
    private static final byte[] BODY = "{\"node\":\"node2\"}".getBytes(StandardCharsets.UTF_8);
    private static final String ANSWER = "lV8DULMr9iS7Pdy90h4KxOmFvcjQJdOET9JZvnAS2ns";

    @Test
    void aProofIsTheSameOnAllNodes() {
        assertThat(KEY.proofOf(QUESTION)).isEqualTo("WeaieMcX7J8995b3wzZQmmocS1vV4kuDrLanWurED4c");
        assertThat(KEY.proofOf(QUESTION, 200, "\"tag\"", BODY)).isEqualTo(ANSWER);
    }

    @Test
    void itIsOfOneQuestionToOneNodeByOneToken() {
        assertThat(KEY.proofOf(QUESTION))
                .isNotEqualTo(PeerKey.of("another").proofOf(QUESTION))
                .isNotEqualTo(KEY.proofOf(new PeerRequest("node3", "nonce-1", "random-1")))
                .isNotEqualTo(KEY.proofOf(new PeerRequest("node2", "nonce-2", "random-1")))
                .isNotEqualTo(KEY.proofOf(new PeerRequest("node2", "nonce-1", "random-2")))
                .isNotEqualTo(KEY.proofOf(new PeerRequest("node2", "nonce-1r", "andom-1")));
    }

    @Test
    void anAnswerCannotBeAltered() {
        byte[] altered = BODY.clone();
        altered[0]++;
        assertThat(ANSWER)
                .isNotEqualTo(KEY.proofOf(QUESTION, 200, "\"tag\"", altered))
                .isNotEqualTo(KEY.proofOf(QUESTION, 200, "\"other\"", BODY))
                .isNotEqualTo(KEY.proofOf(QUESTION, 304, "\"tag\"", BODY))
                .isNotEqualTo(KEY.proofOf(new PeerRequest("node2", "nonce-1", "random-2"), 200, "\"tag\"", BODY));
    }

    @Test
    void theHeadersSayWhatWasMeantAndNotTheToken() {
        String header = QUESTION.header(KEY);

        assertThat(header).doesNotContain("horse");
        assertThat(PeerRequest.read(header)).contains(new PeerRequest.Signed(QUESTION, KEY.proofOf(QUESTION)));
        assertThat(PeerRequest.read("Bearer s3cret")).isEmpty();
        assertThat(PeerRequest.read(null)).isEmpty();
        assertThat(PeerRequest.nonceIn("Bearer, " + PeerRequest.challenge("n"))).contains("n");
        assertThat(PeerRequest.nonceIn(PeerRequest.challenge("n"))).contains("n");
        assertThat(PeerRequest.nonceIn("Bearer")).isEmpty();
        assertThat(PeerRequest.nonceIn("Bearer realm=\"Outrider nonce=\"n\"\"")).isEmpty();
        AuthenticationInfoHeader proof = new AuthenticationInfoHeader("n", java.util.Optional.of("p"));
        assertThat(AuthenticationInfoHeader.read(proof.header())).contains(proof);
        assertThat(AuthenticationInfoHeader.read("nextnonce=\"n\"")).isEmpty();
    }
}
