package org.bolabaden.outrider.features.certificates.served;

import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/** Where this node's proxies take HTTPS, as far as its settings and Traefik say. Pure. */
public final class ProxyListenAddresses {
    private static final String HAPROXY_HTTP = "builtin:haproxy-http";
    private static final Set<String> EVERY_ADDRESS = Set.of("", "*", "0.0.0.0");

    private ProxyListenAddresses() {}

    /** Returns where HAProxy takes HTTPS, or empty if Outrider writes no HTTPS bind for it. */
    public static Optional<Endpoint> ofHaproxy(NodeSettings settings) {
        boolean bound = settings.templates().stream().anyMatch(one -> one.kind().equals(HAPROXY_HTTP))
                && (settings.haproxy().certificate().isPresent()
                        || settings.certificates().isPresent());
        if (!bound) {
            return Optional.empty();
        }
        return Optional.of(ofBind(settings.haproxy().httpsBind()));
    }

    /** Returns where this machine reaches an address of a {@code bind} line. */
    public static Endpoint ofBind(String written) {
        String bind = written.replaceFirst("^[a-z0-9]+@", "");
        int colon = bind.lastIndexOf(':');
        String host = bind.substring(0, colon).replaceAll("[\\[\\]]", "");
        return new Endpoint(
                host.equals("::") ? "::1" : EVERY_ADDRESS.contains(host) ? "127.0.0.1" : host,
                Integer.parseInt(bind.substring(colon + 1)));
    }

    /**
     * Returns, by the entry point's name, where Traefik takes HTTPS. An entry point without a known address is left
     * out.
     */
    public static Map<String, Endpoint> ofTraefik(Configuration running, Map<String, EntryPoint> entryPoints) {
        Map<String, Endpoint> addresses = new HashMap<>();
        entryPoints.forEach((name, entryPoint) ->
                ofEntryPoint(running, entryPoint).ifPresent(address -> addresses.put(name, address)));
        return addresses;
    }

    /**
     * Returns where Traefik takes HTTPS. With discovery that is the node's edge, which may be a published port;
     * otherwise it is the entry point's port at the host of Traefik's API.
     */
    private static Optional<Endpoint> ofEntryPoint(Configuration running, EntryPoint entryPoint) {
        NodeSettings settings = running.settings();
        if (settings.discovery().isPresent()) {
            return Optional.of(TraefikPoller.edge(running))
                    .filter(edge -> "https".equals(edge.getScheme()))
                    .map(Endpoint::of);
        }
        boolean everywhere =
                EVERY_ADDRESS.contains(entryPoint.host()) || entryPoint.host().equals("::");
        return TraefikApi.address(settings.traefik())
                .map(api -> everywhere ? Endpoint.of(api).host() : entryPoint.host())
                .filter(host -> HostName.isValid(host) && entryPoint.port() > 0)
                .map(host -> new Endpoint(host, entryPoint.port()));
    }

    /** Returns where Traefik takes requests at an entry point, with or without TLS. */
    public static Optional<Endpoint> ofEntryPoint(Configuration running, EntryPoint entryPoint, boolean tls) {
        if (running.settings().discovery().isEmpty()) {
            return ofEntryPoint(running, entryPoint);
        }
        URI edge = TraefikPoller.edge(running);
        if (tls == "https".equals(edge.getScheme())) {
            return Optional.of(Endpoint.of(edge));
        }
        return Optional.of(entryPoint.port())
                .filter(port -> port > 0)
                .map(port -> new Endpoint(Endpoint.of(edge).host(), port));
    }

    /** The files with the CAs that the user has named for the nodes' certificates. */
    public static List<Path> caFiles(Configuration running) {
        return Stream.concat(
                        running.settings().caFilesOfSites().stream(),
                        running.registry().backends().stream()
                                .filter(backend -> backend.url().isPresent())
                                .flatMap(backend -> backend.backendTls().ca().stream()))
                .distinct()
                .toList();
    }
}
