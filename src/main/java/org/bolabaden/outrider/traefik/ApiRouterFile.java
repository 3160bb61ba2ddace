package org.bolabaden.outrider.traefik;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.render.Quoting;
import org.bolabaden.outrider.traefik.model.FileAdapter;

/**
 * The text of {@code outrider-api.yaml}: a router to Traefik's API for this machine and this process alone. It holds no secret.
 *
 * <ul>
 *   <li>The rule is a {@code Host} alone. That reads the same in both rule syntaxes and causes no warning. No other router can take a
 *       request for that host, so none is reached under these TLS options.
 *   <li>The TLS options are its own, so that the default ones ({@code sniStrict}, client certificates) do not refuse the handshake.
 *   <li>The router has TLS at each of its entry points. A plain entry point then accepts TLS for this host, and its redirect does not apply.
 * </ul>
 */
final class ApiRouterFile {
    static final String NAME = "outrider-api.yaml";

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
     * The status with which the API's router refuses a client on another machine. Logins and address lists do not use
     * it.
     */
    static final int NOT_LOCAL = 412;

    private ApiRouterFile() {}

    /**
     * Returns the text of the file.
     *
     * @param sources this machine's addresses
     * @param entryPoints the entry points at which the router listens
     * @param atDefaults true if it listens at Traefik's default entry points too
     * @param unlogged true to keep the router out of the access log; Traefik before 3.3 drops all files if it meets
     *     that key
     */
    static String text(
            ApiKey key, List<InetAddress> sources, List<String> entryPoints, boolean atDefaults, boolean unlogged) {
        String more = unlogged ? "observability: {accessLogs: false}, " : "";
        String named = entryPoints.isEmpty()
                ? ""
                : routers(":api:named", key, "entryPoints: " + list(entryPoints.stream()) + ", " + more);
        return """
                # Written by Outrider: its own way to Traefik's API. Host name and password are new at each start.
                tls:
                  options:
                    ":api": {alpnProtocols: ["%s"]}
                http:
                  middlewares:
                    ":api": {compress: {}}
                    ":api:local": {ipAllowList: {sourceRange: %s, rejectStatusCode: %d}}
                    ":api:password": {basicAuth: {users: ["%s"]}}
                  routers:
                """.formatted(ALPN, list(sources.stream().map(InetAddress::getHostAddress)), NOT_LOCAL, key.htpasswd())
                + (atDefaults ? routers(":api", key, more) : "")
                + named;
    }

    /** Returns the entry points that the text of such a file names. */
    static List<String> entryPoints(String text) {
        return FileAdapter.read(NAME, text).http().routers().values().stream()
                .flatMap(router -> router.entryPoints().stream())
                .distinct()
                .toList();
    }

    private static String routers(String name, ApiKey key, String keys) {
        String common = keys + "rule: \"Host(`" + key.host() + "`)\", tls: {options: \":api\"}";
        return """
                    "%1$s": {%2$s, priority: 1000000, service: "api@internal", middlewares: [":api:local", ":api:password", ":api"]}
                    "%1$s:off": {%2$s, priority: 999999, service: "noop@internal"}
                """.formatted(name, common);
    }

    private static String list(Stream<String> texts) {
        return texts.map(Quoting::yaml).collect(Collectors.joining(", ", "[", "]"));
    }
}
