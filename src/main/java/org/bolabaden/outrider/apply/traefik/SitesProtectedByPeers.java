package org.bolabaden.outrider.apply.traefik;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.peers.ProtectedSites;
import org.bolabaden.outrider.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.cause.ClosedByDefault;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/**
 * The sites that this node would serve round the access control of another node's Traefik. Pure.
 *
 * @param unheard the peers that have never answered, at which any site may have a login
 */
public record SitesProtectedByPeers(Map<NodeName, ProtectedSites> byNode, Set<NodeName> unheard) {
    public static final SitesProtectedByPeers NONE = new SitesProtectedByPeers(Map.of(), Set.of());

    /**
     * The protected requests of one site.
     *
     * @param rules empty if all are protected
     * @param presumed true if the node has not said so
     */
    record Protection(NodeName node, List<String> rules, boolean presumed) {

        ClosedByDefault closed(Service service) {
            if (presumed) {
                return new ClosedByDefault(
                        service.name().value(),
                        service.name() + " is not served until the Outrider of " + node + " has answered",
                        "a router there may have access control, which this node would bypass",
                        "Start Outrider on " + node + ", or give the service 'public: true' in services.yaml.");
            }
            return new ClosedByDefault(
                    service.name().value(),
                    service.name() + " is served" + (rules.isEmpty() ? "" : " in full") + " only by " + node,
                    "a router there has access control, which the other nodes would bypass",
                    "In services.yaml, give the service basic_auth, forward_auth or that router's middlewares, or"
                            + " 'middlewares: []' if it is public.");
        }
    }

    Optional<Protection> of(Service service) {
        return service.isReachedWithoutItsRouters() ? reported(service).or(() -> presumed(service)) : Optional.empty();
    }

    /** A copy on this node, or on one that has answered, shows whether the site has a login. */
    private Optional<Protection> presumed(Service service) {
        return service.isListedSite()
                        && !service.hasPublicPort()
                        && service.backends().stream().allMatch(backend -> unheard.contains(backend.node()))
                ? Optional.of(new Protection(service.backends().getFirst().node(), List.of(), true))
                : Optional.empty();
    }

    private Optional<Protection> reported(Service service) {
        return byNode.entrySet().stream()
                .flatMap(peer -> Stream.ofNullable(
                                peer.getValue().byService().get(service.name().value()))
                        .map(rules -> new Protection(peer.getKey(), arePortable(rules) ? rules : List.of(), false)))
                .sorted(Comparator.comparing((Protection one) -> !one.rules().isEmpty())
                        .thenComparing(Protection::node))
                .reduce((first, next) -> first.rules().isEmpty()
                        ? first
                        : new Protection(
                                first.node(),
                                Stream.concat(first.rules().stream(), next.rules().stream())
                                        .distinct()
                                        .toList(),
                                false));
    }

    /** Returns true if these rules are valid, and have no value that may be a secret. */
    static boolean arePortable(List<String> rules) {
        return rules.stream()
                .allMatch(rule -> Rule.fault(rule, Protocol.HTTP).isEmpty()
                        && TraefikRuleRedactor.of(rule).equals(rule));
    }
}
