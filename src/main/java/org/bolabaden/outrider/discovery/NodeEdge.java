package org.bolabaden.outrider.discovery;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.registry.EntryPoints;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.traefik.model.EntryPoint;

/**
 * The two entry points of a node's Traefik that visitors use, and where the other nodes reach them.
 *
 * @param names what Traefik calls them
 * @param url where the one for HTTPS is reached, or else the other
 * @param plainUrl where the one for plain HTTP is reached
 */
record NodeEdge(EntryPoints names, URI url, Optional<URI> plainUrl) {
    private static final int HTTPS = 443;
    private static final int HTTP = 80;

    /**
     * Finds them by their ports, since each node may call them otherwise.
     *
     * @param url where the others reach that Traefik
     * @param named what the settings call them
     * @param entryPoints by name
     */
    static NodeEdge find(URI url, NodeSettings.Traefik named, Map<String, EntryPoint> entryPoints) {
        if (!"https".equals(url.getScheme())) {
            Optional<String> plain =
                    named.httpEntryPoint().or(() -> at(url.getPort() < 0 ? HTTP : url.getPort(), "web", entryPoints));
            return new NodeEdge(new EntryPoints(Optional.empty(), plain, false, false), url, Optional.of(url));
        }
        int port = url.getPort() < 0 ? HTTPS : url.getPort();
        Optional<String> secure = named.httpsEntryPoint().or(() -> at(port, "websecure", entryPoints));
        Optional<EntryPoint> there = secure.map(entryPoints::get);
        Optional<String> plain = named.httpEntryPoint()
                .or(() -> at(HTTP, "web", entryPoints))
                .filter(name -> !Optional.of(name).equals(secure));
        // A port that is published as another one is told by that of HTTPS.
        boolean asTheyAre = there.filter(own -> own.port() == port).isPresent();
        Optional<Integer> plainPort = plain.map(entryPoints::get).map(EntryPoint::port);
        return new NodeEdge(
                new EntryPoints(
                        secure,
                        plain,
                        there.filter(EntryPoint::tls).isPresent(),
                        plain.map(entryPoints::get)
                                .flatMap(EntryPoint::redirect)
                                .isPresent()),
                url,
                plain.map(name -> plain(url, asTheyAre ? plainPort.orElse(HTTP) : HTTP)));
    }

    private static Optional<String> at(int port, String usual, Map<String, EntryPoint> entryPoints) {
        return entryPoints.entrySet().stream()
                .filter(entry -> entry.getValue().port() == port)
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst()
                .or(() -> Optional.of(usual).filter(entryPoints::containsKey));
    }

    private static URI plain(URI url, int port) {
        String authority = url.getRawAuthority().replaceFirst(":[0-9]+$", "");
        return URI.create("http://" + authority + (port == HTTP ? "" : ":" + port));
    }
}
