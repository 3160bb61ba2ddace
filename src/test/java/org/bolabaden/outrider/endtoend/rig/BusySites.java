package org.bolabaden.outrider.endtoend.rig;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Copies with a queue on installed nodes. A response has the lines {@code node}, {@code x-real-ip} and
 * {@code x-outrider-hop}.
 */
public final class BusySites {
    private final Map<String, Integer> ports = new HashMap<>();

    /** Starts copies with Traefik's labels. Further labels have {@code @} for {@code traefik.http.}. */
    public void run(String site, List<FleetNode> nodes, int workers, Duration page, String... labels) {
        for (FleetNode node : nodes) {
            Stream<String> usual = Stream.of(
                    "outrider.copies=pool",
                    "@routers.%1$s.rule=Host(`%1$s.example.org`)".formatted(site),
                    "@services.%s.loadbalancer.server.port=%d".formatted(site, serve(site, node, workers, page, page)),
                    "outrider.copies=pool");
            node.docker()
                    .run(
                            site,
                            Stream.concat(usual, Stream.of(labels))
                                    .map(label -> label.replaceFirst("^@", "traefik.http."))
                                    .toArray(String[]::new));
        }
    }

    /**
     * Starts copies with the label {@code outrider.http}. Their front page waits in the queue and costs nothing, since
     * each node's Outrider and Traefik check it every two seconds.
     */
    public void runAtAPort(String site, List<FleetNode> nodes, int workers, Duration page) {
        for (FleetNode node : nodes) {
            String label = site + ".example.org:" + serve(site, node, workers, page, Duration.ZERO);
            node.docker().run(Container.inHostNetwork(site, Map.of("outrider.http", label, "outrider.copies", "pool")));
        }
    }

    /** As in {@link QueuedApplication}, {@code /poll} waits without a worker. */
    private int serve(String site, FleetNode node, int workers, Duration page, Duration frontPage) {
        int port = ports.computeIfAbsent(site, _ -> 9401 + ports.size());
        QueuedApplication queue = new QueuedApplication(site, workers, page);
        node.serve(port, (request, connection) -> {
            if (request.path().equals("/")) {
                queue.work(() -> frontPage);
            } else {
                queue.answer(request, connection);
            }
            return HttpMessage.answer(
                    200,
                    Map.of(),
                    "container=%s\nnode=%s\nx-real-ip=%s\nx-outrider-hop=%s\n"
                            .formatted(
                                    site, node.name(), request.header("x-real-ip"), request.header("x-outrider-hop")));
        });
        return port;
    }
}
