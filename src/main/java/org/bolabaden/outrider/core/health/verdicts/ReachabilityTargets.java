package org.bolabaden.outrider.core.health.verdicts;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.settings.HealthCheckDampingSettings.IsolationGuard;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The hosts that this node probes, besides other backends, to find out whether it is cut off: those in the settings,
 * the other nodes' Outriders, and the default gateways. It tries to connect, and counts even a refusal as a response.
 */
public final class ReachabilityTargets {
    static final int MAX_TARGETS = 24;

    // Any port will do if the gateway refuses closed ports; if it drops such packets, these are the likeliest to be
    // open.
    private static final List<Integer> GATEWAY_PORTS = List.of(53, 80);
    private static final HealthCheckDefinition CHECK = new HealthCheckDefinition.Tcp(
            new HealthCheckDefinition.Schedule(Duration.ofSeconds(1), Duration.ofMillis(500)));
    private static final ServiceName SERVICE = new ServiceName("outrider.witness");

    private ReachabilityTargets() {}

    /**
     * Returns up to {@value #MAX_TARGETS} hosts to probe as a test of this node's network: the configured ones, then
     * peers, then gateways.
     */
    public static List<Endpoint> of(NodeSettings settings, Registry registry, List<InetAddress> gateways) {
        Set<Endpoint> all = new LinkedHashSet<>(settings.healthChecks()
                .damping()
                .isolation()
                .map(IsolationGuard::witnesses)
                .orElse(List.of()));
        peers(settings, registry).forEach(all::add);
        gateways.forEach(
                gateway -> GATEWAY_PORTS.forEach(port -> all.add(new Endpoint(gateway.getHostAddress(), port))));
        return all.stream().limit(MAX_TARGETS).toList();
    }

    private static Stream<Endpoint> peers(NodeSettings settings, Registry registry) {
        return PeerList.of(settings, registry).values().stream().flatMap(url -> endpoint(url).stream());
    }

    private static Optional<Endpoint> endpoint(URI url) {
        String host = url.getHost();
        if (host == null) {
            return Optional.empty();
        }
        int port = url.getPort() > 0 ? url.getPort() : "https".equals(url.getScheme()) ? 443 : 80;
        return Optional.of(new Endpoint(host.startsWith("[") ? host.substring(1, host.length() - 1) : host, port));
    }

    /** Wraps a witness as a backend outside the registry, so that the probe engine can check it. */
    public static Backend asBackend(Endpoint witness) {
        return new Backend(
                new BackendId(SERVICE, witness),
                new NodeName(witness.host()),
                witness,
                false,
                Weight.DEFAULT,
                Optional.empty(),
                BackendTls.DEFAULT,
                CHECK);
    }
}
