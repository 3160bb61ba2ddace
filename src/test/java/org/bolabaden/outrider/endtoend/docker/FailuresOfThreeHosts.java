package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.acceptance.Outcome;
import org.bolabaden.outrider.acceptance.Request;
import org.bolabaden.outrider.acceptance.Scenario;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** What befalls containers, Docker and hosts, while clients come by all three nodes. */
@ExtendWith(SharedNodes.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(2)
class FailuresOfThreeHosts {
    private static final Duration USUALLY = Duration.ofMillis(20);
    // 500 a second, as far as the machine has the time.
    private static final Duration IN_A_CROWD = Duration.ofMillis(2);

    private Nodes nodes;

    @BeforeEach
    void threeHosts(Nodes nodes) throws Exception {
        this.nodes = nodes;
        nodes.three();
        nodes.requestEvery(USUALLY);
    }

    /** The site is on the first two nodes: whether everybody but that node itself has seen that it is gone there. */
    private boolean othersMiss(DockerHost node) throws Exception {
        return nodes.three().stream()
                .filter(other -> other != node)
                .noneMatch(other -> other.verdict(node + ":8080").equals("up"));
    }

    /** What happens to the site's container on that node, and is fixed there. */
    private Outcome happens(DockerHost node, String title, String fault, String repair) throws Exception {
        return new Scenario(nodes, title)
                .happens(() -> node.sh(fault))
                .settlesWhen(
                        () -> othersMiss(node) && !node.verdict(node + ":8080").equals("up"))
                .repaired(() -> node.sh(repair));
    }

    // Before any backend is held for what befell it in the other tests.
    @Test
    @Order(1)
    void allAreUpgradedOneAfterTheOther() throws Exception {
        // A new version of everything, as compose sees it.
        nodes.node(1)
                .sh("sed -i 's/^  restart: always$/&\\n  labels: {version: next}/' %s/helm-free-deploy/compose.yaml"
                        .formatted(nodes.checkout()));

        nodes.requestEvery(IN_A_CROWD);
        Outcome outcome = new Scenario(nodes, "upgrade.sh on all three hosts in turn")
                .happens(() -> {
                    for (DockerHost node : nodes.three()) {
                        if (node == nodes.first()) {
                            nodes.reader().type(node, "sudo helm-free-deploy/upgrade.sh 2>&1");
                        } else {
                            nodes.add(node);
                        }
                        assertThat(node.sh("docker ps -q --filter label=version=next"))
                                .hasLineCount(6);
                        nodes.awaitWell();
                    }
                })
                .repaired(() -> {});

        tellFailures(outcome);
        outcome.neverFailed(Nodes.SITE);
        assertThat(outcome.lostWrites()).as("acknowledged writes lost").isZero();
    }

    @Test
    @Order(2)
    void anyHostLosesItsPowerAndBoots() throws Exception {
        nodes.requestEvery(IN_A_CROWD);
        for (DockerHost node : nodes.three()) {
            Outcome outcome = new Scenario(nodes, "power fails at " + node + ", and it boots")
                    .happens(node::crash)
                    .settlesWhen(() -> othersMiss(node))
                    .lasts(Duration.ofSeconds(5))
                    .repaired(node::boot);

            tellFailures(outcome);
            outcome.lostNothingButOn(node, Nodes.SITE);
        }
    }

    /** The table has their number alone. */
    private static void tellFailures(Outcome outcome) {
        System.out.printf(
                "failures: complete after %d ms, mended after %d ms%n",
                outcome.done() - outcome.happened(), outcome.repaired() - outcome.happened());
        outcome.sent().stream()
                .filter(Request::failed)
                .forEach(request -> System.out.printf(
                        "failures: %+d ms, for %d ms: %s at %s: %s%n",
                        request.began() - outcome.happened(),
                        request.took(),
                        request.site(),
                        request.address(),
                        request.outcome()));
    }

    @Test
    void aServicesContainerIsStopped() throws Exception {
        happens(nodes.node(1), "a container is stopped", "docker stop www", "docker start www")
                .lostNothingOf(Nodes.SITE);
    }

    @Test
    void aServicesContainerIsKilled() throws Exception {
        happens(nodes.node(2), "a container is killed", "docker kill www", "docker start www")
                .lostNothingOf(Nodes.SITE);
    }

    @Test
    void aServicesContainerIsPaused() throws Exception {
        happens(nodes.node(1), "a container is paused", "docker pause www", "docker unpause www")
                .lostNothingButWhatWasHandedOn(Nodes.SITE);
    }

    @Test
    void aServicesContainerIsRecreated() throws Exception {
        DockerHost node = nodes.node(2);

        new Scenario(nodes, "a container is recreated")
                .happens(() -> {
                    node.sh("docker rm -f www");
                    nodes.serveTheSite(node);
                })
                .repaired(() -> {})
                .lostNothingOf(Nodes.SITE);
    }

    @Test
    void oneThatIsHeldForComingAndGoingTakesOverAtOnce() throws Exception {
        DockerHost flapping = nodes.node(1);
        DockerHost other = nodes.node(2);
        List<Stop> stops = new ArrayList<>();

        Outcome outcome = new Scenario(nodes, "a container stops while the only other one is flapping")
                .happens(() -> {
                    for (String then : List.of("up", "held")) {
                        stops.add(Stop.of(flapping));
                        awaitVerdict(flapping, "down");
                        flapping.sh("docker start www");
                        awaitVerdict(flapping, then);
                    }
                    awaitStandingBy(flapping);
                    stops.add(Stop.of(other));
                })
                .settlesWhen(() -> othersMiss(other))
                .repaired(() -> other.sh("docker start www"));

        tellFailures(outcome);
        outcome.lostNothingOf(Nodes.SITE);
        List<Request> failed = new ArrayList<>(outcome.sent());
        failed.removeIf(request -> request.isWrite() || !request.failed());
        stops.forEach(
                stop -> failed.stream().filter(stop::mayHaveCut).findFirst().ifPresent(failed::remove));
        assertThat(failed).as("failed, beyond one request for each stop").isEmpty();
    }

    /**
     * The time in which {@code docker stop} ran. An nginx that ends resets a connection that it has not accepted yet,
     * and Traefik does not send that request twice. So a stop may cut one request, as on one host. A late takeover
     * fails several in a row.
     */
    private record Stop(long began, long ended) {
        static Stop of(DockerHost node) {
            long began = System.currentTimeMillis();
            node.sh("docker stop www");
            return new Stop(began, System.currentTimeMillis());
        }

        boolean mayHaveCut(Request request) {
            return request.outcome().equals("502") && request.ended() >= began && request.began() <= ended;
        }
    }

    private void awaitVerdict(DockerHost node, String verdict) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> nodes.three().stream()
                        .allMatch(one -> one.verdict(node + ":8080").equals(verdict)));
    }

    /**
     * Until every Traefik has that backend as one to turn to. That follows the verdict by up to two seconds, which lie
     * between two rewrites of its file; it has a passive check only while there is a spare.
     */
    private void awaitStandingBy(DockerHost node) {
        String up = "(?s).*//(%s|%s):8080\":\"UP\".*".formatted(node.name(), node.address());
        await().atMost(Duration.ofSeconds(10))
                .during(Duration.ofMillis(500))
                .until(() -> nodes.three().stream()
                        .map(one -> one.sh("""
                                key=$(grep -o 'Bearer [^`]*' /etc/bolabaden/traefik/dynamic/bolabaden-api.yaml)
                                curl -sS -H "Authorization: $key" http://127.0.0.1:8082/api/http/services
                                """))
                        .allMatch(services -> services.matches(up) && services.contains("passiveHealthCheck")));
    }

    @Test
    void anOrdinaryContainerCannotOrderAFailover() throws Exception {
        nodes.awaitWell();
        for (DockerHost node : nodes.three()) {
            String order =
                    "docker run --rm --entrypoint redis-cli stand-in/redis -h %s -p 26379 SENTINEL FAILOVER redis-main";

            assertThat(nodes.node(2).run(order.formatted(node.address())).said())
                    .contains("NOAUTH");
        }
    }

    @Test
    void everyNodeFollowsAFailoverOfTheProtectedSentinels() throws Exception {
        nodes.awaitWell();
        DockerHost primary = nodes.three().stream()
                .filter(node -> leadsTo(node, node))
                .findFirst()
                .orElseThrow();

        primary.sh("docker kill bolabaden-redis-1");

        for (DockerHost node : nodes.three()) {
            await().until(() -> nodes.redis(node, "SET after failover").startsWith("OK") && !leadsTo(node, primary));
        }
        primary.sh("docker start bolabaden-redis-1");
        nodes.awaitWell();
    }

    private boolean leadsTo(DockerHost entry, DockerHost server) {
        return nodes.redis(entry, "CLIENT INFO").contains(" laddr=" + server.address() + ":");
    }

    @Test
    void theBundlesContainersCrashInTurn() throws Exception {
        DockerHost node = nodes.node(2);
        for (String what : List.of("outrider", "haproxy", "traefik", "sentinel", "redis")) {
            String pid = "docker inspect -f '{{.State.Pid}}' bolabaden-" + what + "-1";
            String before = node.sh(pid);
            new Scenario(nodes, "crashed and started again by Docker: " + what)
                    .happens(() -> node.sh("kill -9 " + before))
                    .settlesWhen(() -> !List.of(before, "0\n").contains(node.sh(pid)))
                    .repaired(() -> {})
                    .lostNothingButAtTheEdgeOf(node, Nodes.SITE);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theNodeWithRedisPrimaryIsRemovedAndTheSentinelsForgetIt() throws Exception {
        nodes.awaitWell();
        DockerHost removed = nodes.node(3);
        String primary = "docker exec -e REDISCLI_AUTH=$(cat /etc/bolabaden/secrets/redis_password)"
                + " bolabaden-sentinel-1 redis-cli -h 10.8.0.1 -p 26379 sentinel master redis-main | xargs";
        nodes.node(1)
                .sh("for other in 1 2; do outrider drain node$other.example.org --move-primary --force --for 1m; done;"
                        + " outrider undrain node1.example.org; outrider undrain node2.example.org");
        nodes.awaitWell();
        assertThat(nodes.node(1).sh(primary)).contains(" ip " + removed.address() + " ");

        nodes.reader().follow(nodes.node(1), ManualSection.REMOVE_A_NODE);

        assertThat(nodes.node(1).sh(primary))
                .contains(" flags master ", " num-slaves 1 ", " num-other-sentinels 1 ")
                .doesNotContain(removed.address());
        assertThat(nodes.redis(nodes.node(2), "SET after removal")).contains("OK");
        assertThat(nodes.node(2).sh("cat /etc/bolabaden/services.yaml")).doesNotContain("node3", removed.address());
    }

    @Test
    void dockerIsRestarted() throws Exception {
        DockerHost node = nodes.node(2);

        Outcome outcome = new Scenario(nodes, "Docker is restarted, and all its containers with it")
                .happens(node::restartDocker)
                .repaired(() -> {})
                .lostNothingButAtTheEdgeOf(node, Nodes.SITE);

        // It takes so long that most of it counts as in flight.
        assertThat(outcome.sent())
                .filteredOn(request -> !request.isWrite() && request.failed())
                .allMatch(request -> request.address().equals(node.address()));
    }
}
