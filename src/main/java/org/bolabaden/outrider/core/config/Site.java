package org.bolabaden.outrider.core.config;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the proxy does for a service besides forwarding its traffic. The record is immutable.
 *
 * @param reach which requests belong to the service
 * @param access which clients are admitted
 * @param changes how requests and responses are modified
 * @param entryPoint how TLS and the PROXY protocol are handled on incoming connections
 * @param sticky whether a client stays with one backend
 * @param timeout how long a backend may be silent; empty for the proxy's default
 * @param maxSessions the most sessions that this node gives one backend at once; further sessions wait
 * @param errorPages files that replace the proxy's own error pages, each named after its status
 */
public record Site(
        Reach reach,
        Access access,
        Changes changes,
        EntryPoint entryPoint,
        boolean sticky,
        Optional<Duration> timeout,
        Optional<Integer> maxSessions,
        List<Path> errorPages) {
    /** The defaults, for a service that has none of these keys in services.yaml. */
    public static final Site PLAIN = new Site(
            new Reach(List.of(), List.of()),
            new Access(
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()),
            new Changes(false, Map.of(), Map.of(), false, Map.of()),
            new EntryPoint(Optional.empty(), Optional.empty(), false, Optional.empty(), List.of(), false),
            false,
            Optional.empty(),
            Optional.empty(),
            List.of());

    /**
     * The requests or connections that belong to a service.
     *
     * @param hosts names and patterns that replace the service's own name; for a tcp service, the names that clients
     *     send by SNI
     * @param paths each matches everything below it, or only itself if it ends with {@code $}; none ends in a slash; an
     *     empty list matches all paths
     */
    public record Reach(List<String> hosts, List<String> paths) {}

    /**
     * The access rules and limits of a service.
     *
     * @param allowed the client addresses that are admitted, as CIDR; an empty list admits all
     * @param users a file of logins, as htpasswd writes it
     * @param maxBody the maximum size of a request body, in bytes
     * @param withheld why this node leaves copies on other nodes out; it does not come from the files
     */
    public record Access(
            List<String> allowed,
            Optional<Path> users,
            Optional<ForwardAuth> forward,
            Optional<Rate> rate,
            Optional<Long> maxBody,
            Optional<WithheldSite> withheld) {}

    /**
     * An authentication server that is asked about each request.
     *
     * @param headers the headers of its response that are passed to the backend, and that no client can set
     */
    public record ForwardAuth(URI url, List<String> headers) {}

    /** A rate limit: one client address may make this many requests in the period. */
    public record Rate(int requests, Duration period) {}

    /**
     * How the proxy modifies requests and responses. A header with an empty value is removed.
     *
     * @param redirects maps a host, a path, or a path that ends with a star and covers all below it, to a URL or a path
     */
    public record Changes(
            boolean stripPath,
            Map<String, String> requestHeaders,
            Map<String, String> responseHeaders,
            boolean compress,
            Map<String, String> redirects) {
        /** Returns the hosts whose requests are redirected. */
        public Stream<String> formerHosts() {
            return redirects.keySet().stream().filter(from -> !from.startsWith("/"));
        }
    }

    /**
     * How the proxy accepts a service's connections.
     *
     * @param resolver the name of Traefik's certificate resolver
     * @param options the name of Traefik's TLS options
     * @param plain whether plain HTTP is served instead of being redirected to HTTPS
     * @param certificate the certificate with which HAProxy terminates the TLS of a tcp service
     * @param proxies the CIDR ranges whose connections begin with a PROXY protocol header
     * @param publicPort whether HAProxy binds the port of a tcp service at all addresses, whatever
     *     {@code haproxy.tcp_bind} says; for an http service, whether the internet gets its backends on private nodes
     */
    public record EntryPoint(
            Optional<String> resolver,
            Optional<String> options,
            boolean plain,
            Optional<Path> certificate,
            List<String> proxies,
            boolean publicPort) {}

    public Site with(WithheldSite withheld) {
        Access changed = new Access(
                access.allowed, access.users, access.forward, access.rate, access.maxBody, Optional.of(withheld));
        return new Site(reach, changed, changes, entryPoint, sticky, timeout, maxSessions, errorPages);
    }

    public Site withPublicPort(boolean open) {
        EntryPoint changed = new EntryPoint(
                entryPoint.resolver,
                entryPoint.options,
                entryPoint.plain,
                entryPoint.certificate,
                entryPoint.proxies,
                open);
        return changed.equals(entryPoint)
                ? this
                : new Site(reach, access, changes, changed, sticky, timeout, maxSessions, errorPages);
    }

    /** Returns whether the service may restrict access, by address, login or TLS options. */
    public boolean isProtected() {
        return !access.allowed.isEmpty()
                || access.users.isPresent()
                || access.forward.isPresent()
                || entryPoint.options.isPresent();
    }
}
