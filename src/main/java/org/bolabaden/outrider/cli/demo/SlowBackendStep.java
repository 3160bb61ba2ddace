package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.bolabaden.outrider.cli.demo.NodeStatusReader.Weights;
import org.bolabaden.outrider.cli.demo.TourConditionWaiter.MissedException;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Slows the first node's backend down, and times the witness' clients before that, until its weight falls, and
 * afterwards.
 */
final class SlowBackendStep {
    private static final String SITE = DemoService.SITE.name();
    private static final Duration SPAN = Duration.ofSeconds(2);

    /** Of two backends, one that serves so many percent of the clients has about its full share. */
    private static final int FULL_SHARE = 40;

    private final RunningDemo demo;
    private final NodeStatusReader witness;
    private final TourConditionWaiter wait;
    private final Consumer<String> tell;
    private final DemoNode victim;
    private final DemoNode other;

    /** The fallen weight in HAProxy, and the metric with the same number. Not every step of a weight has an event. */
    private record Evidence(Weights weights, String event, String metric) {}

    SlowBackendStep(RunningDemo demo, NodeStatusReader witness, TourConditionWaiter wait, Consumer<String> tell) {
        this.demo = demo;
        this.witness = witness;
        this.wait = wait;
        this.tell = tell;
        victim = demo.nodes().getFirst();
        other = demo.nodes().get(1);
    }

    void run() throws MissedException, IOException {
        tell.accept("%d requests per second go to %s for %s."
                .formatted(FixedRateClients.PER_SECOND, witness.node().name(), SITE));
        try (FixedRateClients clients = new FixedRateClients(() -> demo.ask(witness.node(), SITE))) {
            // The first responses of a cold backend may cost it some weight.
            tellStats(
                    "before: ",
                    wait.forValue(
                            "both backends to share the traffic",
                            () -> Optional.of(clients.next(SPAN))
                                    .filter(stats -> hasFullShare(victim, stats) && hasFullShare(other, stats))));
            Evidence evidence = slowDown(clients);
            tellStats(
                    "after:  ",
                    wait.forValue(
                            "the traffic to follow the weights",
                            () -> Optional.of(clients.next(SPAN))
                                    .filter(stats -> !hasFullShare(victim, stats) && hasFullShare(other, stats))));
            tell.accept("event:  " + evidence.event());
            tell.accept("metric: " + evidence.metric());
        }
    }

    private Evidence slowDown(FixedRateClients clients) throws MissedException, IOException {
        Weights before =
                wait.forValue("equal weights in HAProxy", () -> weights().filter(Weights::areEqual));
        Instant since = Instant.now();
        Files.writeString(victim.slowFile(demo.fleet().siteJob()), "");
        long began = System.nanoTime();
        tell.accept("%s on %s now needs %d ms for a page. Its health check stays fast ..."
                .formatted(SITE, victim.name(), Demo.SLOW_RESPONSE.toMillis()));
        wait.forValue("a lower weight in HAProxy", () -> weights().filter(Weights::hasFallen));
        long fell = System.nanoTime();
        tellStats("during: ", clients.between(began, fell));
        // The weight falls in steps.
        Deadline settled = Deadline.after(SPAN);
        wait.until("the weight to settle", settled::hasPassed);
        Evidence evidence = wait.forValue(
                "the event weight_changed, and a metric with HAProxy's weight",
                () -> weights().filter(Weights::hasFallen).flatMap(now -> evidenceOf(now, since)));
        tell.accept("Its weight in HAProxy fell after %s. After %s, the weights of %s and %s are %s instead of %s."
                .formatted(
                        Tour.seconds(began, fell),
                        Tour.seconds(began, System.nanoTime()),
                        victim.name(),
                        other.name(),
                        evidence.weights(),
                        before));
        return evidence;
    }

    private Optional<Evidence> evidenceOf(Weights weights, Instant since) {
        return witness.event(since, "weight_changed " + SITE + " " + victim.pattern())
                .flatMap(event -> witness.metric("outrider_backend_weight", weights.own(), SITE, victim.pattern())
                        .map(metric -> new Evidence(weights, event, metric)));
    }

    private Optional<Weights> weights() {
        return witness.weights(SITE, victim, other);
    }

    private static boolean hasFullShare(DemoNode node, RequestStats stats) {
        return stats.percentServedBy(node.name()) >= FULL_SHARE;
    }

    private void tellStats(String when, RequestStats stats) {
        tell.accept(when + stats.summary(victim.name()));
    }
}
