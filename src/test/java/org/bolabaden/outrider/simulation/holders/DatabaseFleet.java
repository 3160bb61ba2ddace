package org.bolabaden.outrider.simulation.holders;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.bolabaden.outrider.features.fleet.routing.SimulatedDecisions;
import org.bolabaden.outrider.support.names.Endpoint;

/** Nodes with databases, the links between them, and the time. A seed chooses the order of all their steps. */
final class DatabaseFleet {
    private static final int MAX_ROUNDS = 100;
    private static final int MAX_PAUSE = 30;

    final List<DatabaseHost> hosts;
    final HolderFault planted;
    final List<Database> removed = new ArrayList<>();
    final Set<Set<DatabaseHost>> cuts = new HashSet<>();
    Instant now = Instant.parse("2030-01-01T00:00:00Z");

    private final Random random;
    private final Consumer<DatabaseFleet> afterEachStep;
    private int published = 15_000;

    DatabaseFleet(int nodes, long seed, HolderFault planted, Consumer<DatabaseFleet> afterEachStep) {
        this.planted = planted;
        this.random = new Random(seed);
        this.afterEachStep = afterEachStep;
        this.hosts = IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> new DatabaseHost(this, number))
                .toList();
        hosts.forEach(DatabaseHost::readFiles);
        hosts.forEach(DatabaseHost::startOutrider);
    }

    Database up(DatabaseHost host, String project, String copies) {
        published += 2;
        Database container = new Database(host, project, copies, published);
        host.containers.add(container);
        return container;
    }

    Database create(DatabaseHost host, String project, String copies) {
        Database container = up(host, project, copies);
        container.runs = false;
        container.onlyCreated = true;
        container.hasSite = true;
        return container;
    }

    void down(Database container) {
        container.host.containers.remove(container);
        removed.add(container);
    }

    /** Starts a container without labels at the address that a removed one has had. */
    Database reuseAddressOf(Database removed) {
        Database other = new Database(removed.host, "dump", "", removed.published);
        other.ports = "";
        other.host.containers.add(other);
        return other;
    }

    void cutOff(DatabaseHost host) {
        hosts.stream().filter(other -> other != host).forEach(other -> cuts.add(Set.of(host, other)));
    }

    void drain(DatabaseHost host, boolean forced) {
        host.drain(host, forced);
    }

    boolean reaches(DatabaseHost from, DatabaseHost to) {
        return from.on && to.on && (from == to || !cuts.contains(Set.of(from, to)));
    }

    Optional<Database> answering(DatabaseHost from, Endpoint server) {
        return hosts.stream()
                .filter(to -> to.address.equals(server.host()) && reaches(from, to))
                .flatMap(to -> to.containers.stream())
                .filter(one -> one.answersAt(server.port()))
                .findFirst();
    }

    void mend() {
        cuts.clear();
        hosts.forEach(host -> host.drainsBy.clear());
        hosts.stream().filter(host -> host.outrider.isEmpty()).forEach(DatabaseHost::powerOn);
        settle();
    }

    void pass(Duration time) {
        settle();
        now = now.plus(time);
        settle();
    }

    /** Lets the nodes come to rest, which includes the pause between two turns. */
    void settle() {
        assertThat(rounds(MAX_ROUNDS)).as("the nodes come to rest").isTrue();
        for (int second = 0; second < MAX_PAUSE && isSwitching(); second++) {
            now = now.plusSeconds(1);
            assertThat(rounds(MAX_ROUNDS)).as("the nodes come to rest").isTrue();
        }
        assertThat(isSwitching()).as("a turn is still passing on").isFalse();
    }

    private boolean isSwitching() {
        return hosts.stream()
                .anyMatch(host -> host.outrider.isPresent() && SimulatedDecisions.isSwitching(host.decided()));
    }

    /** Runs each step of each node at most that often, and returns true if the nodes have come to rest. */
    boolean rounds(int most) {
        hosts.forEach(host -> host.outrider.ifPresent(outrider -> outrider.wakes(true)));
        for (int round = 0; round < most; round++) {
            if (!round()) {
                return true;
            }
        }
        return false;
    }

    private boolean round() {
        List<BooleanSupplier> steps = new ArrayList<>();
        hosts.forEach(host -> host.outrider.ifPresent(outrider -> steps.addAll(outrider.steps())));
        Collections.shuffle(steps, random);
        boolean changed = false;
        for (BooleanSupplier step : steps) {
            if (step.getAsBoolean()) {
                changed = true;
                now = now.plusMillis(5);
                afterEachStep.accept(this);
            }
        }
        return changed;
    }
}
