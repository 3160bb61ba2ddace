package org.bolabaden.outrider.features.fleet.ownership;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim.Kind;

/**
 * Decides which claims own each host name. The first of these rules that applies to a claim refuses it:
 *
 * <ol>
 *   <li>services.yaml gives the host backends, or excludes it from discovery.
 *   <li>The host has {@code nodes} in services.yaml, and the claim's node is not among them.
 *   <li>The host has no {@code nodes}, and has another node's name in it.
 *   <li>The claim's node is dead, and a living claim takes its place ({@link DeadNodeClaimTakeover}).
 *   <li>An older claim has the host by the other kind of label, or the same rule and priority for another application
 *       ({@link HostNameConflictResolver}).
 * </ol>
 *
 * @param registry the registry of services.yaml
 */
public record HostNameOwnershipRules(Registry registry, AbsentNodes nodes) {
    /**
     * Decides the owners of all claimed hosts. The result depends neither on the order of the claims nor on the node
     * that asks.
     */
    public HostNameOwnership of(Collection<RouteClaim> claims) {
        List<List<RouteClaim>> served = new ArrayList<>();
        List<RejectedHostNameClaim> refused = new ArrayList<>();
        claims.stream()
                .sorted(RouteClaim.OLDEST_FIRST)
                .collect(Collectors.groupingBy(RouteClaim::host, TreeMap::new, Collectors.toList()))
                .forEach((host, all) -> {
                    List<RouteClaim> allowed = new ArrayList<>();
                    all.forEach(claim -> forbidden(claim).ifPresentOrElse(refused::add, () -> allowed.add(claim)));
                    HostNameOwnership ofHost =
                            new HostNameConflictResolver(allowed, listed(host.text()), nodes).decide();
                    served.addAll(ofHost.served());
                    refused.addAll(ofHost.refused());
                });
        refused.removeIf(refusal -> !refusal.claim().runs());
        return new HostNameOwnership(served, refused);
    }

    /** Whether services.yaml leaves the host to containers' labels. */
    public boolean isLeftToLabels(String host) {
        return registry.discovery().takes(host) && written(host).isEmpty();
    }

    /** Whether services.yaml gives the host backends, and does not say that the site is open. */
    boolean isWrittenAndMayBeProtected(String host) {
        return registry.discovery().takes(host)
                && written(host).filter(service -> !service.isDeclaredOpen()).isPresent();
    }

    private Optional<Service> written(String host) {
        return registry.services().values().stream()
                .filter(service -> service.section() == RegistrySection.HTTP && service.isCalled(host))
                .findFirst();
    }

    /**
     * Returns why services.yaml or a node's name forbids the host to that node, whatever the other nodes claim; empty
     * if nothing does.
     */
    public Optional<String> whyNot(String host, NodeName node) {
        return forbidden(RouteClaim.published(host, node, Instant.EPOCH, Optional.empty()))
                .map(RejectedHostNameClaim::reason);
    }

    private Optional<RejectedHostNameClaim> forbidden(RouteClaim claim) {
        String host = claim.host().text();
        if (!isLeftToLabels(host)) {
            return Optional.of(RejectedHostNameClaim.of(
                    claim,
                    Kind.WRITTEN,
                    registry.discovery().isKeptByLabel(host)
                            ? "a container on this node keeps " + host
                                    + " to itself, by outrider.copies=this-node-only or outrider.enable=false"
                            : "services.yaml does not allow container labels to define " + host
                                    + ": the name is already under http:, or discovery.names excludes it"));
        }
        NodeName node = nodes.present(claim.node());
        List<NodeName> listed = listed(host);
        if (listed.contains(node)) {
            return Optional.empty();
        }
        if (!listed.isEmpty()) {
            String reason = "services.yaml gives " + host + " to " + names(listed) + "; stop the container on " + node
                    + ", or add " + node + " to the host's nodes";
            return Optional.of(RejectedHostNameClaim.of(claim, Kind.NOT_LISTED, reason));
        }
        return registry.nodes().keySet().stream()
                .filter(other ->
                        NodeSubdomainMatcher.namesBelowDomain(host, other) && !NodeSubdomainMatcher.names(host, node))
                .findFirst()
                .map(other -> RejectedHostNameClaim.of(
                        claim,
                        Kind.NODE_NAME,
                        host + " is reserved for the node " + other
                                + ", whose name it contains; choose another host name, or assign"
                                + " it to a node in services.yaml: " + RejectedHostNameClaim.owner(claim)));
    }

    private List<NodeName> listed(String host) {
        return registry.discovery().of(host).nodes();
    }

    private static String names(List<NodeName> nodes) {
        return nodes.stream().map(NodeName::value).collect(Collectors.joining(", "));
    }
}
