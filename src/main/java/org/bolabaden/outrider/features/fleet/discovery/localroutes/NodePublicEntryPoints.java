package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * The two entry points of a node's Traefik that clients use, and where the other nodes reach them.
 *
 * @param names their names in Traefik
 * @param url where the one for HTTPS is reached, or else the other
 * @param plainUrl where the one for plain HTTP is reached
 */
public record NodePublicEntryPoints(TraefikEntryPointNames names, URI url, Optional<URI> plainUrl) {
    private static final int HTTPS = 443;
    private static final int HTTP = 80;

    /**
     * Finds the entry points for clients by the settings, by their usual names, or by their ports.
     *
     * @param url where the other nodes reach this Traefik
     * @param named the settings that may name the entry points
     * @param entryPoints by name
     */
    public static NodePublicEntryPoints find(URI url, NodeSettings.Traefik named, Map<String, EntryPoint> entryPoints) {
        if (!"https".equals(url.getScheme())) {
            Optional<String> plain = named.httpEntryPoint()
                    .or(() -> EntryPoint.forClients(url.getPort() < 0 ? HTTP : url.getPort(), "web", entryPoints));
            return new NodePublicEntryPoints(
                    new TraefikEntryPointNames(Optional.empty(), plain, false, false), url, Optional.of(url));
        }
        int port = url.getPort() < 0 ? HTTPS : url.getPort();
        Optional<String> secure =
                named.httpsEntryPoint().or(() -> EntryPoint.forClients(port, "websecure", entryPoints));
        Optional<EntryPoint> there = secure.map(entryPoints::get);
        Optional<String> plain = named.httpEntryPoint()
                .or(() -> EntryPoint.forClients(HTTP, "web", entryPoints))
                .filter(name -> !Optional.of(name).equals(secure));
        // If the HTTPS port is published under another number, the plain one is assumed to be published as 80.
        boolean asTheyAre = there.filter(own -> own.port() == port).isPresent();
        Optional<Integer> plainPort = plain.map(entryPoints::get).map(EntryPoint::port);
        return new NodePublicEntryPoints(
                new TraefikEntryPointNames(
                        secure,
                        plain,
                        there.filter(EntryPoint::tls).isPresent(),
                        plain.map(entryPoints::get)
                                .flatMap(EntryPoint::redirect)
                                .isPresent()),
                url,
                plain.map(name -> plain(url, asTheyAre ? plainPort.orElse(HTTP) : HTTP)));
    }

    /** The entry point for that scheme, if Traefik has it. */
    Optional<EntryPoint> entryPoint(EntryPointScheme scheme, TraefikConfig config) {
        return names.of(scheme).map(config.entryPoints()::get);
    }

    private static URI plain(URI url, int port) {
        String authority = url.getRawAuthority().replaceFirst(":[0-9]+$", "");
        return URI.create("http://" + authority + (port == HTTP ? "" : ":" + port));
    }
}
