package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells at which entry points Outrider may put a router with TLS. Pure.
 *
 * <p>With its first TLS router an entry point begins to wait for the client's first bytes. A protocol in which the
 * server speaks first, such as SMTP or MySQL, then hangs. So no TLS router of Outrider's may lack its entry points.
 */
public final class EntryPointsForTlsRouters {
    /** The name that most Traefiks give to the entry point for HTTPS. */
    public static final String USUAL = "websecure";

    private static final int HTTPS = 443;
    private static final int HTTP = 80;

    private EntryPointsForTlsRouters() {}

    /** The entry point for HTTPS clients, by its usual name or its port. */
    public static Optional<String> forHttps(TraefikConfig config) {
        return EntryPoint.forClients(HTTPS, USUAL, config.entryPoints());
    }

    /** The entry points for clients, by their usual names or their ports. */
    public static List<String> forClients(TraefikConfig config) {
        return Stream.of(forHttps(config), EntryPoint.forClients(HTTP, "web", config.entryPoints()))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /** The entry points that serve HTTPS, or are meant to: a further TLS router changes nothing there. */
    public static List<String> servingHttps(TraefikConfig config) {
        return Stream.of(
                        forHttps(config).stream(),
                        config.entryPoints().values().stream()
                                .filter(EntryPoint::tls)
                                .map(EntryPoint::name),
                        withTls(config.http()))
                .flatMap(names -> names)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns true if a TCP router gets that entry point's connections at once, which a TLS router would end. */
    public static boolean passesAtOnce(TraefikConfig config, String entryPoint) {
        return config.tcp().routers().values().stream()
                        .anyMatch(router -> router.tlsOptions().isEmpty()
                                && router.entryPoints().contains(entryPoint))
                && Stream.concat(withTls(config.http()), withTls(config.tcp())).noneMatch(entryPoint::equals);
    }

    private static Stream<String> withTls(TraefikConfig.Routing routing) {
        return routing.routers().values().stream()
                .filter(router -> router.enabled() && router.tlsOptions().isPresent())
                .flatMap(router -> router.entryPoints().stream());
    }
}
