package org.bolabaden.outrider.acceptance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Something goes wrong every 20 s, on some node, for some seconds, by chance, while every site is on two nodes. What it
 * is comes from a seed, which is printed: {@code -Doutrider.chaos.seed=N} tells the same again,
 * {@code -Doutrider.chaos.minutes=N} how long.
 */
@ExtendWith(SharedCluster.class)
class Chaos {
    private static final Duration EVERY = Duration.ofSeconds(20);
    private static final double PROMISED = 0.999;

    private final TestCluster stage;
    private final long seed = Long.getLong("outrider.chaos.seed", System.nanoTime());
    private final Random chance = new Random(seed);

    Chaos(TestCluster stage) {
        this.stage = stage;
    }

    /** Something that can happen to a node, and how it is put right. */
    private record Fault(String what, Duration lasts, LostWrites.Harm harm, Scenario.Step begin, Scenario.Step end) {
        Fault(String what, Duration lasts, Scenario.Step begin, Scenario.Step end) {
            this(what, lasts, LostWrites.Harm.REPLICAS_LEAVE, begin, end);
        }
    }

    @Test
    void ofAThousandRequestsNotMoreThanOneFailsAndLostWritesStayWithinTheirBound() throws Exception {
        int minutes = Integer.getInteger("outrider.chaos.minutes", 10);
        System.out.printf("chaos: seed %d, %d minutes%n", seed, minutes);
        stage.node(1).program("dozzle").start();
        stage.distribute(stage.registry(1, 3));
        stage.awaitUp(stage.node(1).backendAt(Node.DOZZLE));
        List<String> told = new ArrayList<>();
        LostWrites lost = new LostWrites(stage);

        Outcome outcome = new Scenario(
                        stage, "chaos: a fault every 20 s for " + minutes + " minutes, every site on two nodes")
                .meanwhile(() -> {
                    long end = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
                    while (System.nanoTime() < end) {
                        told.add(next(lost));
                    }
                })
                .repaired(() -> {});

        long failed = outcome.inFlight() + outcome.lost().size();
        double share = 1 - (double) failed / outcome.requests();
        System.out.printf("chaos: seed %d: %.4f %% of %d answered%n", seed, 100 * share, outcome.requests());
        SoftAssertions.assertSoftly(softly -> {
            String story = "seed " + seed + ": " + String.join(", ", told);
            softly.assertThat(share).as(story).isGreaterThanOrEqualTo(PROMISED);
            softly.assertThat(lost.beyondBound()).as(story).isEmpty();
            softly.assertThat(outcome.lostWrites()).as(story).isLessThanOrEqualTo(lost.allowed());
        });
        stage.distribute(stage.registry(3));
        stage.awaitLeftOut(stage.node(1), Node.DOZZLE);
        stage.node(1).program("dozzle").kill();
    }

    /** One fault, from its beginning to that of the next one. */
    private String next(LostWrites lost) throws Exception {
        long began = System.currentTimeMillis();
        Node node = stage.nodes().get(chance.nextInt(stage.nodes().size()));
        List<Fault> possible = possible(node);
        Fault fault = possible.get(chance.nextInt(possible.size()));
        lost.beforeFault();
        fault.begin().run();
        try {
            Thread.sleep(fault.lasts().toMillis());
        } finally {
            fault.end().run();
        }
        Thread.sleep(Math.max(0, began + EVERY.toMillis() - System.currentTimeMillis()));
        List<Request> requests = stage.traffic().since(began);
        List<Request> failed = requests.stream()
                .filter(request -> !request.isWrite() && request.failed())
                .toList();
        String told = fault.what() + " on " + node + ": " + failed.size() + " failed, "
                + lost.afterFault(node, fault.harm(), fault.lasts()) + "; primary " + stage.primary();
        System.out.println("chaos: " + told);
        failed.forEach(request -> System.out.println("chaos:     " + told(request, began)));
        return told;
    }

    /** Where it came in, when after the fault's beginning, and what it got. */
    private String told(Request request, long began) {
        String edge = stage.nodes().stream()
                .filter(node -> node.address().equals(request.address()))
                .map(Node::name)
                .findAny()
                .orElse("no node");
        return "%+d ms: %s by %s, %s after %d ms"
                .formatted(request.began() - began, request.asked(), edge, request.outcome(), request.took());
    }

    private List<Fault> possible(Node node) {
        List<Fault> all = new ArrayList<>(List.of(
                killed(node, "redis", Duration.ofSeconds(6)),
                killed(node, "sentinel", Duration.ofSeconds(6)),
                killed(node, "haproxy", Duration.ofSeconds(1)),
                killed(node, "traefik", Duration.ofSeconds(1)),
                new Fault(
                        "outrider killed",
                        Duration.ofSeconds(5),
                        () -> node.sidecar().kill(),
                        () -> node.sidecar().start()),
                new Fault(
                        "link down",
                        Duration.ofSeconds(8),
                        () -> stage.network().linkDown(node.name()),
                        () -> stage.network().linkUp(node.name())),
                new Fault(
                        "slow",
                        Duration.ofSeconds(8),
                        LostWrites.Harm.REPLICAS_LAG,
                        () -> stage.network().slow(node.name(), "200kbit"),
                        () -> stage.network().unslow(node.name())),
                deaf(node, stage.others(node).get(chance.nextInt(2)))));
        String site = node == stage.node(3) ? "dozzle" : "site";
        all.add(killed(node, site, Duration.ofSeconds(6)));
        return all;
    }

    private static Fault killed(Node node, String what, Duration lasts) {
        return new Fault(
                what + " killed",
                lasts,
                what.equals("redis") ? LostWrites.Harm.REDIS_DIES : LostWrites.Harm.REPLICAS_LEAVE,
                () -> node.program(what).kill(),
                () -> node.program(what).start());
    }

    private Fault deaf(Node node, Node to) {
        return new Fault(
                "deaf to " + to,
                Duration.ofSeconds(8),
                LostWrites.Harm.REPLICAS_LAG,
                () -> stage.network().deafen(node.name(), to.address()),
                () -> stage.network().undeafen(node.name(), to.address()));
    }
}
