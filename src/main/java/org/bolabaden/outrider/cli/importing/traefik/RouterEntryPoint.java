package org.bolabaden.outrider.cli.importing.traefik;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;

/**
 * An entry point at which a router takes requests, with or without TLS. Routers compete only at the same entry point.
 *
 * @param entryPoint in lower case; {@code web} and {@code websecure} stand for their usual names if the entry points
 *     were not read
 * @param limit why some clients cannot reach it; empty at ports 80 and 443 of all addresses, and for TCP at any port
 */
record RouterEntryPoint(String entryPoint, boolean tls, Optional<String> limit) {
    private static final String PLAIN = "web";
    private static final String SECURE = "websecure";
    private static final Comparator<RouterEntryPoint> BEST_FIRST = Comparator.comparing(
                    (RouterEntryPoint one) -> one.limit.isPresent())
            .thenComparing(one -> !one.tls);

    /**
     * Returns the entry points at which a router takes requests, with the one most like Outrider's own public ports
     * first. Entry points that redirect all requests are left out.
     */
    static List<RouterEntryPoint> of(Router router, ImportedTraefikStaticConfig settings) {
        List<String> names = router.entryPoints().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        Stream<RouterEntryPoint> all = settings.entryPoints().isEmpty()
                ? (names.isEmpty() ? List.of(SECURE, PLAIN) : names).stream().map(name -> guessed(router, name))
                : (names.isEmpty() ? defaults(settings) : names)
                        .stream().flatMap(name -> known(router, name, settings).stream());
        return router.parentRefs().isEmpty() ? all.distinct().sorted(BEST_FIRST).toList() : List.of();
    }

    private static List<String> defaults(ImportedTraefikStaticConfig settings) {
        boolean chosen = settings.entryPoints().values().stream().anyMatch(EntryPoint::asDefault);
        return settings.entryPoints().entrySet().stream()
                .filter(one ->
                        chosen ? one.getValue().asDefault() : !one.getKey().equals("traefik"))
                .filter(one -> !one.getValue().udp())
                .map(one -> one.getKey())
                .toList();
    }

    private static RouterEntryPoint guessed(Router router, String name) {
        boolean tls = router.tlsOptions().isPresent();
        if (name.matches("https|web-?secured?")) {
            return new RouterEntryPoint(SECURE, tls || router.protocol() == Protocol.HTTP, Optional.empty());
        }
        if (name.matches("http|web")) {
            // Assume plain HTTP at an entry point named "http" or "web", even if the router sets tls: it may do so only
            // to order a certificate.
            return new RouterEntryPoint(PLAIN, false, Optional.empty());
        }
        return new RouterEntryPoint(
                name, tls, router.protocol() == Protocol.HTTP ? Optional.of(name) : Optional.empty());
    }

    private static Optional<RouterEntryPoint> known(Router router, String name, ImportedTraefikStaticConfig settings) {
        EntryPoint known = settings.entryPoints().get(name);
        boolean http = router.protocol() == Protocol.HTTP;
        boolean tls = router.tlsOptions().isPresent() || (http && known != null && known.tls());
        if (known == null) {
            return Optional.of(new RouterEntryPoint(
                    name, tls, Optional.of(name + " (an entry point" + " that Traefik does not define)")));
        }
        if (http && !tls && known.redirect().isPresent() && !hasRedirectPriority(known)) {
            return Optional.empty();
        }
        List<Container.Port> outside = outside(known, settings);
        boolean open = outside.stream()
                .anyMatch(port -> port.address().isEmpty()
                        && (!http || port.published() == 443 || (port.published() == 80 && !tls)));
        String where = outside.isEmpty()
                ? "not published"
                : outside.getFirst().address() + ":" + outside.getFirst().published();
        return Optional.of(
                new RouterEntryPoint(name, tls, open ? Optional.empty() : Optional.of(name + " (" + where + ")")));
    }

    /**
     * Returns true if the user has lowered the priority of the entry point's redirect. The API shows the default too,
     * which is above that of every router.
     */
    static boolean hasRedirectPriority(EntryPoint entryPoint) {
        return entryPoint
                        .definition()
                        .at("http", "redirections", "entryPoint", "priority")
                        .node()
                        .asLong(Long.MAX_VALUE)
                < Integer.MAX_VALUE - 1;
    }

    /** Returns the host's ports at which the entry point is reached. */
    private static List<Container.Port> outside(EntryPoint entryPoint, ImportedTraefikStaticConfig settings) {
        String address = entryPoint.host().replaceFirst("^(0\\.0\\.0\\.0|::)$", "");
        Optional<Container> bridged = settings.container()
                .filter(traefik -> !traefik.onHost() && !traefik.ports().isEmpty());
        if (bridged.isEmpty() || !address.isEmpty()) {
            return List.of(new Container.Port(entryPoint.port(), entryPoint.port(), address, false));
        }
        List<Container.Port> published = new ArrayList<>(bridged.get().ports());
        published.removeIf(port -> port.inside() != entryPoint.port() || port.published() == 0 || port.udp());
        return List.copyOf(published);
    }

    /** Returns true if that entry point is port 443 of the host. */
    static boolean isForHttps(EntryPoint entryPoint, ImportedTraefikStaticConfig settings) {
        return outside(entryPoint, settings).stream().anyMatch(port -> port.published() == 443);
    }

    /**
     * Returns true for TLS at port 80. A TLS router that names no entry point listens there too, but no browser uses
     * it.
     */
    boolean isTlsAtPort80() {
        return tls && limit.filter(where -> where.endsWith(":80)")).isPresent();
    }

    /** Returns true if the entry point and the use of TLS are the same, so that their routers compete for requests. */
    boolean isSame(RouterEntryPoint other) {
        return entryPoint.equals(other.entryPoint) && tls == other.tls;
    }
}
