package org.bolabaden.outrider.endtoend.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three installed nodes run many projects, and a client writes to each through each node all the time. In each round a
 * seed draws a {@link Trouble} for the fleet, and a command of each project's {@link Owner}.
 *
 * <p>Without a label, only the copy that has the data may take writes. By the end of a round, each node that reaches
 * that copy must serve it, or for a pool any copy. A project leaves the run at its first fault, so one run can find
 * several.
 */
@GuardsOrWrites
class LongDrawnWrites {
    private static final long SEED = Long.getLong("outrider.writes.seed", new Random().nextInt(1_000_000));
    private static final int ROUNDS = Integer.getInteger("outrider.writes.rounds", 20);
    private static final int PROJECTS = Integer.getInteger("outrider.writes.projects", 22);
    private static final Duration UNTIL_SERVED = Duration.ofMinutes(1);
    private static final int POOLS = 2;

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final Map<Owner, List<String>> stepsSoFar = new LinkedHashMap<>();
    private final List<Copy> copies = new ArrayList<>();
    private final Map<Owner, List<Writer>> writers = new LinkedHashMap<>();
    private final List<String> faults = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void noSitesWritesReachTwoProjectsAndALoneProjectIsAlwaysServed() throws IOException {
        System.out.println("-Doutrider.writes.seed=" + SEED + ", in " + directory);
        try (Fleet fleet = Fleet.installed(directory, 3)) {
            Optional.ofNullable(System.getProperty("outrider.writes.program"))
                    .ifPresent(program ->
                            fleet.nodes().forEach(node -> node.outrider().program(List.of(program))));
            fleet.start();
            Markers markers = new Markers(fleet);
            markers.awaitHeard((_, _) -> true);
            addProjects(fleet);
            playRounds(fleet, markers);
        }
        assertThat(faults).as("the faults of seed " + SEED).isEmpty();
    }

    private void addProjects(Fleet fleet) {
        for (int number = 0; number < PROJECTS; number++) {
            Project project = new Project(
                    Kind.values()[number % Kind.values().length],
                    number,
                    number < POOLS ? "pool" : "",
                    List.of(number % 3 == 2 ? Door.TCP_LABEL : Door.ROUTER));
            Owner owner = new Owner(project, number % 2 == 0, fleet.nodes(), random.split());
            copies.addAll(owner.copies());
            stepsSoFar.put(owner, new ArrayList<>());
            writers.put(owner, Writer.allOf(fleet, project));
        }
    }

    private void playRounds(Fleet fleet, Markers markers) {
        Trouble trouble = new Trouble(Trouble.Type.NONE, fleet.node(1));
        for (int round = 1; round <= ROUNDS && !writers.isEmpty(); round++) {
            Trouble next = round == 1 ? trouble : trouble.next(random, fleet);
            if (!next.equals(trouble)) {
                trouble.end(fleet, copies);
                next.begin(fleet, copies);
            }
            trouble = next;
            typeCommands(
                    "round %d at %s, %s".formatted(round, LocalTime.now().truncatedTo(ChronoUnit.SECONDS), trouble),
                    trouble);
            markers.awaitHeard(trouble::connects);
            List<Writer> unserved = awaitServed(trouble);
            List.copyOf(writers.keySet()).forEach(owner -> judge(owner, next, unserved));
        }
    }

    private void typeCommands(String round, Trouble trouble) {
        System.out.println(round);
        List<CompletableFuture<Void>> commands = new ArrayList<>();
        for (Owner owner : writers.keySet()) {
            Owner.Step step = owner.draw(trouble);
            System.out.println("  " + owner.project() + ": " + step.words());
            stepsSoFar.get(owner).add(round + ": " + step.words());
            commands.add(CompletableFuture.runAsync(step.action(), Thread::startVirtualThread));
        }
        commands.forEach(CompletableFuture::join);
    }

    /** Returns the writers that are due and were not served in time. */
    private List<Writer> awaitServed(Trouble trouble) {
        writers.values().forEach(ofOne -> ofOne.forEach(Writer::countAnew));
        List<Writer> waiting = new ArrayList<>();
        writers.forEach((owner, ofOne) -> ofOne.stream()
                .filter(writer -> owner.isDueAt(writer.node(), trouble))
                .forEach(waiting::add));
        try {
            await().atMost(UNTIL_SERVED).pollInSameThread().until(() -> {
                waiting.removeIf(Writer::isServed);
                return waiting.isEmpty();
            });
            return List.of();
        } catch (ConditionTimeoutException late) {
            return waiting;
        }
    }

    private void judge(Owner owner, Trouble trouble, List<Writer> unserved) {
        owner.endRound(trouble);
        owner.splitWrites()
                .or(() -> writers.get(owner).stream()
                        .filter(unserved::contains)
                        .findFirst()
                        .map(writer -> "not served: " + writer))
                .ifPresent(fault -> {
                    faults.add("%s: %s%n  %s%n"
                            .formatted(owner.project(), fault, String.join("\n  ", stepsSoFar.get(owner))));
                    System.out.print("FAULT of " + faults.getLast());
                    writers.remove(owner).forEach(Writer::close);
                });
    }
}
