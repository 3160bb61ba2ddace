package org.bolabaden.outrider.core.haproxy.desired;

import java.net.InetAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;

/**
 * The backends that HAProxy serves when it first answers, so that none is taken out merely because Outrider started.
 * Pure.
 *
 * <p>HAProxy's state is trusted, with or without sessions: an operator, its file or an earlier Outrider process made
 * these servers ready, and nothing newer is known. A backend without a verdict is {@code disabled} in the files that we
 * render, and in maintenance over the runtime socket.
 *
 * @param serving the backends that HAProxy has ready, up and with a weight at the registry's port, each with its
 *     address. A server at another port is not this backend, whatever its name, and waits for a passed check.
 */
public record ServersUpAtStartup(Map<BackendId, InetAddress> serving) {
    public ServersUpAtStartup {
        serving = Map.copyOf(serving);
    }

    /** Finds the registry's backends among HAProxy's serving servers, without looking up any name. */
    public static ServersUpAtStartup of(ActualState actual, Collection<Service> services) {
        ServiceToHaproxyMapping mapping = ServiceToHaproxyMatcher.bind(
                services, ServiceToHaproxyMatcher::literal, actual, ServiceToHaproxyMapping.NONE);
        Map<BackendId, InetAddress> serving = new LinkedHashMap<>();
        services.stream()
                .flatMap(service -> service.backends().stream())
                .forEach(backend ->
                        target(backend, mapping, actual).ifPresent(address -> serving.put(backend.id(), address)));
        return new ServersUpAtStartup(serving);
    }

    /** Returns the names of the backends in HAProxy that these services stand for. */
    public static Set<String> backendsOf(ActualState actual, Collection<Service> services) {
        return Set.copyOf(ServiceToHaproxyMatcher.bind(
                        services, ServiceToHaproxyMatcher::literal, actual, ServiceToHaproxyMapping.NONE)
                .backends()
                .values());
    }

    private static Optional<InetAddress> target(Backend backend, ServiceToHaproxyMapping mapping, ActualState actual) {
        return Optional.ofNullable(mapping.servers().get(backend.id()))
                .flatMap(actual::server)
                .filter(server ->
                        server.serving() && server.port() == backend.address().port())
                .flatMap(UnresolvedAddressFallback::real);
    }
}
