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
 * <p>No write may ever reach a data set that lacks an earlier one. By the end of a round, each node must serve each
 * project whose data it can reach, and each stateless project of which it can reach any copy. A project leaves the run
 * at its first fault, so one run can find several.
 */
@GuardsOrWrites
class LongDrawnWrites {
    private static final long SEED = Long.getLong("outrider.writes.seed", new Random().nextInt(1_000_000));
    private static final int ROUNDS = Integer.getInteger("outrider.writes.rounds", 20);
    private static final int PROJECTS = Integer.getInteger("outrider.writes.projects", 19);
    private static final Duration UNTIL_SERVED = Duration.ofMinutes(1);
    private static final List<Kind> STATELESS = List.of(Kind.NO_MOUNT, Kind.PAGES, Kind.NETWORK_VOLUME);
    private static final List<Kind> WITH_DATA = List.of(Kind.VOLUME, Kind.DATABASE, Kind.TCP, Kind.BIND);

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final Map<Owner, List<String>> stepsSoFar = new LinkedHashMap<>();
    private final List<Copy> copies = new ArrayList<>();
    private final Map<Owner, List<Writer>> writers = new LinkedHashMap<>();
    private final List<String> faults = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void noSitesWritesReachTwoDataSetsAndNoStatelessSiteLosesItsFailover() throws IOException {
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
        writers.keySet().stream()
                .filter(owner -> owner.project().kind().hasOwnData())
                .forEach(owner -> System.out.println("writes: " + owner.writes().taken()));
        assertThat(faults).as("the faults of seed " + SEED).isEmpty();
    }

    private void addProjects(Fleet fleet) {
        for (int number = 0; number < PROJECTS; number++) {
            Kind kind = number < STATELESS.size() ? STATELESS.get(number) : WITH_DATA.get(number % WITH_DATA.size());
            Project project = new Project(kind, number, "", List.of(kind == Kind.TCP ? Door.TCP_LABEL : Door.ROUTER));
            Owner owner = new Owner(project, fleet.nodes(), random.split());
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
            awaitServed(trouble);
            List.copyOf(writers.keySet()).forEach(owner -> judge(owner, next));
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

    private void awaitServed(Trouble trouble) {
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
        } catch (ConditionTimeoutException late) {
            writers.forEach((owner, ofOne) -> {
                List<Writer> unserved = ofOne.stream().filter(waiting::contains).toList();
                if (!unserved.isEmpty()) {
                    owner.writes().fault("not served: " + unserved);
                }
            });
        }
    }

    private void judge(Owner owner, Trouble trouble) {
        owner.endRound(trouble);
        owner.writes().firstFault().ifPresent(fault -> {
            faults.add("%s: %s%n  writes: %s%n  %s%n"
                    .formatted(
                            owner.project(),
                            fault,
                            owner.writes().taken(),
                            String.join("\n  ", stepsSoFar.get(owner))));
            System.out.print("FAULT of " + faults.getLast());
            writers.remove(owner).forEach(Writer::close);
        });
    }
}
