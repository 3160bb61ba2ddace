package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.endtoend.rig.MoodyApplication.Mood;

/**
 * Three nodes with the PROXY hop and Traefik's metrics, and sites of every kind: discovered and written, with a copy
 * and without.
 */
public final class WatchedFleet implements AutoCloseable {
    public static final String WELL = "All is well";
    static final List<Site> SITES = List.of(
            new Site("wiki", false, 9400, List.of(1)),
            new Site("mail", false, 9401, List.of(3)),
            new Site("shop", false, 9402, List.of(1, 2)),
            new Site("docs", true, 9403, List.of(2)),
            new Site("blog", true, 9404, List.of(2, 3)));

    private final Fleet fleet;
    private final Map<String, MoodyApplication> applications = new HashMap<>();
    private final Map<String, WebServer> servers = new HashMap<>();

    /** A site, and the numbers of the nodes that run it. */
    public record Site(String name, boolean written, int port, List<Integer> nodes) {
        public String url() {
            return Sites.url(name) + "cart";
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** Nothing runs but the applications. */
    public WatchedFleet(Path directory) throws IOException {
        fleet = new Fleet(directory, 3).withProxyHop();
        for (FleetNode node : fleet.nodes()) {
            node.traefik()
                    .entryPoints(
                            "web: {address: ':80', " + NodeTraefik.TRUSTS_PROXY + "}",
                            "websecure: {address: ':443', " + NodeTraefik.TRUSTS_PROXY + "}",
                            "traefik: {address: '127.0.0.1:8080'}")
                    .settings("api: {insecure: true}\nmetrics: {prometheus: {}}");
            node.outrider()
                    .set(
                            "traefik",
                            "{metrics: 'http://127.0.0.1:8080/metrics', http_entrypoint: web, https_entrypoint: websecure}");
        }
        SITES.forEach(site -> site.nodes().stream().map(fleet::node).forEach(node -> {
            run(site, node);
            if (!site.written()) {
                Sites.publish(node, site.name(), "tls: {}", Sites.serviceAt(site.port()));
            }
        }));
        // A written check keeps its timeout, which has to hold two round trips of the slowest link.
        fleet.services(SITES.stream()
                .filter(Site::written)
                .map(site -> "  %s.example.org: {check: {path: /healthz, timeout: 1s}, backends: %s}"
                        .formatted(
                                site.name(),
                                site.nodes().stream()
                                        .map(number -> "'" + fleet.node(number) + ":" + site.port() + "'")
                                        .toList()))
                .collect(Collectors.joining("\n", "http:\n", "")));
    }

    public Fleet fleet() {
        return fleet;
    }

    public void run(Site site, FleetNode node) {
        servers.put(site + " " + node, node.serve(site.port(), application(site, node)));
    }

    public void kill(Site site, FleetNode node) {
        servers.get(site + " " + node).close();
    }

    public MoodyApplication application(Site site, FleetNode node) {
        return applications.computeIfAbsent(site + " " + node, _ -> new MoodyApplication(node.name()));
    }

    /** Waits until every node serves every site, and says that all is well. */
    public void awaitWell() {
        FleetClient client = fleet.newClient(Source.STRANGER);
        Reports.eventually(() -> fleet.nodes().forEach(node -> {
            SITES.forEach(site -> assertThat(client.askOnce(
                                    node.publicAddress(),
                                    ClientRequest.of(site.url()),
                                    Duration.ofSeconds(10),
                                    fleet.trust())
                            .status())
                    .as("%s at %s", site, node)
                    .isEqualTo(200));
            assertThat(Reports.overview(node).path("condition").asText())
                    .as(() -> node + ": " + Reports.overview(node))
                    .isEqualTo("well");
        }));
    }

    /** Clients at that node who ask for all sites in turn. */
    public Crowd crowdAt(FleetNode node, Duration pace, Duration timeout) {
        return new Crowd(
                fleet, node, pace, timeout, SITES.stream().map(Site::url).toArray(String[]::new));
    }

    @Override
    public void close() {
        applications.values().forEach(application -> application.becomes(Mood.WELL));
        fleet.close();
    }
}
