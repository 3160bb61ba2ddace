package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.CpuQuota;
import org.bolabaden.outrider.endtoend.rig.Crowd;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.WatchedFleet;
import org.bolabaden.outrider.support.time.Deadline;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three Traefiks with forty names, a key of 4,096 bits and a quarter of a core each. Their clients ask while no
 * Outrider runs, when all Outriders have just started, and when all Traefiks have just started, with and without
 * Outrider.
 */
class LongThrottledEdges {
    private static final int NAMES = 40;
    private static final double CORES = Double.parseDouble(System.getProperty("outrider.throttled.cores", "0.25"));
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration GIVEN_UP = Duration.ofMinutes(1);
    private static final Duration WITHOUT_CLIENTS = Duration.ofSeconds(10);
    private static final Duration RESTART = Duration.ofSeconds(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    /** How long a client needed to get every name from one node, and how many of the requests failed. */
    private record Round(Duration took, int failed) {
        @Override
        public String toString() {
            return "%.1f s (%d failed)".formatted(took.toMillis() / 1000.0, failed);
        }
    }

    @Test
    void aThrottledTraefikServesWithinTenSecondsOfItsTimeWithoutOutrider() throws IOException {
        try (CpuQuota first = new CpuQuota(CORES);
                CpuQuota second = new CpuQuota(CORES);
                CpuQuota third = new CpuQuota(CORES);
                Fleet fleet = Fleet.installed(directory, 3)) {
            List<CpuQuota> quotas = List.of(first, second, third);
            prepare(fleet);
            List<Round> restartedAlone = afterRestart(fleet, quotas);
            List<Round> alone = atEveryNode(fleet, node -> request(fleet, node));
            System.out.println("without Outrider: " + alone + "; after Traefik's restart: " + restartedAlone);

            fleet.nodes().forEach(node -> node.outrider().start());
            Reports.eventually(() -> assertThat(fleet.nodes())
                    .allMatch(node -> node.outrider().get("/health/live").status() != 0));
            List<Round> started = atEveryNode(fleet, node -> request(fleet, node));
            System.out.println("after Outrider's restart: " + started);
            List<Round> restarted = afterRestart(fleet, quotas);
            System.out.println("after Traefik's restart, with Outrider: " + restarted);
            System.out.println("then without visitors, % of a core: " + atEveryNode(fleet, LongThrottledEdges::load));
            System.out.println("the verdicts: "
                    + fleet.nodes().stream().map(Reports::headline).toList());

            assertThat(longest(started)).isLessThanOrEqualTo(longest(alone).plus(LIMIT));
            assertThat(longest(restarted))
                    .isLessThanOrEqualTo(longest(restartedAlone).plus(LIMIT));
            Reports.eventually(() ->
                    assertThat(fleet.nodes()).extracting(Reports::headline).containsOnly(WatchedFleet.WELL));
        }
    }

    /** Kills all Traefiks, starts them under their quotas once their backends are out, and has the clients come. */
    private static List<Round> afterRestart(Fleet fleet, List<CpuQuota> quotas) {
        fleet.nodes().forEach(node -> node.traefik().kill());
        pass(RESTART);
        for (int number = 1; number <= quotas.size(); number++) {
            fleet.node(number).traefik().start();
            quotas.get(number - 1).hold(fleet.node(number).traefik());
        }
        return atEveryNode(fleet, node -> request(fleet, node));
    }

    private static void pass(Duration time) {
        for (Deadline deadline = Deadline.after(time); !deadline.hasPassed(); ) {
            LockSupport.parkNanos(deadline.remaining().toNanos());
        }
    }

    /** Lets the fleet learn all names at full speed, stops its Outriders, and gives the Traefiks the costly key. */
    private static void prepare(Fleet fleet) {
        for (FleetNode node : fleet.nodes()) {
            Optional.ofNullable(System.getProperty("outrider.throttled.program"))
                    .ifPresent(program -> node.outrider().program(List.of(program)));
        }
        IntStream.range(0, NAMES).forEach(number -> owners(fleet, number).forEach(node -> run(node, number)));
        fleet.start();
        for (FleetNode node : fleet.nodes()) {
            IntStream.range(0, NAMES)
                    .forEach(number -> fleet.client(Source.STRANGER).awaitStatus(200, node, requestOf(number)));
            fleet.nodes().stream()
                    .filter(other -> !other.equals(node))
                    .forEach(other -> Reports.awaitHop(node, other, "proxy"));
        }
        fleet.nodes().forEach(node -> node.outrider().stop());
        fleet.certify(fleet.pki().issueRsa("rsa", "DNS:*.example.org", 4096));
    }

    /** Each tenth application runs on every node, and the others on one. */
    private static List<FleetNode> owners(Fleet fleet, int number) {
        return number % 10 == 0 ? fleet.nodes() : List.of(fleet.node(1 + number % 3));
    }

    /** Each application has a name of the fleet and one of its node, and each fourth has a login. */
    private static void run(FleetNode node, int number) {
        String name = "app" + number;
        List<String> labels = new ArrayList<>(List.of("outrider.copies=pool"));
        labels.add("traefik.http.routers.%1$s.rule=Host(`%1$s.example.org`) || Host(`%1$s.%2$s.example.org`)"
                .formatted(name, node.name()));
        if (number % 10 == 0) {
            labels.add("outrider.copies=pool");
        }
        if (number % 4 == 3) {
            labels.add("traefik.http.routers.%1$s.middlewares=%1$s".formatted(name));
            labels.add("traefik.http.middlewares.%s.forwardauth.address=%s".formatted(name, AuthServer.STRICT));
        }
        node.docker().run(name, labels.toArray(String[]::new));
    }

    private static ClientRequest requestOf(int number) {
        return ClientRequest.of("https://app" + number + ".example.org/").loggedIn();
    }

    /**
     * Asks for each name on a new connection until it is served. A client leaves after two seconds, and comes again.
     */
    private static Round request(Fleet fleet, FleetNode node) {
        long began = System.nanoTime();
        Deadline deadline = Deadline.after(GIVEN_UP);
        int failed = 0;
        try (FleetClient client = fleet.newClient(Source.STRANGER)) {
            for (int served = 0; served < NAMES && !deadline.hasPassed(); ) {
                ClientResponse response =
                        client.askOnce(node.publicAddress(), requestOf(served), Crowd.TIMEOUT, fleet.trust());
                if (response.status() == 200) {
                    served++;
                } else {
                    failed++;
                    pass(Duration.ofMillis(500));
                }
            }
        }
        return new Round(Duration.ofNanos(System.nanoTime() - began), failed);
    }

    private static long load(FleetNode node) {
        Duration before = processorTime(node);
        pass(WITHOUT_CLIENTS);
        return 100 * processorTime(node).minus(before).toMillis() / WITHOUT_CLIENTS.toMillis();
    }

    private static Duration processorTime(FleetNode node) {
        return ProcessHandle.of(node.traefik().pid())
                .flatMap(traefik -> traefik.info().totalCpuDuration())
                .orElseThrow();
    }

    private static Duration longest(List<Round> rounds) {
        return rounds.stream().map(Round::took).max(Duration::compareTo).orElseThrow();
    }

    private static <T> List<T> atEveryNode(Fleet fleet, Function<FleetNode, T> work) {
        return fleet.nodes().stream()
                .map(node -> CompletableFuture.supplyAsync(() -> work.apply(node), Thread::startVirtualThread))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
    }
}
