package org.bolabaden.outrider.core.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.support.names.Endpoint;

/** Backends, services and registries with good defaults. */
public final class TestBackends {
    public static final HealthCheckDefinition.Schedule SCHEDULE =
            new HealthCheckDefinition.Schedule(Duration.ofSeconds(2), Duration.ofMillis(500));

    private TestBackends() {}

    /** A tcp backend on the node of that name. */
    public static Backend peer(String service, String node, int port) {
        return backend(service, node, port, false, Weight.DEFAULT);
    }

    /** A tcp backend on this node. */
    public static Backend local(String service, String node, int port) {
        return backend(service, node, port, true, Weight.DEFAULT);
    }

    public static Backend backend(String service, String node, int port, boolean local, Weight weight) {
        Endpoint endpoint = new Endpoint(node, port);
        return new Backend(
                new BackendId(new ServiceName(service), endpoint),
                new NodeName(node),
                endpoint,
                local,
                weight,
                Optional.empty(),
                BackendTls.DEFAULT,
                new HealthCheckDefinition.Tcp(SCHEDULE));
    }

    /** The tcp service that these backends name. */
    public static Service service(Backend... backends) {
        return service(List.of(backends));
    }

    public static Service service(List<Backend> backends) {
        return service(backends, List.of(), Optional.empty(), List.of(), Optional.empty());
    }

    public static Registry registry(Service... services) {
        Map<ServiceName, Service> byName = new java.util.LinkedHashMap<>();
        Stream.of(services).forEach(service -> byName.put(service.name(), service));
        return new Registry("test", Map.of(), byName, false);
    }

    public static Service service(
            List<Backend> backends,
            List<String> aliases,
            Optional<PrimaryDetectionMethod> primary,
            List<ServiceName> dependsOn,
            Optional<ServiceName> readsOf) {
        return new Service(
                backends.getFirst().id().service(),
                RegistrySection.TCP,
                aliases,
                OptionalInt.of(6379),
                BalanceAlgorithm.ROUNDROBIN,
                Optional.empty(),
                primary,
                dependsOn,
                List.of(),
                backends,
                readsOf,
                List.of(),
                Optional.empty(),
                Optional.empty());
    }
}
