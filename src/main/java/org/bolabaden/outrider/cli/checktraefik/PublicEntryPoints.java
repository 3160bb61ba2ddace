package org.bolabaden.outrider.cli.checktraefik;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.Container.Port;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The entry points that clients use, and the host's port at which the other nodes reach the first of them.
 *
 * @param secure that for HTTPS
 * @param plain that for plain HTTP; at least one of the two is present
 */
record PublicEntryPoints(Optional<EntryPoint> secure, Optional<EntryPoint> plain, int port) {
    static final int HTTPS = 443;
    static final int HTTP = 80;

    /**
     * Finds Traefik's entry points for clients, and the port at which other nodes reach them.
     *
     * @param address this node's address
     */
    static PublicEntryPoints find(
            TraefikContainer traefik, Map<String, EntryPoint> all, String address, RequiredTraefikChanges changes)
            throws TraefikInspectionException {
        Optional<EntryPoint> secure = behind(HTTPS, "websecure", traefik, all);
        Optional<EntryPoint> plain =
                behind(HTTP, "web", traefik, all).filter(entryPoint -> !secure.equals(Optional.of(entryPoint)));
        EntryPoint first = secure.or(() -> plain)
                .orElseThrow(() ->
                        new TraefikInspectionException(traefik + " has no recognisable public entry point: expected"
                                + " one at port 443 or 80, or one named websecure or web"));
        int usual = secure.isPresent() ? HTTPS : HTTP;
        return new PublicEntryPoints(secure, plain, reached(first, usual, traefik, address, changes));
    }

    /**
     * Returns the Traefik entry point that Docker publishes at this port of the host. If the port is not published,
     * guesses as discovery does: by the usual name, else by the port number.
     */
    private static Optional<EntryPoint> behind(
            int port, String usual, TraefikContainer traefik, Map<String, EntryPoint> all) {
        Optional<Integer> inside = traefik.ports().stream()
                .filter(published -> published.published() == port)
                .map(Port::inside)
                .findFirst();
        boolean elsewhere = all.containsKey(usual)
                && inside.filter(one -> one != all.get(usual).port()).isPresent();
        return EntryPoint.forClients(inside.orElse(port), elsewhere ? "" : usual, all)
                .map(all::get);
    }

    private static int reached(
            EntryPoint entryPoint, int usual, TraefikContainer traefik, String address, RequiredTraefikChanges changes)
            throws TraefikInspectionException {
        if (traefik.isInHostNetwork()) {
            if (!isAt(entryPoint.host(), address)) {
                throw new TraefikInspectionException("the entry point " + entryPoint.name() + " listens only on "
                        + entryPoint.host() + ", but the other nodes connect to " + address
                        + ": give it the address :" + entryPoint.port());
            }
            return entryPoint.port();
        }
        List<Integer> published = traefik.ports().stream()
                .filter(port -> port.inside() == entryPoint.port() && isAt(port.address(), address))
                .map(Port::published)
                .toList();
        if (published.isEmpty()) {
            changes.ports.add(bracketed(address) + ":" + usual + ":" + entryPoint.port());
        }
        return published.isEmpty() || published.contains(usual) ? usual : published.getFirst();
    }

    private static boolean isAt(String bound, String address) {
        Optional<InetAddress> literal = HostName.literal(bound);
        return bound.isEmpty()
                || literal.filter(InetAddress::isAnyLocalAddress).isPresent()
                || (literal.isPresent() && literal.equals(HostName.literal(address)));
    }

    /** Returns the URL to set as {@code discovery.edge}; empty if the default is right. */
    Optional<String> edge(String address) {
        if (secure.isPresent() && port == HTTPS) {
            return Optional.empty();
        }
        return Optional.of((secure.isPresent() ? "https://" : "http://") + bracketed(address) + ":" + port);
    }

    /** Returns the entry points to which other nodes pass requests on. An entry point that only redirects gets none. */
    List<EntryPoint> ofHops() {
        return Stream.of(
                        secure, plain.filter(entryPoint -> entryPoint.redirect().isEmpty()))
                .flatMap(Optional::stream)
                .toList();
    }

    static String bracketed(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }
}
