package org.bolabaden.outrider.core.report.api.access;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Detects from a request's headers that a proxy forwarded it. The evidence is headers that only proxies send, a
 * {@code Host} by which a client called the proxy, and HTTP/1.0, which nginx uses by default. A proxy that adds no
 * header and lets the client choose the host shows none of it; {@link CallerResolver} knows those by their user.
 */
final class ProxiedRequestDetector {
    private static final Set<String> HEADERS = Set.of(
            "forwarded",
            "via",
            "cdn-loop",
            "client-ip",
            "true-client-ip",
            "fastly-client-ip",
            "front-end-https",
            "proxy-client-ip",
            "wl-proxy-client-ip",
            "x-real-ip",
            "x-client-ip",
            "x-cluster-client-ip",
            "x-proxyuser-ip",
            "x-remote-ip",
            "x-remote-addr",
            "x-scheme",
            "x-url-scheme",
            "x-varnish",
            "x-amzn-trace-id");
    private static final List<String> FAMILIES =
            List.of("x-forwarded", "x-original-", "x-originating-", "x-envoy-", "x-arr-", "x-azure-", "cf-");
    private static final Set<String> THIS_MACHINE = Set.of(
            "localhost",
            "localhost.localdomain",
            "ip6-localhost",
            "ip6-loopback",
            "127.0.0.1",
            "[::1]",
            "0.0.0.0",
            "[::]");
    private static final Map<String, Integer> DEFAULT_PORTS = Map.of("http", 80, "https", 443);

    private ProxiedRequestDetector() {}

    /**
     * Returns the first evidence of forwarding as the end of a sentence, or empty if there is none.
     *
     * @param listen the value of {@code api.listen}, which commands send as the host
     */
    static Optional<String> of(HttpServerRequest request, Endpoint listen) {
        return in(request, listen, isOld(request));
    }

    /**
     * Returns the first evidence that a health request was forwarded. HTTP/1.0 without a {@code Host} is no evidence
     * here, because HAProxy's own check looks like that.
     */
    static Optional<String> ofMonitor(HttpServerRequest request, Endpoint listen) {
        return in(request, listen, isOld(request) && request.getHeader(HttpHeaders.HOST) != null);
    }

    private static boolean isOld(HttpServerRequest request) {
        return request.version() == HttpVersion.HTTP_1_0;
    }

    private static Optional<String> in(HttpServerRequest request, Endpoint listen, boolean old) {
        SocketAddress ours = request.localAddress();
        Set<String> typed = ours == null || ours.hostAddress() == null
                ? Set.of()
                : typed(ours.hostAddress(), ours.port(), String.valueOf(request.scheme()), listen);
        return in(request.headers().names(), request.headers().getAll(HttpHeaders.HOST), old, typed);
    }

    /**
     * Returns the {@code Host} values of a direct request from this machine. They include the port, because another
     * port means that the client called a proxy.
     *
     * @param address the local address that the client is connected to
     */
    static Set<String> typed(String address, int port, String scheme, Endpoint listen) {
        String literal = address.indexOf(':') >= 0 ? "[" + address + "]" : address;
        boolean left = Integer.valueOf(port).equals(DEFAULT_PORTS.get(scheme));
        return Stream.concat(
                        Stream.concat(THIS_MACHINE.stream(), Stream.of(literal))
                                .flatMap(name ->
                                        left ? Stream.of(name, name + ":" + port) : Stream.of(name + ":" + port)),
                        Stream.of(listen.toString().toLowerCase(Locale.ROOT)))
                .collect(Collectors.toSet());
    }

    static Optional<String> in(Set<String> headers, List<String> hosts, boolean old, Set<String> typed) {
        Optional<String> header = headers.stream()
                .filter(ProxiedRequestDetector::isForwarders)
                .sorted()
                .findFirst();
        if (header.isPresent()) {
            return Optional.of("it has the header " + header.get());
        }
        if (hosts.stream().anyMatch(host -> !typed.contains(host.toLowerCase(Locale.ROOT)))) {
            return Optional.of("its Host header is not this sidecar's own loopback address and port");
        }
        return old ? Optional.of("it is HTTP/1.0") : Optional.empty();
    }

    private static boolean isForwarders(String header) {
        String name = header.toLowerCase(Locale.ROOT);
        return HEADERS.contains(name) || FAMILIES.stream().anyMatch(name::startsWith);
    }
}
