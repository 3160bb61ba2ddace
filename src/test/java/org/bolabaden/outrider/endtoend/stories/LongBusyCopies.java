package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.bolabaden.outrider.endtoend.rig.BusySites;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what clients get from busy copies on three installed nodes. They come at a steady pace, and leave after five
 * seconds.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LongBusyCopies {
    // The clients' handshakes take most of the processor time, so the pages are slow and few.
    private static final Duration PAGE = Duration.ofMillis(520);
    private static final int WORKERS = 2;
    private static final Duration PEAK = Duration.ofSeconds(35);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final BusySites SITES = new BusySites();

    @TempDir
    static Path directory;

    @AutoClose
    private static Fleet fleet;

    private static FleetNode alder;
    private static FleetNode birch;
    private static FleetNode cedar;

    /** Clients of a site at a node, as a multiple of what one copy can do. */
    private record Load(String site, FleetNode node, double times, String path) {
        Load(String site, FleetNode node, double times) {
            this(site, node, times, "page");
        }
    }

    private record Got(List<ClientResponse> responses) {
        long failed() {
            return responses.stream()
                    .filter(response -> response.status() != 200)
                    .count();
        }

        Map<String, Long> by(String line) {
            return responses.stream()
                    .filter(response -> response.status() == 200)
                    .collect(Collectors.groupingBy(
                            response -> response.seen(line), TreeMap::new, Collectors.counting()));
        }

        void isServedBy(String... nodes) {
            assertThat(failed()).isLessThanOrEqualTo(responses.size() / 50);
            assertThat(by("node")).containsOnlyKeys(nodes);
            assertThat(by("x-real-ip")).containsOnlyKeys(Source.STRANGER.address());
        }

        void tookNoHop() {
            assertThat(by("x-outrider-hop")).containsOnlyKeys("");
        }
    }

    @BeforeAll
    static void start() throws IOException {
        fleet = Fleet.installed(directory, 3);
        alder = fleet.node(1);
        birch = fleet.node(2);
        cedar = fleet.node(3);
        fleet.start();
        Reports.awaitHop(alder, birch, "proxy");
        Reports.awaitHop(alder, cedar, "proxy");
        Reports.awaitHop(birch, alder, "proxy");
        // The first handshakes of this JVM take seconds, and would turn the steady pace into a burst.
        SITES.run("warm", List.of(alder), 100, Duration.ZERO);
        fleet.client(Source.STRANGER).awaitStatus(200, alder, Sites.url("warm"));
        request(Duration.ofSeconds(4), new Load("warm", alder, 3));
    }

    private static void copies(String site, String... labels) {
        SITES.run(site, List.of(alder, birch), WORKERS, PAGE, labels);
    }

    private static void awaitCopies(String... sites) {
        for (String site : sites) {
            Reports.awaitCopies(alder, site, 2);
        }
    }

    private static List<Got> peak(Load... loads) {
        return request(PEAK, loads);
    }

    /** Runs the loads side by side, prints what each got, and returns that in their order. */
    private static List<Got> request(Duration time, Load... loads) {
        List<List<CompletableFuture<ClientResponse>>> asked =
                Stream.of(loads).map(load -> send(load, time)).toList();
        List<Got> all = asked.stream()
                .map(some -> new Got(some.stream().map(CompletableFuture::join).toList()))
                .toList();
        for (int at = 0; at < loads.length; at++) {
            Got got = all.get(at);
            System.out.printf(
                    "%s: %d of %d failed, served by %s%n",
                    loads[at], got.failed(), got.responses().size(), got.by("node"));
        }
        return all;
    }

    private static List<CompletableFuture<ClientResponse>> send(Load load, Duration time) {
        long pace = Math.round((double) PAGE.toMillis() / WORKERS / load.times());
        ClientRequest request =
                ClientRequest.of(Sites.url(load.site()) + load.path()).loggedIn();
        FleetClient client = fleet.client(Source.STRANGER);
        X509TrustManager trust = fleet.trust();
        Duration timeout = load.path().equals("poll") ? PEAK : TIMEOUT;
        return LongStream.range(0, time.toMillis() / pace)
                .mapToObj(number -> CompletableFuture.supplyAsync(
                        () -> client.askOnce(load.node().publicAddress(), request, timeout, trust),
                        CompletableFuture.delayedExecutor(
                                number * pace, TimeUnit.MILLISECONDS, Thread::startVirtualThread)))
                .toList();
    }

    @Test
    @Order(1)
    void aPeakAtOneNodeIsShared() {
        copies("shop");
        SITES.runAtAPort("pad", List.of(alder, birch), WORKERS, PAGE);
        awaitCopies("shop", "pad");

        peak(new Load("shop", alder, 1.3), new Load("pad", alder, 1.3))
                .forEach(got -> got.isServedBy("alder", "birch"));
    }

    @Test
    @Order(1)
    void aPeakIsSharedBehindALoginAndAmongThreeCopies() {
        copies(
                "staff",
                "@routers.staff.middlewares=login",
                "@middlewares.login.basicauth.users=ann:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=");
        SITES.run("three", fleet.nodes(), WORKERS, PAGE);
        awaitCopies("staff");
        Reports.awaitCopies(alder, "three", 3);

        List<Got> got = peak(new Load("staff", alder, 1.3), new Load("three", alder, 1.3));

        assertThat(fleet.client(Source.STRANGER).ask(alder, Sites.url("staff")).status())
                .isEqualTo(401);
        got.getFirst().isServedBy("alder", "birch");
        got.getLast().isServedBy("alder", "birch", "cedar");
    }

    @Test
    @Order(2)
    void twoBusyCopiesKeepTheirClientsAndFareAsWithoutSharing() {
        copies("both");
        copies("apart", "outrider.copies=this-node-only");
        awaitCopies("both");
        // Each of the first requests to a new site would hold up four clients.
        Reports.awaitCopies(birch, "both", 2);
        Reports.awaitCopies(cedar, "both", 2);
        Reports.eventually(
                () -> assertThat(fleet.nodes()).map(Reports::headline).containsOnly("All is well"));

        List<Got> got = peak(
                new Load("both", alder, 1.3),
                new Load("both", birch, 1.3),
                new Load("apart", alder, 1.3),
                new Load("apart", birch, 1.3));

        got.forEach(Got::tookNoHop);
        assertThat(got.get(0).failed() + got.get(1).failed())
                .isLessThanOrEqualTo(Math.round(
                        1.02 * (double) (got.get(2).failed() + got.get(3).failed())));
    }

    @Test
    @Order(3)
    void lightLoadsSlowPagesAndCopiesThatMustNotShareKeepTheirClients() {
        copies("light");
        copies("limited", "@routers.limited.middlewares=limit", "@middlewares.limit.ratelimit.average=100");
        copies("turns", "outrider.copies=one-at-a-time");
        SITES.run("slow", List.of(alder, birch), 100, Duration.ofSeconds(2));
        awaitCopies("light", "limited", "turns", "slow");

        List<Got> got = request(
                Duration.ofSeconds(14),
                new Load("light", alder, 0.4),
                new Load("slow", alder, 0.6),
                new Load("limited", alder, 1.3),
                new Load("turns", alder, 1.3),
                // These long polls stay open until their clients leave.
                new Load("light", alder, 0.2, "poll"));

        got.subList(0, 3).forEach(Got::tookNoHop);
        assertThat(got.get(3).by("node")).hasSize(1);
    }

    @Test
    @Order(4)
    void sharingOutlastsOutriderAndThenTheCopy() {
        copies("static");
        awaitCopies("static");
        request(Duration.ofSeconds(14), new Load("static", alder, 1.3));

        alder.outrider().stop();
        try {
            request(Duration.ofSeconds(8), new Load("static", alder, 1.3))
                    .getFirst()
                    .isServedBy("alder", "birch");
            birch.traefik().kill();
            request(Duration.ofSeconds(4), new Load("static", alder, 0.5))
                    .getFirst()
                    .isServedBy("alder");
        } finally {
            if (!birch.traefik().isRunning()) {
                birch.traefik().start();
            }
            alder.outrider().start();
        }
    }

    @Test
    @Order(5)
    void aPeakIsSharedByHeaders() {
        alder.outrider().withoutHaproxy().restart();
        alder.haproxy().stop();
        copies("plain");
        copies("far");
        Reports.awaitHop(alder, birch, "headers");
        awaitCopies("plain", "far");
        Reports.awaitCopies(cedar, "far", 2);

        peak(new Load("plain", alder, 1.3), new Load("far", cedar, 1.3))
                .forEach(got -> got.isServedBy("alder", "birch"));
    }
}
