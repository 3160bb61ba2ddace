package org.bolabaden.outrider.cli.importing.traefik;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.draft.ImportResult.ByPort;
import org.bolabaden.outrider.cli.importing.draft.ImportResult.LeftOut;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.Container.Port;

/**
 * Finds the ports at which other nodes reach a container. Pure.
 *
 * @param node the node on which the container runs
 */
record ContainerPortResolver(Container container, String node) {
    private static final Set<String> EDGES =
            Set.of("traefik", "haproxy", "nginx-proxy", "caddy-docker-proxy", "outrider");

    /** Other nodes cannot reach the container; the message is the reason. */
    static final class UnreachableException extends Exception {
        private static final long serialVersionUID = 1L;

        UnreachableException(String reason) {
            super(reason);
        }
    }

    String from() {
        return container.name() + " (" + container.place() + ")";
    }

    /**
     * Returns the port at which the application listens inside the container: that of its label, or else its lowest
     * port, as Traefik does.
     */
    int inside(String label) throws UnreachableException {
        if (label.matches("[0-9]{1,5}")) {
            return Integer.parseInt(label);
        }
        if (!label.isEmpty()) {
            throw new UnreachableException("the container's loadbalancer.server.port label is not a number");
        }
        return container.ports().stream()
                .filter(port -> !port.udp())
                .map(Port::inside)
                .min(Integer::compareTo)
                .orElseThrow(() -> new UnreachableException(
                        "the container's port is unknown; publish it under 'ports:', and import again"));
    }

    /** Returns the node and the published port for a port inside the container. */
    String reached(int inside) throws UnreachableException {
        if (container.onHost()) {
            return node + ":" + inside;
        }
        List<Port> ports = container.ports().stream()
                .filter(port -> port.inside() == inside && port.published() > 0 && !port.udp())
                .toList();
        if (ports.isEmpty()) {
            throw new UnreachableException("container port " + inside
                    + " is not published, so other nodes cannot reach it; publish it on the node's private address");
        }
        return ports.stream()
                .filter(port -> !port.isForThisHostAlone())
                .findFirst()
                .map(port -> node + ":" + port.published())
                .orElseThrow(
                        () -> new UnreachableException(
                                "container port " + inside
                                        + " is published only on loopback, so other nodes cannot reach it; publish it on the node's private address"));
    }

    /** A tcp service for each published port that no router leads to, or the reason why there is none. */
    List<ImportResult> services(Set<Integer> routed, List<String> closedBy) {
        if (EDGES.contains(container.program()) || container.traefik().isPresent()) {
            return List.of(new LeftOut(from(), "this container is a reverse proxy, not a backend"));
        }
        return container.ports().stream()
                .filter(port -> port.published() > 0 && !routed.contains(port.inside()))
                .map(port -> service(port, new ArrayList<>(closedBy)))
                .toList();
    }

    private ImportResult service(Port port, List<String> closedBy) {
        String which = "its port " + port.published();
        if (port.udp()) {
            return new LeftOut(from(), which + " is UDP, which HAProxy does not proxy");
        }
        if (port.isForThisHostAlone()) {
            return new LeftOut(
                    from(),
                    which
                            + " is published only on loopback, so other nodes cannot reach it; publish it on the node's private address");
        }
        if (!port.address().isEmpty()) {
            closedBy.add(which + " is published only on " + port.address() + ", but the imported service would not be"
                    + " restricted to that address");
        }
        long others = container.ports().stream()
                .filter(other -> other.published() > 0 && !other.udp())
                .map(Port::inside)
                .distinct()
                .count();
        String name = container.name().replaceAll("[^A-Za-z0-9._-]", "-").replaceFirst("^[^A-Za-z0-9]+", "");
        return new ByPort(
                from(),
                others > 1 ? name + "-" + port.inside() : name,
                port.published(),
                node + ":" + port.published(),
                closedBy);
    }
}
