package org.bolabaden.outrider.features.fleet.docker.services;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices.NotReached;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnership;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;

/**
 * Which containers get the host name in their {@code outrider.http} label. {@link HostNameOwnershipRules} decides that,
 * also against Traefik labels that ask for the same name. Pure.
 *
 * @param publishedByNode each node's containers, without those that were refused their host name
 * @param refusals the refused requests for these host names, from either kind of label
 */
public record HttpLabelHostOwners(
        Map<NodeName, List<PublishedPortService>> publishedByNode, List<RejectedHostNameClaim> refusals) {
    static HttpLabelHostOwners of(
            Map<NodeName, List<PublishedPortService>> publishedByNode, HostNameOwnership ownership) {
        Set<String> hosts = publishedByNode.values().stream()
                .flatMap(List::stream)
                .map(published -> published.place().host())
                .collect(Collectors.toSet());
        // A container that was recreated at another port has two claims with one id, which differ in their times.
        Set<List<?>> served = ownership.served().stream()
                .flatMap(List::stream)
                .map(claim -> List.of(claim.node(), claim.id(), claim.since(), claim.gone()))
                .collect(Collectors.toSet());
        Map<NodeName, List<PublishedPortService>> owned = new TreeMap<>(publishedByNode);
        owned.replaceAll((node, services) -> services.stream()
                .filter(published -> published.section() != RegistrySection.HTTP
                        || served.contains(List.of(node, published.key(), published.since(), published.gone())))
                .toList());
        return new HttpLabelHostOwners(
                owned,
                ownership.refused().stream()
                        .filter(refusal -> hosts.contains(refusal.claim().host().text()))
                        .toList());
    }

    /** Returns the claims that lost a host name in a conflict between Traefik's labels and {@code outrider.http}. */
    List<RejectedHostNameClaim> contested() {
        return refusals.stream().filter(HttpLabelHostOwners::isBetweenKinds).toList();
    }

    private static boolean isBetweenKinds(RejectedHostNameClaim refusal) {
        RouteClaim.Source loser = refusal.claim().source();
        return switch (refusal.kind()) {
            case CONTESTED -> refusal.holder().orElseThrow().source() != loser;
            case GUARDED -> loser == RouteClaim.Source.OUTRIDER;
            case WRITTEN, WRITTEN_AND_GUARDED, NOT_LISTED, NODE_NAME, REPLACED, SECOND_COPY -> false;
        };
    }

    /** Returns the containers that were refused their host, for {@code outrider discovered}. */
    List<NotReached> refused() {
        List<RejectedHostNameClaim> contested = contested();
        return refusals.stream()
                .filter(refusal -> contested.contains(refusal)
                        || (refusal.claim().source() == RouteClaim.Source.OUTRIDER
                                && refusal.kind() != RejectedHostNameClaim.Kind.WRITTEN))
                .map(refusal -> new NotReached(
                        refusal.claim().description(), refusal.claim().host().text(), refusal.reason()))
                .toList();
    }
}
