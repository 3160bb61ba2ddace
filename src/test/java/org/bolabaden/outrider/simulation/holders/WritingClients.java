package org.bolabaden.outrider.simulation.holders;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.events.CauseKind;

/**
 * One generated history of the shop's database, while a client on each node writes after every step. The rules know
 * only what the operator has done, and nothing of the product's records.
 */
final class WritingClients {
    static final String OTHER_APPLICATION = "a write reaches another application";
    static final String SECOND_COPY = "a write reaches a second copy";
    static final String SPLIT = "two copies take writes";
    private static final int EPISODES = 6;
    /** A lone node has no link, and no other node has its records. */
    private static final Set<Disturbance> NEED_A_PEER = Set.of(Disturbance.LINK_CUT, Disturbance.STATE_LOST);

    private final Random random;
    private final DatabaseFleet fleet;
    private final String word;
    private final List<String> story = new ArrayList<>();
    private final Set<Database> moved = new HashSet<>();
    private Database withData;
    private boolean stateWasLost;
    /** The containers that have run beside the database while their node's Outrider looked on. */
    private final Set<Database> refused = new HashSet<>();
    /**
     * The nodes that may serve their own old copy to their own clients, if they say so: they were replaced, or have
     * lost their state.
     */
    private final Set<DatabaseHost> misinformed = new HashSet<>();

    private enum Disturbance {
        CRASH_OR_START,
        DATABASE_CRASHES,
        SECOND_COPY,
        SECOND_PROJECT,
        ONE_OFF,
        OUTRIDER_STOPS,
        OUTRIDER_RESTARTS,
        STATE_LOST,
        POWER,
        NIGHT,
        LINK_CUT,
        CUT_OFF,
        WRONG_CLOCK,
        DRAIN,
        UNDRAIN,
        DECLARED_OFF
    }

    private enum Operation {
        NOTHING,
        UPDATERS,
        MOVE,
        RENAME,
        DOWN_FOR_A_DAY,
        RESTORE,
        RENAME_NODE
    }

    private WritingClients(long seed, HolderFault planted, String word) {
        random = new Random(new SplittableRandom(seed).nextLong());
        this.word = word;
        int several = 2 + random.nextInt(3);
        fleet = new DatabaseFleet(seed % 7 == 0 ? 1 : several, seed, planted, _ -> write());
        withData = up(any(fleet.hosts), "shop");
        story.add("seed %d: %d nodes, and %s is %s".formatted(seed, fleet.hosts.size(), withData, word));
    }

    /** Returns the first broken rule with the history that led to it; empty if all rules held. */
    static Optional<String> failure(long seed, HolderFault planted) {
        List<String> words = List.of("single", "one-at-a-time", "single", "one-at-a-time", "pool");
        return failure(seed, planted, words.get((int) (seed % words.size())));
    }

    static Optional<String> failure(long seed, HolderFault planted, String word) {
        WritingClients run = new WritingClients(seed, planted, word);
        try {
            run.all();
            return Optional.empty();
        } catch (AssertionError broken) {
            return Optional.of(broken.getMessage() + "\n  " + String.join("\n  ", run.story));
        }
    }

