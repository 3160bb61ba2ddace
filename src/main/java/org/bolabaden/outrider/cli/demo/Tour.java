package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.cli.demo.TourConditionWaiter.MissedException;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Breaks things while clients use every node, and tells what happens. A step passes only when the clients and the
 * witness both show its result. The last node is the witness: it has no copy of the site, so its proxy chooses between
 * those of the other two.
 */
final class Tour {
    private static final String SITE = DemoService.SITE.name();

    private final RunningDemo demo;
    private final DemoOutput out;
    private final TourConditionWaiter wait;
    private final DemoNode victim;
    private final NodeStatusReader witness;
    private int steps;
    private int passed;

    private interface Action {
        void run() throws MissedException, IOException;
    }

    Tour(RunningDemo demo, DemoOutput out, Deadline deadline) {
        this.demo = demo;
        this.out = out;
        wait = new TourConditionWaiter(deadline);
        victim = demo.nodes().getFirst();
        witness = new NodeStatusReader(demo.nodes().getLast());
    }

    /**
     * Runs the steps that these programs allow. Returns false at the first one that fails. What it has killed stays
     * dead.
     */
    boolean run(InstalledPrograms programs) throws IOException {
        out.print("Clients ask every node, and never retry. Weights, events and metrics are read from "
                + witness.node().name() + ".");
        out.print("Its metrics are at http://" + witness.node().api() + "/metrics");
        try {
            step("Every node serves every site.", Optional.empty(), this::serveAllNames);
            step("A backend slows down, and its weight falls.", programs.whyNoWeights(), this::slowBackendDown);
            step("A backend is killed, and its traffic fails over.", Optional.empty(), this::killBackend);
            step("The Redis primary is killed, and the writes follow.", programs.whyNoRedis(), this::killPrimary);
        } catch (MissedException missed) {
            tell(String.valueOf(missed.getMessage()));
            out.print(demo.respondingNodes().text());
            return false;
        } finally {
            Files.deleteIfExists(victim.slowFile(demo.fleet().siteJob()));
        }
        String leftOut = passed == steps ? "" : ", " + (steps - passed) + " left out";
        out.print("\n" + passed + " steps passed in " + seconds(demo.began(), System.nanoTime()) + leftOut + ".");
        return true;
    }

    private void step(String title, Optional<String> obstacle, Action action) throws MissedException, IOException {
        steps++;
        out.print("\n" + steps + ". " + title);
        if (obstacle.isPresent()) {
            tell("Left out: " + obstacle.get() + ".");
        } else {
            action.run();
            passed++;
        }
    }

    private void serveAllNames() throws MissedException {
        tell("The nodes are starting ...");
        String metric = metric("outrider_service_healthy_backends", 2, SITE);
        RespondingNodeTable table = wait.forValue(
                "every node to answer",
                () -> Optional.of(demo.respondingNodes()).filter(RespondingNodeTable::allServed));
        String took = seconds(demo.began(), System.nanoTime());
        out.print(table.text());
        List<String> names = demo.names();
        AtomicInteger next = new AtomicInteger();
        try (FailureCountingClients clients = new FailureCountingClients(
                demo.nodes(), node -> demo.ask(node, names.get(next.getAndIncrement() % names.size())))) {
            wait.forValue("requests to succeed consistently", clients::steadySince);
            tell("All nodes answer " + took + " after the start. Since then " + clients.failures("requests"));
        }
        show(event(Instant.EPOCH, demo.fleet().firstEvent()), metric);
    }

    private void slowBackendDown() throws MissedException, IOException {
        new SlowBackendStep(demo, witness, wait, this::tell).run();
    }

    private void killBackend() throws MissedException {
        try (FailureCountingClients clients = clientsOf(SITE)) {
            Instant since = Instant.now();
            tell(SITE + " on " + victim.name() + " gets SIGKILL ...");
            long began = kill(victim, demo.fleet().siteJob(), clients);
            String metric = metric("outrider_service_healthy_backends", 1, SITE);
            long moved = wait.forValue("the traffic to fail over", clients::steadySince);
            tell("%s serves all clients after %s. %s"
                    .formatted(clients.servers(), seconds(began, moved), clients.failures("requests")));
            String event = "backend_(down|absent) " + SITE + " " + victim.pattern();
            show(wait.forValue("the backend to be down or absent", () -> witness.event(since, event)), metric);
        }
    }

    private void killPrimary() throws MissedException {
        DemoRedisClient redis = demo.redis().orElseThrow();
        wait.until("the Sentinels to know each other and both replicas", redis::canFailOver);
        DemoNode old = wait.forValue("a primary", redis::primary);
        Instant since = Instant.now();
        try (FailureCountingClients clients = clientsOf(DemoRedis.NAME)) {
            tell("Redis on %s gets SIGKILL. The Sentinels wait %d s before they vote ..."
                    .formatted(old.name(), DemoRedis.DOWN_AFTER.toSeconds()));
            long began = kill(old, DemoRedis.NAME, clients);
            long moved = wait.forValue("the writes to reach the new primary", clients::steadySince);
            tell("%s takes all writes after %s. Until then %s Acknowledged writes lost: %d."
                    .formatted(
                            clients.servers(), seconds(began, moved), clients.failures("writes"), redis.lostWrites()));
        }
        String next = wait.forValue("the new primary", redis::primary).pattern();
        show(
                event(since, "primary_switched " + DemoRedis.NAME + " " + next),
                metric("outrider_sentinel_primary", 1, next));
    }

    /** Kills the process under running clients, and returns the {@link System#nanoTime} of that. */
    private long kill(DemoNode node, String job, FailureCountingClients clients) throws MissedException {
        wait.until("successful requests before killing the process", clients::areServed);
        long began = System.nanoTime();
        demo.processes().kill(node.job(job));
        clients.startOver(node);
        return began;
    }

    private FailureCountingClients clientsOf(String name) {
        return new FailureCountingClients(demo.nodes(), node -> demo.ask(node, name));
    }

    private String event(Instant since, String pattern) throws MissedException {
        return wait.forValue("the event " + pattern, () -> witness.event(since, pattern));
    }

    private String metric(String name, int value, String... labels) throws MissedException {
        return wait.forValue(name + " to be " + value, () -> witness.metric(name, value, labels));
    }

    private void show(String event, String metric) {
        tell("event:  " + event);
        tell("metric: " + metric);
    }

    private void tell(String line) {
        out.print("    " + line);
    }

    static String seconds(long fromNanos, long toNanos) {
        return String.format(Locale.ROOT, "%.1f s", (toNanos - fromNanos) / 1e9);
    }
}
