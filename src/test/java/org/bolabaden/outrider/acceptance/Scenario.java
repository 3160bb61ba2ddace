package org.bolabaden.outrider.acceptance;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/**
 * One failure under load: a fault happens, the nodes react, the fault is repaired, and the cluster recovers. Requests
 * are counted from the fault until the recovery. Nothing runs until {@link #repaired} supplies the repair, so the
 * repair runs even if a step fails.
 */
public final class Scenario {
    // Longer than any client waits.
    private static final long BEFORE_MILLIS = 12_000;

    private final Cluster stage;
    private final String title;
    private Step fault = () -> {};
    private Callable<Boolean> settled = () -> true;
    private Step meanwhile = () -> Thread.sleep(2_000);

    public Scenario(Cluster stage, String title) {
        this.stage = stage;
        this.title = title;
    }

    /** A step of the scenario, which may throw. */
    public interface Step {
        void run() throws Exception;
    }

    public Scenario happens(Step what) {
        fault = what;
        return this;
    }

    /** Sets the condition that shows that the nodes have reacted to the fault. */
    public Scenario settlesWhen(Callable<Boolean> condition) {
        settled = condition;
        return this;
    }

    /** Sets how long the fault lasts after the nodes have reacted. */
    public Scenario lasts(Duration time) {
        return meanwhile(() -> Thread.sleep(time.toMillis()));
    }

    /** Sets the step that runs between the nodes' reaction and the repair. */
    public Scenario meanwhile(Step what) {
        meanwhile = what;
        return this;
    }

    /** Runs the scenario and the repair, waits for recovery, and adds the outcome to the report. */
    public Outcome repaired(Step repair) throws Exception {
        stage.awaitWell();
        // Traefik applies the latest file within its providersThrottleDuration.
        Thread.sleep(2_000);
        long happened = System.currentTimeMillis();
        long done;
        long repaired;
        Duration convergence;
        try {
            fault.run();
            done = System.currentTimeMillis();
            awaitSettled();
            convergence = Duration.ofMillis(System.currentTimeMillis() - happened);
            meanwhile.run();
        } finally {
            repaired = System.currentTimeMillis();
            repair.run();
        }
        stage.awaitWell();
        List<Request> requests = stage.traffic().since(happened - BEFORE_MILLIS).stream()
                .filter(request -> request.ended() >= happened)
                .toList();
        Outcome outcome =
                new Outcome(title, happened, done, repaired, convergence, requests, stage.lostWrites(requests));
        stage.report().add(outcome);
        return outcome;
    }

    private void awaitSettled() {
        try {
            await().atMost(TestCluster.TIMEOUT)
                    .pollInterval(Duration.ofMillis(25))
                    .ignoreExceptions()
                    .until(settled);
        } catch (ConditionTimeoutException never) {
            throw new AssertionError(title + ": not settled after " + TestCluster.TIMEOUT, never);
        }
    }
}
