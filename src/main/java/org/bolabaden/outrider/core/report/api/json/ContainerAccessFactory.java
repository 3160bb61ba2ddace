package org.bolabaden.outrider.core.report.api.json;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TcpBindAddresses;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.jspecify.annotations.Nullable;

/**
 * Makes the {@link ContainerAccess} of services for one response. It looks at the host only if a service has a port.
 * Not thread-safe.
 */
public final class ContainerAccessFactory {
    /** The kinds of cause that lie between a container and a service that runs. */
    private static final Set<CauseKind> ON_THE_PATH =
            Set.of(CauseKind.HELD_PORT, CauseKind.CLOSED_PORT, CauseKind.OWN_PORT, CauseKind.NAME);

    private final TcpBindAddresses bound;
    private final Supplier<Optional<InetAddress>> dockerAddress;
    private final Supplier<List<Cause>> causes;
    private @Nullable HostFaults hostFaults;

    private record HostFaults(Optional<ContainerAccess.Fault> unbound, List<Cause> causes) {}

    public ContainerAccessFactory(NodeSettings settings, Supplier<Overview> overview) {
        this(
                settings.haproxy().tcpBind(),
                ContainerAccessFactory::docker0,
                () -> overview.get().causes());
    }

    ContainerAccessFactory(
            TcpBindAddresses bound, Supplier<Optional<InetAddress>> dockerAddress, Supplier<List<Cause>> causes) {
        this.bound = bound;
        this.dockerAddress = dockerAddress;
        this.causes = causes;
    }

    /** Returns empty for a service without a port of its own. */
    public Optional<ContainerAccess> of(Service service) {
        if (service.port().isEmpty()) {
            return Optional.empty();
        }
        // Services that share a port are told apart by the name in the TLS handshake.
        String host = service.hosts().stream()
                .filter(pattern -> !pattern.isWild())
                .map(HostPattern::text)
                .findFirst()
                .orElse(service.name().value());
        return Optional.of(new ContainerAccess(
                host + ":" + service.port().getAsInt(),
                "extra_hosts: [\"" + host + ":host-gateway\"]",
                "--add-host " + host + ":host-gateway",
                faults(service.name().value())));
    }

    private List<ContainerAccess.Fault> faults(String service) {
        if (hostFaults == null) {
            hostFaults = new HostFaults(
                    dockerAddress
                            .get()
                            .filter(address -> !bound.overlaps(address))
                            .map(this::unbound),
                    causes.get().stream()
                            .filter(cause -> ON_THE_PATH.contains(cause.kind()))
                            .toList());
        }
        return Stream.concat(
                        hostFaults.unbound().stream(),
                        hostFaults.causes().stream()
                                .filter(cause -> cause.about().service().equals(Optional.of(service))
                                        || cause.down().contains(service))
                                .map(cause -> new ContainerAccess.Fault(cause.why(), cause.next())))
                .toList();
    }

    private ContainerAccess.Fault unbound(InetAddress docker) {
        String list = Stream.concat(bound.written().stream(), Stream.of(docker.getHostAddress()))
                .collect(Collectors.joining("\", \"", "[\"", "\"]"));
        return new ContainerAccess.Fault(
                "HAProxy does not listen at Docker's address " + docker.getHostAddress()
                        + " (docker0), so containers cannot reach the service through host-gateway",
                "Set 'tcp_bind: " + list + "' in the 'haproxy:' section of this node's watcher.yaml.");
    }

    /** Docker gives the name {@code host-gateway} the address of its default bridge. */
    private static Optional<InetAddress> docker0() {
        try {
            return Stream.ofNullable(NetworkInterface.getByName("docker0"))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(Inet4Address.class::isInstance)
                    .findFirst();
        } catch (SocketException unknown) {
            return Optional.empty();
        }
    }
}