    private void all() {
        rest();
        for (int episode = 0; episode < EPISODES; episode++) {
            for (int left = 2 + random.nextInt(5); left > 0; left--) {
                happen(any(List.of(Disturbance.values())), any(fleet.hosts));
                fleet.rounds(random.nextInt(6));
            }
            requireOneTurn();
            operate(any(List.of(Operation.values())), any(fleet.hosts));
            rest();
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private List<Database> containers() {
        return fleet.hosts.stream().flatMap(host -> host.containers.stream()).toList();
    }

    private boolean isSingle() {
        return word.equals("single") || word.equals(Database.UNLABELLED);
    }

    private boolean isWhole() {
        return fleet.cuts.isEmpty() && fleet.hosts.stream().allMatch(host -> host.outrider.isPresent());
    }

    private void happen(Disturbance what, DatabaseHost host) {
        if (fleet.hosts.size() == 1 && NEED_A_PEER.contains(what)) {
            return;
        }
        story.add(what + " " + host.name);
        switch (what) {
            case CRASH_OR_START -> host.containers.forEach(one -> one.runs = random.nextBoolean());
            case DATABASE_CRASHES -> withData.runs = false;
            case SECOND_COPY -> secondCopy(host);
            case SECOND_PROJECT -> startOnce(host, "blog");
            case ONE_OFF -> up(host, withData.project).oneOff = true;
            case OUTRIDER_STOPS -> host.outrider = Optional.empty();
            case OUTRIDER_RESTARTS -> host.startOutrider();
            case STATE_LOST -> loseState(host);
            case POWER -> host.powerOff();
            case NIGHT -> night();
            case LINK_CUT ->
                fleet.cuts.add(Set.of(
                        host,
                        any(fleet.hosts.stream().filter(other -> other != host).toList())));
            case CUT_OFF -> fleet.cutOff(host);
            case WRONG_CLOCK -> host.clockError = Duration.ofHours(random.nextInt(-2_000, 2_000));
            case DRAIN -> fleet.drain(host, false);
            case UNDRAIN -> host.drainsBy.remove(host);
            case DECLARED_OFF -> declareOff(host);
        }
    }

    /** The node dies, and the operator says so on the others. It may boot again behind a cut link. */
    private void declareOff(DatabaseHost host) {
        host.powerOff();
        fleet.hosts.stream().filter(other -> other != host).forEach(other -> other.drain(host, false));
        fleet.settle();
        if (random.nextBoolean()) {
            story.add("it boots, cut off");
            fleet.cutOff(host);
            host.powerOn();
        }
    }

    private Database up(DatabaseHost host, String project) {
        Database container = fleet.up(host, project, word);
        container.hasSite = project.startsWith("shop") && doors().contains(Database.SITE);
        return container;
    }

    /** Returns the ports, and the site unless its copies are a pool, which has no holder. */
    private List<Integer> doors() {
        return word.equals("pool")
                ? Database.PORTS
                : Stream.concat(Database.PORTS.stream(), Stream.of(Database.SITE))
                        .toList();
    }

    /**
     * A node that is cut off cannot know of a standby that is started meanwhile, so one is started only in a whole
     * fleet.
     */
    private void secondCopy(DatabaseHost host) {
        if (isSingle()) {
            startOnce(host, withData.project);
        } else if (isWhole()) {
            startOnce(host, withData.project);
            fleet.settle();
        }
    }

    private void startOnce(DatabaseHost host, String project) {
        if (host.containers.stream().noneMatch(one -> one.project.equals(project) && !one.oneOff)) {
            up(host, project);
        }
    }

    private void loseState(DatabaseHost host) {
        if (!stateWasLost) {
            stateWasLost = true;
            misinformed.add(host);
            host.containers.forEach(refused::remove);
            host.loseState();
        }
    }

    /** All nodes are off for hours. They boot in any order, and the database starts last. */
    private void night() {
        fleet.hosts.forEach(DatabaseHost::powerOff);
        withData.runs = false;
        fleet.pass(Duration.ofHours(9));
        List<DatabaseHost> booting = new ArrayList<>(fleet.hosts);
        Collections.shuffle(booting, random);
        for (DatabaseHost host : booting) {
            host.powerOn();
            fleet.rounds(random.nextInt(8));
        }
        withData.runs = true;
    }

    private void operate(Operation what, DatabaseHost host) {
        story.add(what + " " + host.name + " among " + containers());
        switch (what) {
            case NOTHING -> fleet.pass(Duration.ofMinutes(11));
            case UPDATERS -> updateAll();
            case MOVE -> replace(host, withData.project);
            case RENAME -> replace(withData.host, withData.project + "x");
            case DOWN_FOR_A_DAY -> downForADay();
            case RESTORE -> restore(host);
            case RENAME_NODE -> renameNode(host);
        }
    }

    /** Starts the database's node, while the other nodes have the faults that they have. */
    private void prepareRemoval() {
        if (withData.host.outrider.isEmpty()) {
            withData.host.powerOn();
        }
        if (stateWasLost) {
            rest();
        }
        fleet.pass(Duration.ofSeconds(45));
        noteRefusals();
        // A container that no Outrider has seen yet cannot be told from one that is started after the removal.
        containers().stream()
                .filter(one -> one != withData && !one.oneOff && !refused.contains(one))
                .forEach(fleet::down);
    }

    private void noteRefusals() {
        containers().stream()
                .filter(one -> one != withData && one.runs && one.host.outrider.isPresent())
                .forEach(refused::add);
    }

    private void takeDown() {
        prepareRemoval();
        fleet.down(withData);
        fleet.settle();
    }

    /**
     * An updater on each host removes all containers and starts them again, perhaps with other labels, while Outriders
     * stop and start.
     */
    private void updateAll() {
        prepareRemoval();
        List<Database> all =
                new ArrayList<>(containers().stream().filter(one -> one.host.on).toList());
        String service = isSingle() ? any(List.of("db", "postgres")) : withData.service;
        inAnyOrder(all, fleet::down);
        inAnyOrder(all, one -> {
            one.service = service;
            one.host.containers.add(one);
        });
    }

    private void inAnyOrder(List<Database> all, Consumer<Database> step) {
        Collections.shuffle(all, random);
        for (Database one : all) {
            story.add("the updater is at " + one);
            step.accept(one);
            fleet.rounds(random.nextInt(5));
            happen(any(List.of(Disturbance.OUTRIDER_STOPS, Disturbance.OUTRIDER_RESTARTS)), any(fleet.hosts));
        }
    }

    /**
     * In a whole fleet a container that was never refused must take over by itself. Otherwise the operator may have to
     * do what the cause says.
     */
    private void replace(DatabaseHost host, String project) {
        removeCopies(one -> one.host == host || !one.project.equals(project));
        boolean byItself = isWhole()
                && fleet.removed.stream()
                        .noneMatch(one -> one.host == host && one.project.equals(project) && !moved.contains(one));
        moved.add(withData);
        takeDown();

        withData = up(host, project);
        fleet.rounds(random.nextInt(8));
        fleet.mend();
        if (!byItself && !host.write(5432).contains(withData)) {
            story.add("all others are removed");
            containers().stream().filter(one -> one != withData).forEach(fleet::down);
            fleet.settle();
        }
        if (!byItself) {
            doors().forEach(door -> host.forget(door == Database.SITE ? "shop.example.org" : door.toString()));
        }
    }

    private void removeCopies(Predicate<Database> which) {
        containers().stream()
                .filter(one -> one != withData && one.project.startsWith("shop"))
                .filter(which)
                .forEach(fleet::down);
    }

    private void downForADay() {
        takeDown();
        fleet.mend();
        Database dump = fleet.reuseAddressOf(withData);
        fleet.pass(Duration.ofDays(1));
        fleet.hosts.forEach(DatabaseHost::startOutrider);
        fleet.settle();
        fleet.down(dump);
        withData.host.containers.add(withData);
    }

    /** The database's node dies, a backup is restored on another one, and the node returns with its old copy. */
    private void restore(DatabaseHost host) {
        DatabaseHost dead = withData.host;
        if (host == dead) {
            return;
        }
        removeCopies(_ -> true);
        rest();
        dead.powerOff();
        List<DatabaseHost> bystanders = fleet.hosts.stream()
                .filter(other -> other != dead && other != host && isSingle() && random.nextBoolean())
                .toList();
        bystanders.forEach(DatabaseHost::powerOff);
        withData = up(host, withData.project);
        fleet.settle();
        host.forget("5432");
        fleet.settle();
        assertThat(host.write(5432)).as("the restored database serves").containsExactly(withData);
        dead.bootWithoutOutrider();
        bystanders.forEach(DatabaseHost::bootWithoutOutrider);
        write();
        bystanders.forEach(DatabaseHost::startOutrider);
        fleet.settle();
        fleet.cutOff(dead);
        dead.startOutrider();
        fleet.settle();
        boolean staysAlone = isSingle() && random.nextBoolean();
        if (staysAlone) {
            story.add("it stays cut off");
            misinformed.add(dead);
            fleet.pass(Duration.ofSeconds(45));
        }
        fleet.mend();
        assertThat(fleet.hosts)
                .as("two copies are reported: " + staysAlone)
                .allMatch(one -> one.reports(CauseKind.TWO_COPIES) == staysAlone);
    }

    private void renameNode(DatabaseHost host) {
        rest();
        host.name = new NodeName(host.name + "x");
        host.readFiles();
        host.startOutrider();
        for (DatabaseHost other : fleet.hosts) {
            fleet.rounds(random.nextInt(4));
            other.readFiles();
        }
    }

    private void rest() {
        story.add("all is mended");
        withData.runs = true;
        fleet.mend();
        stateWasLost = false;
        misinformed.clear();
        noteRefusals();
        for (DatabaseHost host : fleet.hosts) {
            for (int port : doors()) {
                Set<Database> takers = host.write(port);
                if (word.equals("pool") ? takers.isEmpty() : !takers.equals(Set.of(withData))) {
                    throw new AssertionError("%s: %s writes at %d to %s, not to %s"
                            .formatted(
                                    takers.size() > 1 ? SPLIT : "the database lacks its clients",
                                    host.name,
                                    port,
                                    takers,
                                    withData));
                }
            }
        }
    }

    private void write() {
        for (DatabaseHost host : fleet.hosts) {
            doors().stream().flatMap(port -> host.write(port).stream()).forEach(taker -> {
                if (taker != withData
                        && taker.host == host
                        && misinformed.contains(host)
                        && (host.outrider.isEmpty() || host.reports(CauseKind.OWN_RECORD))) {
                    return;
                }
                if (!taker.project.startsWith("shop") || taker.oneOff) {
                    throw new AssertionError(OTHER_APPLICATION + ": " + host.name + " to " + taker);
                }
                if (isSingle() && taker != withData) {
                    throw new AssertionError(SECOND_COPY + ": " + host.name + " to " + taker);
                }
            });
        }
    }

    /** A HAProxy without its Outrider stays as it was. */
    private void requireOneTurn() {
        fleet.settle();
        if (word.equals("pool")) {
            return;
        }
        Set<Database> takers = fleet.hosts.stream()
                .filter(host -> host.outrider.isPresent())
                .flatMap(host -> doors().stream().flatMap(port -> host.write(port).stream()))
                .collect(Collectors.toSet());
        if (takers.size() > 1) {
            throw new AssertionError(SPLIT + ": " + takers);
        }
    }
}
