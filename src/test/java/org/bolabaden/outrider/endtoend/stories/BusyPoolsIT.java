package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.NodeHaproxy;
import org.bolabaden.outrider.endtoend.rig.QueuedApplication;
import org.bolabaden.outrider.endtoend.rig.Regulars;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Busy and slow backends behind the proxies whose files Outrider renders. Clients ask the first of two nodes. */
@Tag("long")
class BusyPoolsIT {
    private static final int HAPROXY_PORT = 8081;

    @TempDir
    Path directory;

    private final List<Regulars> crowds = new ArrayList<>();
    private Fleet fleet;

    enum Edge {
        INSTALLED("https://%s.example.org/"),
        /** As in the first user's files, Traefik has no metrics, so no counter tells of clients. */
        PLAIN_TRAEFIK("http://%s.example.org/"),
        HAPROXY("http://%s.example.org:" + HAPROXY_PORT + "/");

        private final String url;

        Edge(String url) {
            this.url = url;
        }
    }

    @AfterEach
    void stop() {
        crowds.forEach(Regulars::finish);
        if (fleet != null) {
            fleet.close();
        }
    }

    private void start(Edge edge) throws IOException {
        fleet = edge == Edge.INSTALLED ? Fleet.installed(directory, 2) : new Fleet(directory, 2);
        if (edge == Edge.HAPROXY) {
            NodeHaproxy haproxy = fleet.node(1).haproxy();
            fleet.node(1)
                    .outrider()
                    .withHaproxy()
                    .set(
                            "haproxy",
                            "{socket: %s, master_socket: %s, http_bind: ':%d'}"
                                    .formatted(haproxy.socket(), haproxy.masterSocket(), HAPROXY_PORT))
                    .set(
                            "templates",
                            "[{input: 'builtin:traefik-http', output: %s}, {input: 'builtin:haproxy-http', output: %s}]"
                                    .formatted(fleet.node(1).outrider().rendered(), haproxy.rendered()));
        }
        fleet.services("http:\n"
                + site("full", backend(2, 9401, "one", 1, 250), backend(2, 9402, "two", 1, 250))
                + site("near", backend(1, 9403, "local", 1, 200), backend(2, 9404, "peer", 20, 200))
                + site(
                        "uneven",
                        backend(2, 9405, "slow", 20, 900),
                        backend(2, 9406, "fast", 20, 100),
                        backend(2, 9407, "fast", 20, 100)));
        fleet.start();
        for (String site : List.of("full", "near", "uneven")) {
            eventually(() -> assertThat(service(site).findValuesAsText("passed"))
                    .hasSize(site.equals("uneven") ? 3 : 2)
                    .containsOnly("true"));
            fleet.client(Source.STRANGER).awaitStatus(200, fleet.node(1), edge.url.formatted(site));
        }
    }

    private String backend(int node, int port, String name, int workers, int millis) {
        fleet.node(node).serve(port, new QueuedApplication(name, workers, Duration.ofMillis(millis)));
        return "'" + fleet.node(node).name() + ":" + port + "'";
    }

    private static String site(String name, String... backends) {
        return "  %s.example.org: {check: {path: /health}, backends: %s}%n".formatted(name, List.of(backends));
    }

    private JsonNode service(String site) {
        return fleet.node(1).outrider().json("/api/v1/services/" + site + ".example.org");
    }

    private Regulars clients(int count, Edge edge, String site) {
        ThreadLocal<FleetClient> own = ThreadLocal.withInitial(this::newClient);
        crowds.add(new Regulars(
                count,
                () -> own.get().ask(fleet.node(1), edge.url.formatted(site)).body()));
        return crowds.getLast();
    }

    private synchronized FleetClient newClient() {
        return fleet.newClient(Source.STRANGER);
    }

    @ParameterizedTest
    @EnumSource
    void busyBackendsStayALocalOneSharesAndASlowOneIsSparedUntilOutriderStops(Edge edge) throws IOException {
        start(edge);
        Regulars full = clients(12, edge, "full");
        Regulars near = clients(6, edge, "near");

        eventually(() -> assertThat(service("near").toString()).contains("the local backend could not keep up"));
        eventually(() -> assertThat(near.latest(20)).containsOnly("local", "peer"));
        near.close();
        eventually(() -> assertThat(service("full").findValuesAsText("rule")).contains("busy"));
        assertThat(full.latest(120)).containsOnly("one", "two");
        assertThat(fleet.node(1).outrider().log().lines())
                .noneMatch(line -> line.contains("backend_down")
                        && line.contains("full.example.org")
                        && line.contains("in a row"));
        full.close();

        if (edge != Edge.PLAIN_TRAEFIK) {
            Regulars uneven = clients(6, edge, "uneven");
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(uneven.latest(50))
                            .filteredOn("slow"::equals)
                            .hasSizeBetween(1, 8));
            fleet.node(1).outrider().stop();
            eventually(() ->
                    assertThat(uneven.latest(50)).filteredOn("slow"::equals).hasSizeGreaterThan(13));
        }
    }
}
