package org.bolabaden.outrider.features.outputs.traefik;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.peers.ProtectedSites;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/** The sites that this node would serve round the access control of another node's Traefik. Pure. */
public record SitesProtectedByPeers(Map<NodeName, ProtectedSites> byNode) {
    public static final SitesProtectedByPeers NONE = new SitesProtectedByPeers(Map.of());

    /**
     * The protected requests of one site.
     *
     * @param rules empty if all are protected
     */
    record Protection(NodeName node, List<String> rules) {

        ClosedByDefault closed(Service service) {
            return new ClosedByDefault(
                    service.name().value(),
                    service.name() + " is served" + (rules.isEmpty() ? "" : " in full") + " only by " + node,
                    "a router there has access control, which the other nodes would bypass",
                    "In services.yaml, give the service basic_auth, forward_auth or that router's middlewares, or"
                            + " 'middlewares: []' if it is public.",
                    // A site that is closed whole has no router, which the front door reports.
                    rules.isEmpty() || service.backends().isEmpty() ? Condition.WELL : Condition.TROUBLE);
        }
    }

    Optional<Protection> of(Service service) {
        return byNode.entrySet().stream()
                .filter(_ -> service.isReachedWithoutItsRouters())
                .flatMap(peer -> Stream.ofNullable(
                                peer.getValue().byService().get(service.name().value()))
                        .map(rules -> new Protection(peer.getKey(), arePortable(rules) ? rules : List.of())))
                .sorted(Comparator.comparing((Protection one) -> !one.rules().isEmpty())
                        .thenComparing(Protection::node))
                .reduce((first, next) -> first.rules().isEmpty()
                        ? first
                        : new Protection(
                                first.node(),
                                Stream.concat(first.rules().stream(), next.rules().stream())
                                        .distinct()
                                        .toList()));
    }

    /** Returns true if these rules are valid, and have no value that may be a secret. */
    static boolean arePortable(List<String> rules) {
        return rules.stream()
                .allMatch(rule -> Rule.fault(rule, Protocol.HTTP).isEmpty()
                        && TraefikRuleRedactor.of(rule).equals(rule));
    }
}
