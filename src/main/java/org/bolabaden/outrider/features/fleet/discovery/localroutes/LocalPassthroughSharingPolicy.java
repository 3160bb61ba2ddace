package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughSharingPolicy;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;

/**
 * Applies this node's rules for sharing HTTP routes to the host names whose TLS connections are passed through. Pure.
 */
public record LocalPassthroughSharingPolicy(
        LocalOnlyRouterReasons reasons, HostNameOwnershipRules ownership, NodeAddresses nodes, boolean writesRouters)
        implements PassthroughSharingPolicy {

    @Override
    public Optional<String> whyOwn(String host) {
        return reasons.ofHost(host).or(() -> ownership.whyNot(host, reasons.self()));
    }

    @Override
    public CopyPolicy copyPolicy(String host) {
        return reasons.copyLabels().ofHost(host);
    }

    @Override
    public boolean needsOwnersTls(Router router) {
        return reasons.ofTls(router).isPresent();
    }

    @Override
    public Optional<String> whyUntrusted(EntryPoint entryPoint) {
        List<String> trusted = TraefikCapabilitiesReader.ranges(entryPoint.proxyProtocol());
        if (!trusted.isEmpty() && nodes.areAllIn(trusted)) {
            return Optional.empty();
        }
        String all = Stream.concat(trusted.stream(), nodes.ofAll().stream())
                .distinct()
                .collect(Collectors.joining(","));
        return Optional.of(
                "it needs TLS passthrough, with the client's address: give this node's Traefik --entryPoints."
                        + entryPoint.name() + ".proxyProtocol.trustedIPs=" + all);
    }
}
