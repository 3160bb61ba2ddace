package org.bolabaden.outrider.features.fleet.traefik;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;

/**
 * The content of {@code outrider-api.yaml}: a router to Traefik's API for this machine and this process alone. It holds
 * no secret.
 *
 * <ul>
 *   <li>The rule is a {@code Host} alone. That reads the same in both rule syntaxes and causes no warning. No other
 *       router can take a request for that host, so none is reached under these TLS options.
 *   <li>The TLS options are its own, so that the default ones ({@code sniStrict}, client certificates) do not refuse
 *       the handshake.
 *   <li>The router has TLS at each of its entry points. A plain entry point then accepts TLS for this host, and its
 *       redirect does not apply.
 * </ul>
 *
 * @param sources this machine's addresses
 * @param entryPoints the entry points at which the router listens
 * @param atDefaults true if it listens at Traefik's default entry points too
 * @param unlogged true to keep the router out of the access log; Traefik before 3.3 drops all files if it meets that
 *     key
 */
record ApiRouterFile(
        ApiRouterCredentials credentials,
        List<InetAddress> sources,
        List<String> entryPoints,
        boolean atDefaults,
        boolean unlogged)
        implements OutriderOwnedRouters {
    static final String NAME = OutriderOwnedRouterFile.API.fileName();

    /**
     * The ALPN protocol that the TLS options of Outrider's API router prefer. A handshake that selects it shows that
     * Traefik has loaded the router's file. Traefik still speaks HTTP/1.1 on the connection.
     */
    static final String ALPN = "http/1.0";

    /**
     * The HTTP status that shows that Traefik's API is switched off. A fallback router then sends the request to {@code
     * noop@internal}, which answers with it.
     */
    static final int API_OFF = 418;

    /**
     * The status with which the API's router refuses a client on another machine. Auth middlewares and address lists do
     * not use it.
     */
    static final int NOT_LOCAL = 412;

    @Override
    public OutriderOwnedRouterFile file() {
        return OutriderOwnedRouterFile.API;
    }

    @Override
    public String text() {
        List<String> local = sources.stream().map(InetAddress::getHostAddress).toList();
        RouterYamlBuilder file = new RouterYamlBuilder(
                        "its own way to Traefik's API. Host name and password are new at each start.")
                .define(ConfigElementKind.TLS_OPTIONS, ":api", Map.of("alpnProtocols", List.of(ALPN)))
                .define(ConfigElementKind.HTTP_MIDDLEWARE, ":api", Map.of("compress", Map.of()))
                .define(
                        ConfigElementKind.HTTP_MIDDLEWARE,
                        ":api:local",
                        Map.of("ipAllowList", Map.of("sourceRange", local, "rejectStatusCode", NOT_LOCAL)))
                .define(
                        ConfigElementKind.HTTP_MIDDLEWARE,
                        ":api:password",
                        Map.of("basicAuth", Map.of("users", List.of(credentials.htpasswd()))));
        Stream.concat(
                        atDefaults
                                ? routers(":api", credentials, OutriderOwnedRouter.Route::atDefaultEntryPoints)
                                : Stream.empty(),
                        entryPoints.isEmpty()
                                ? Stream.empty()
                                : routers(":api:named", credentials, route -> route.at(entryPoints)))
                .map(router -> unlogged ? router.with("observability", Map.of("accessLogs", false)) : router)
                .forEach(file::add);
        return file.text();
    }

    /** Returns the entry points that the text of such a file names. */
    static List<String> entryPointsIn(String text) {
        return FileConfigParser.read(NAME, text).http().routers().values().stream()
                .flatMap(router -> router.entryPoints().stream())
                .distinct()
                .toList();
    }

    private static Stream<OutriderOwnedRouter> routers(
            String name,
            ApiRouterCredentials credentials,
            Function<OutriderOwnedRouter.Route, OutriderOwnedRouter> listening) {
        String rule = "Host(`" + credentials.host() + "`)";
        return Stream.of(
                        listening
                                .apply(OutriderOwnedRouter.http(name, rule, 1_000_000, "api@internal"))
                                .with("middlewares", List.of(":api:local", ":api:password", ":api")),
                        listening.apply(OutriderOwnedRouter.http(name + ":off", rule, 999_999, "noop@internal")))
                .map(router -> router.with("tls", Map.of("options", ":api")));
    }
}
