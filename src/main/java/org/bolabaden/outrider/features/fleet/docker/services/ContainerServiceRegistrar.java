package org.bolabaden.outrider.features.fleet.docker.services;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.checks.HttpVersion;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Adds to the registry the services that containers publish by {@code outrider.tcp} or {@code outrider.http}, except
 * those that {@link ContainerConflictResolver} refuses because their name or port is taken. Pure.
 *
 * @param self this node, as the registry calls it
 * @param ports the ports that are free on this node; HAProxy listens at no other
 * @param stopping the containers that were told to stop and still run, by their node and
 *     {@code PublishedPortService.key}
 */
public record ContainerServiceRegistrar(
        Registry registry, NodeName self, Map<NodeName, Node> nodes, Set<Integer> ports, Set<String> stopping) {
    /** Returns the registry with the containers' services added; unchanged if there are none. */
    public Registry with(ContainerConflictResolver conflicts) {
        Map<ServiceName, Service> all = new LinkedHashMap<>(registry.services());
        StringBuilder fingerprint = new StringBuilder();
        conflicts.served().forEach((name, pool) -> {
            Service service = service(name, pool, conflicts);
            all.put(name, service);
            fingerprint
                    .append(name)
                    .append(service.port())
                    .append(service.backends())
                    .append(service.ownBinds())
                    .append(service.copyPolicy());

            if (service.hasPublicPort()) {
                fingerprint.append("public");
            }
        });
        return fingerprint.isEmpty()
                ? registry
                : registry.with(all, Integer.toHexString(fingerprint.toString().hashCode()));
    }

    private Service service(ServiceName name, ContainerPool pool, ContainerConflictResolver conflicts) {
        PublishedPortService first = pool.published();
        List<Backend> backends = pool.inOrderOfTurns().stream()
                .filter(copy -> conflicts.admits(copy) && isThere(copy, pool))
                .map(copy -> backend(name, copy))
                .toList();
        boolean bound = first.port() == 0 || ports.contains(first.port());
        Service service = Service.ofContainers(
                name,
                first.section(),
                first.port() == 0 ? OptionalInt.empty() : OptionalInt.of(first.port()),
                backends,
                pool.copyPolicy(),
                isPublic(pool, conflicts));
        if (backends.isEmpty()) {
            service = service.with(
                    pool.copyPolicy(), Optional.of(ServiceTurn.none("none of its containers is running")), backends);
        }
        return bound
                ? service
                : service.withPortConflicts(pool.copies().stream()
                        .map(copy -> backend(name, copy).id())
                        .toList());
    }

    /** A client may reach any copy that is not refused, so the port is public only if all of those say so. */
    private static boolean isPublic(ContainerPool pool, ContainerConflictResolver conflicts) {
        List<ContainerPool.Copy> admitted =
                pool.copies().stream().filter(conflicts::admits).toList();
        return !admitted.isEmpty()
                && admitted.stream().allMatch(copy -> copy.published().publicPort());
    }

    /** A container that is gone has no backend, since any other program may listen at its address by now. */
    private boolean isThere(ContainerPool.Copy copy, ContainerPool pool) {
        return pool.runs()
                || (stopping.contains(copy.key())
                        && pool.copies().stream()
                                .filter(other -> other.node().equals(copy.node()))
                                .limit(1)
                                .anyMatch(copy::equals));
    }

    private Backend backend(ServiceName service, ContainerPool.Copy copy) {
        String host = copy.node().value();
        int port = copy.published().published();
        String address = Optional.ofNullable(nodes.get(copy.node()))
                .flatMap(Node::address)
                .orElse(host);
        return new Backend(
                new BackendId(service, new Endpoint(host, port)),
                copy.node(),
                new Endpoint(address, port),
                copy.node().equals(self),
                Weight.DEFAULT,
                Optional.empty(),
                BackendTls.DEFAULT,
                check(copy.published().section(), registry.discovery().schedule()));
    }

    /** Returns the check of a container at its published port. */
    public static HealthCheckDefinition check(RegistrySection section, HealthCheckDefinition.Schedule schedule) {
        return switch (section) {
            case TCP -> new HealthCheckDefinition.Tcp(schedule);
            case HTTP ->
                new HealthCheckDefinition.Http(
                        new HealthCheckDefinition.Common(schedule),
                        new HealthCheckDefinition.Http.Request("GET", "/", Optional.empty(), Map.of()),
                        HealthCheckDefinition.Http.Expectation.of(HttpStatusRanges.ANY_RESPONSE, Optional.empty()),
                        Optional.empty(),
                        HttpVersion.HTTP_1_1);
        };
    }
}
