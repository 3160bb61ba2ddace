package org.bolabaden.outrider.features.fleet.traefik;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * Traefik's entry point for HTTPS, if watcher.yaml names no entry point and this one leaves TLS to its routers.
 *
 * <p>Outrider's routers then take only plain HTTP there, so each of them gets a copy with {@code tls: {}}. The copy
 * exposes nothing new: it has the same rule, priority and middlewares, at an entry point where the first router listens
 * already. An entry point with {@code http.tls} gets no copies, since they would lose its options.
 *
 * @param tcpRouters the user's TCP routers at that entry point. A copy would take their connections, and skip a client
 *     certificate behind them.
 */
public record HttpsEntryPoint(String entryPoint, List<Router> tcpRouters) {
    private static final int HTTPS = 443;

    public static Optional<HttpsEntryPoint> of(TraefikConfig config, NodeSettings.Traefik traefik) {
        if (!isUnnamed(traefik)) {
            return Optional.empty();
        }
        boolean marked = config.entryPoints().values().stream().anyMatch(EntryPoint::asDefault);
        return EntryPoint.forClients(HTTPS, "websecure", config.entryPoints())
                .map(config.entryPoints()::get)
                .filter(one -> (one.asDefault() || !marked) && !one.name().equals("traefik"))
                .filter(one -> !one.tls() && !one.udp() && one.unknownKeys().isEmpty())
                .map(one -> new HttpsEntryPoint(one.name(), tcpRouters(config, one.name())));
    }

    /** Returns true if watcher.yaml names neither the HTTP nor the HTTPS entry point. */
    static boolean isUnnamed(NodeSettings.Traefik traefik) {
        return traefik.httpsEntryPoint().isEmpty() && traefik.httpEntryPoint().isEmpty();
    }

    private static List<Router> tcpRouters(TraefikConfig config, String entryPoint) {
        return config.tcp().routers().values().stream()
                .filter(router ->
                        router.entryPoints().isEmpty() || router.entryPoints().contains(entryPoint))
                .toList();
    }

    /** Returns true if no TCP router may take a connection for one of the service's hosts. */
    public boolean isFreeFor(Service service) {
        return service.hosts().stream()
                .map(host -> HostPattern.sample(host.text()))
                .allMatch(host -> tcpRouters.stream()
                        .allMatch(router -> router.rule()
                                .filter(rule -> !rule.mayTake(host))
                                .isPresent()));
    }
}
