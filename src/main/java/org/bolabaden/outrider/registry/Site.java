package org.bolabaden.outrider.registry;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the edge does for a service besides passing its traffic on. Immutable.
 *
 * @param reach which requests are its own
 * @param access who gets in
 * @param changes what is changed on the way
 * @param entrance how TLS and the PROXY protocol come in
 * @param sticky whether a visitor stays with one backend
 * @param timeout for how long a backend may be silent; empty: as the proxy has it
 * @param maxSessions that this node gives one backend at once; others wait
 * @param errorPages the proxy's own answers, each in a file whose name is its status
 */
public record Site(
        Reach reach,
        Access access,
        Changes changes,
        Entrance entrance,
        boolean sticky,
        Optional<Duration> timeout,
        Optional<Integer> maxSessions,
        List<Path> errorPages) {
    /** Where services.yaml says nothing of it. */
    public static final Site PLAIN = new Site(
            new Reach(List.of(), List.of()),
            new Access(List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
            new Changes(false, Map.of(), Map.of(), false, Map.of()),
            new Entrance(Optional.empty(), Optional.empty(), false, Optional.empty(), List.of()),
            false,
            Optional.empty(),
            Optional.empty(),
            List.of());

    /**
     * Which requests or connections are a service's.
     *
     * @param hosts names and patterns in place of its own name; of a tcp service, what clients ask for by SNI
     * @param paths each with all below it, or alone if it ends with {@code $}; without a slash at the end; none: all
     */
    public record Reach(List<String> hosts, List<String> paths) {}

    /**
     * Who gets in, and with how much.
     *
     * @param allowed addresses, as CIDR; none: all
     * @param users a file as htpasswd writes it
     * @param largestBody of a request, in bytes
     */
    public record Access(
            List<String> allowed,
            Optional<Path> users,
            Optional<ForwardAuth> forward,
            Optional<Rate> rate,
            Optional<Long> largestBody) {}

    /**
     * A server that is asked about each request.
     *
     * @param headers of its answer that the backend gets, and no visitor can set
     */
    public record ForwardAuth(URI url, List<String> headers) {}

    /** So many requests of one address in that time. */
    public record Rate(int requests, Duration period) {}

    /**
     * What is changed on the way. A header without a value is taken away.
     *
     * @param redirects from a host, a path, or all below a path that ends with a star, to a URL or a path
     */
    public record Changes(
            boolean stripPath,
            Map<String, String> requestHeaders,
            Map<String, String> responseHeaders,
            boolean compress,
            Map<String, String> redirects) {
        /** The hosts whose visitors are sent elsewhere. */
        public Stream<String> formerHosts() {
            return redirects.keySet().stream().filter(from -> !from.startsWith("/"));
        }
    }

    /**
     * How connections come in.
     *
     * @param resolver Traefik's, of the certificate
     * @param options Traefik's, of TLS
     * @param plain whether plain HTTP is served, and not sent to HTTPS
     * @param certificate with which HAProxy ends the TLS of a tcp service
     * @param proxies whose connections begin with a header of the PROXY protocol, as CIDR
     */
    public record Entrance(
            Optional<String> resolver,
            Optional<String> options,
            boolean plain,
            Optional<Path> certificate,
            List<String> proxies) {}

    /** Whether somebody may be kept out. */
    public boolean isGuarded() {
        return !access.allowed.isEmpty()
                || access.users.isPresent()
                || access.forward.isPresent()
                || entrance.options.isPresent();
    }
}
