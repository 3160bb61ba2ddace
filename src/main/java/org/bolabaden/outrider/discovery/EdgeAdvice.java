package org.bolabaden.outrider.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.registry.NodeName;

/**
 * What in a node's Traefik will go wrong for visitors who come by another node, each with what to write. Pure.
 *
 * @param edge what it is set to
 * @param tlsChallenge whether one of its resolvers uses TLS-ALPN-01
 * @param hasResolver whether it gets certificates for the names of other nodes
 */
record EdgeAdvice(EdgeSettings edge, boolean tlsChallenge, boolean hasResolver) {

    /** One line each, beside these nodes and what they say. */
    List<String> lines(NodeAddresses nodes, Map<NodeName, NodeOffers> words) {
        List<String> lines = new ArrayList<>();
        if (nodes.known().filter(List::isEmpty).isPresent()) {
            return lines;
        }
        edge.ownChallenges()
                .forEach(
                        entryPoint -> lines.add("certificates by HTTP-01 fail whenever the authority asks another node:"
                                + " set allowACMEByPass: true on Traefik's entry point " + entryPoint));
        if (tlsChallenge) {
            lines.add("certificates by TLS-ALPN-01 fail whenever the authority asks another node:"
                    + " give Traefik's resolver a dnsChallenge or an httpChallenge in place of its tlsChallenge");
        }
        if (!hasResolver && !edge.resolvers().isEmpty()) {
            lines.add("this node asks for no certificate for the names of other nodes:"
                    + " set traefik.https_entrypoint and cert_resolver in watcher.yaml, as labels have it: "
                    + edge.resolvers().getFirst());
        }
        if (nodes.known().isPresent() && !nodes.areAllIn(edge.trusted())) {
            lines.add("applications see another node in place of the visitor who comes by it:"
                    + " add the nodes' addresses to forwardedHeaders.trustedIPs of Traefik's entry point");
        }
        edge.limitsByAddress()
                .forEach(name -> lines.add("the rate limit " + name + " takes all visitors of another node for one:"
                        + " give it sourceCriterion.requestHeaderName: X-Real-Ip"));
        edge.readTimeout()
                .ifPresent(own -> words.forEach((node, word) -> {
                    if (!word.routes().isEmpty()
                            && word.readTimeout()
                                    .map(theirs -> theirs.toSeconds() > own.toSeconds())
                                    .orElse(true)) {
                        lines.add("uploads for containers on " + node + " break here after " + own.toSeconds()
                                + " s: set"
                                + " transport.respondingTimeouts.readTimeout of Traefik's entry point to "
                                + word.readTimeout().orElse(Duration.ZERO).toSeconds() + "s, as it is there");
                    }
                }));
        return lines;
    }
}
