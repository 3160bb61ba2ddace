package org.bolabaden.outrider.core.config;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The settings for a host name that is discovered in container labels: an entry of services.yaml without
 * {@code backends}.
 *
 * @param balance how new requests are spread over the host's nodes
 * @param check the check of the application through each node's Traefik; if empty, any response passes
 * @param maintenance the host's maintenance windows
 * @param nodes the only nodes whose containers serve the host, whatever their labels call them; empty for all nodes
 */
public record DiscoveredHostnameSettings(
        BalanceAlgorithm balance,
        Optional<HealthCheckDefinition.Http> check,
        List<MaintenanceWindow> maintenance,
        List<NodeName> nodes) {
    /** The defaults for a host that has no entry in services.yaml. */
    public static final DiscoveredHostnameSettings STANDARD =
            new DiscoveredHostnameSettings(BalanceAlgorithm.ROUNDROBIN, Optional.empty(), List.of(), List.of());

    public DiscoveredHostnameSettings {
        maintenance = List.copyOf(maintenance);
        nodes = List.copyOf(nodes);
    }
}
