package org.bolabaden.outrider.core.health.drain;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * The node, service or backend that a drain takes out. It need not be in the registry: a target that left it may come
 * back, and is drained then.
 */
public sealed interface DrainTarget {
    /** The most characters of a wrong name that an error message repeats. */
    int MAX_SHOWN = 100;

    enum Kind implements LowerCaseEnum {
        NODE,
        SERVICE,
        BACKEND
    }

    default Kind kind() {
        return switch (this) {
            case OfNode _ -> Kind.NODE;
            case OfService _ -> Kind.SERVICE;
            case OfBackend _ -> Kind.BACKEND;
        };
    }

    /** Returns true if a drain of this target takes the backend out. A node's drain leaves what is {@code single} serving. */
    default boolean covers(Service service, Backend backend) {
        return includes(service, backend)
                && !(this instanceof OfNode && service.copyPolicy().isSingle());
    }

    /** Returns true if the given backend of the service is a part of this target. */
    default boolean includes(Service service, Backend backend) {
        return switch (this) {
            case OfNode of -> backend.node().equals(of.node);
            case OfService of -> isOf(of.service, service);
            case OfBackend of ->
                backend.id().endpoint().equals(of.backend.endpoint()) && isOf(of.backend.service(), service);
        };
    }

    /** Returns false if the names alone show that no backend of the service is a part of this target. */
    default boolean mayInclude(Service service) {
        return switch (this) {
            case OfNode _ -> true;
            case OfService of -> isOf(of.service, service);
            case OfBackend of -> isOf(of.backend.service(), service);
        };
    }

    /** All targets that take this backend of that service out. */
    static Stream<DrainTarget> covering(Service service, Backend backend) {
        return Stream.concat(
                Stream.of(new OfNode(backend.node())),
                Stream.concat(Stream.of(service.name()), service.readsOf().stream())
                        .flatMap(name -> Stream.of(
                                new OfService(name),
                                new OfBackend(new BackendId(name, backend.id().endpoint())))));
    }

    /** Returns the backends that this target covers, in the registry's order. */
    default List<BackendId> among(Registry registry) {
        return registry.services().values().stream()
                .filter(this::mayInclude)
                .flatMap(service -> service.backends().stream()
                        .filter(backend -> covers(service, backend))
                        .map(Backend::id))
                .toList();
    }

    /** All backends that run on a node. */
    record OfNode(NodeName node) implements DrainTarget {
        @Override
        public String toString() {
            return node.value();
        }
    }

    /** All backends of a service, those that serve its reads included. */
    record OfService(ServiceName service) implements DrainTarget {
        @Override
        public String toString() {
            return service.value();
        }
    }

    /** One backend, also where it serves the reads of its service. */
    record OfBackend(BackendId backend) implements DrainTarget {
        @Override
        public String toString() {
            return backend.toString();
        }
    }

    /**
     * Parses a target from the texts of {@link Kind#word} and {@link Object#toString}.
     *
     * @throws IllegalArgumentException if the kind is unknown, or the name is invalid for it
     */
    static DrainTarget of(String kind, String name) {
        return switch (kind) {
            case "node" -> new OfNode(new NodeName(name));
            case "service" -> new OfService(new ServiceName(name));
            case "backend" -> new OfBackend(backend(name));
            default ->
                throw new IllegalArgumentException(
                        "no kind of target: '" + PrintableText.escaped(kind, MAX_SHOWN) + "'");
        };
    }

    private static BackendId backend(String name) {
        int slash = name.indexOf('/');
        int colon = name.lastIndexOf(':');
        if (slash < 0 || colon < slash || !name.substring(colon + 1).matches("[0-9]{1,5}")) {
            throw new IllegalArgumentException(
                    "not a backend: '" + PrintableText.escaped(name, MAX_SHOWN) + "', expected SERVICE/HOST:PORT");
        }
        String host = name.substring(slash + 1, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        return new BackendId(
                new ServiceName(name.substring(0, slash)),
                new Endpoint(
                        bracketed ? host.substring(1, host.length() - 1) : host,
                        Integer.parseInt(name.substring(colon + 1))));
    }

    private static boolean isOf(ServiceName name, Service service) {
        return service.name().equals(name)
                || service.readsOf().filter(name::equals).isPresent();
    }
}
