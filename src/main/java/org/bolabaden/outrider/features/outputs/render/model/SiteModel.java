package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.BackendProtocol;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Site;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;

/**
 * A service's {@link Site} as templates see it. It holds whole lines that are quoted already, so a user's template gets
 * all of it with a loop.
 *
 * @param claims the service's hosts and paths; empty if it has no site settings
 * @param cookie the name of the cookie that keeps a client with one server; empty if there is none
 * @param plain whether plain HTTP is served, and not redirected to HTTPS
 * @param http2 whether its servers speak HTTP/2
 * @param verified whether their certificates are verified
 * @param haproxy the lines for HAProxy
 * @param traefik the lines for Traefik
 * @param secrets the texts that show that an output has its secrets
 */
@RegisterForReflection(ignoreNested = false)
public record SiteModel(
        List<Claim> claims,
        String cookie,
        boolean plain,
        boolean http2,
        boolean verified,
        ForHaproxy haproxy,
        ForTraefik traefik,
        Secrets secrets) {
    /** The model of a service that has no site settings. */
    public static final SiteModel PLAIN = new SiteModel(
            List.of(),
            "",
            false,
            false,
            true,
            new ForHaproxy(List.of(), List.of(), "", "", List.of(), 0),
            new ForTraefik(List.of(), "", List.of()),
            new Secrets(List.of(), List.of()));

    /** The media types that are compressed. Event streams are left out, because compression would hold them back. */
    static final List<String> TEXTS = List.of(
            "text/html",
            "text/plain",
            "text/css",
            "text/csv",
            "text/xml",
            "text/javascript",
            "application/javascript",
            "application/json",
            "application/xml",
            "application/rss+xml",
            "application/atom+xml",
            "application/manifest+json",
            "application/wasm",
            "image/svg+xml");

    /**
     * A host and a path that a service serves.
     *
     * @param host a name, or a pattern with a star
     * @param path the path and everything below it; empty for the whole host
     * @param guarded whether some clients may be kept out there
     */
    public record Claim(String host, String path, boolean guarded) {
        HostPattern pattern() {
            return new HostPattern(host);
        }

        public boolean wild() {
            return pattern().isWild();
        }

        /**
         * Returns the part of an HAProxy ACL that matches this host in lower case: {@code -m str example.org}, or
         * {@code -m reg} with a regular expression for a wildcard.
         */
        public String match() {
            return wild() ? "-m reg " + ProxyConfigQuoting.haproxy(pattern().regex()) : "-m str " + host;
        }
    }

    /**
     * The site's lines for HAProxy.
     *
     * @param rules the lines of each backend that clients are sent to
     * @param sections the sections that these rules refer to
     * @param options the options of each server, each preceded by a space
     * @param certificate the certificate with which a tcp service's TLS is terminated; empty if it is not
     * @param proxies the senders that come to its port with the PROXY protocol
     * @param timeoutMillis how long a backend may be silent; 0 for the usual time
     */
    public record ForHaproxy(
            List<String> rules,
            List<String> sections,
            String options,
            String certificate,
            List<String> proxies,
            long timeoutMillis) {}

    /**
     * The site's lines for Traefik.
     *
     * @param middlewares the middlewares to define
     * @param tls the keys of its routers' {@code tls}; empty for the usual ones
     * @param transport the lines of its own serversTransport; empty if it needs none
     */
    public record ForTraefik(List<Middleware> middlewares, String tls, List<String> transport) {}

    /**
     * Texts by which a site's secrets are found in an output, however that quotes them.
     *
     * @param hashes the end of each login's hash
     * @param headers the names of the {@code request_headers} that have a value
     */
    public record Secrets(List<String> hashes, List<String> headers) {
        private static final int END = 20;

        static Secrets of(Site site, BasicAuthFile users) {
            return new Secrets(
                    users.hashes().values().stream()
                            .map(hash -> hash.substring(Math.max(0, hash.length() - END)))
                            .toList(),
                    site.changes().requestHeaders().entrySet().stream()
                            .filter(header -> !header.getValue().isEmpty())
                            .map(Map.Entry::getKey)
                            .toList());
        }
    }

    /** A middleware of Traefik's, with its definition as one line of YAML. */
    public record Middleware(String name, String definition) {}

    static SiteModel of(Service service, NodeSettings settings, Map<Path, BasicAuthFile> logins) {
        Site site = service.site();
        if (site.equals(Site.PLAIN)
                && service.protocol().equals(BackendProtocol.PLAIN)
                && service.aliases().stream().noneMatch(alias -> alias.contains("*"))) {
            return PLAIN;
        }
        BasicAuthFile users = site.access().users().map(logins::get).orElse(BasicAuthFile.NOBODY);
        String cookie = site.sticky()
                ? "outrider_" + Integer.toHexString(service.name().value().hashCode())
                : "";
        return new SiteModel(
                HostPathRoute.of(service).stream()
                        .map(claim -> new Claim(claim.host().text(), claim.path(), claim.isProtected()))
                        .toList(),
                cookie,
                site.entryPoint().plain(),
                service.protocol().http2(),
                service.protocol().verified(),
                HaproxySiteRules.of(service, users, cookie),
                TraefikSiteMiddlewares.of(service, users, settings.traefik()),
                Secrets.of(site, users));
    }

    /** Returns a copy for which HAProxy refuses every request. */
    SiteModel closedInHaproxy() {
        ForHaproxy closed = new ForHaproxy(
                Stream.concat(Stream.of(HaproxySiteRules.CLOSED), haproxy.rules.stream())
                        .toList(),
                haproxy.sections,
                haproxy.options,
                haproxy.certificate,
                haproxy.proxies,
                haproxy.timeoutMillis);
        return new SiteModel(claims, cookie, plain, http2, verified, closed, traefik, secrets);
    }

    /**
     * Returns true if adding a server needs a reload of HAProxy. That is so with a sticky cookie, HTTP/2 or other
     * server options, which not every release accepts over its runtime socket.
     */
    boolean hasFixedServers() {
        return !cookie.isEmpty() || http2 || !haproxy.options.isEmpty();
    }
}
