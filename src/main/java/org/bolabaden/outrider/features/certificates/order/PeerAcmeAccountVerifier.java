package org.bolabaden.outrider.features.certificates.order;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.support.json.JsonTrees;

/**
 * Proves that the ACME account in a report belongs to a node that has the peers' token. Every node answers challenges
 * for the accounts that it hears of, and a program without the token may be able to write reports into the fleet's
 * Redis or etcd.
 *
 * @param proofOf the proof of an account's thumbprint under the peers' token; empty if this node has no suitable token
 */
public record PeerAcmeAccountVerifier(Function<String, Optional<String>> proofOf) {
    private static final String PROOF = "proof";

    /** Returns this node's report with the proof of its account added. */
    String added(String report) {
        ObjectNode all = (ObjectNode) tree(report);
        expected(all).ifPresent(proof -> all.put(PROOF, proof));
        return all.toString();
    }

    /** Whether the text of a peer's report has the right proof. */
    boolean holdsFor(String report) {
        JsonNode all = tree(report);
        return expected(all)
                .filter(proof -> MessageDigest.isEqual(
                        bytes(proof), bytes(all.path(PROOF).asText())))
                .isPresent();
    }

    private Optional<String> expected(JsonNode report) {
        return proofOf.apply(report.path("thumbprint").asText());
    }

    private static JsonNode tree(String report) {
        try {
            return JsonTrees.parse(report);
        } catch (JsonProcessingException damaged) {
            return JsonTrees.object();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
