package org.bolabaden.outrider.simulation.holders;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.events.Cause;

/**
 * One generated history of a database that never has a rival, on one to three nodes. It must have clients 45 s after
 * each change.
 */
final class OnlyCopy {

    static final String UNSERVED = "the only copy has no clients";

    private static final int EPISODES = 6;
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final List<String> WORDS = List.of("single", "single", "single", "one-at-a-time", "pool");

    private final Random random;
    private final DatabaseFleet fleet;
    private final List<String> story = new ArrayList<>();
    private final List<String> words;
    private Database only;

    private enum Disturbance {
        POWER_OFF,
        REBOOT,
        CUT_OFF,
        OUTRIDER_STOPS,
        STATE_LOST,
        WRONG_CLOCK,
        ALL_IS_MENDED
    }

    private enum Change {
        RESTART,
        UPDATE,
        ROLLOUT,
        RENAMED_FOLDER,
        OTHER_LABELS,
        RENAMED_NODE,
        MOVE
    }

    private OnlyCopy(long seed, HolderFault planted, List<String> words) {
        this.words = words;
        random = new Random(new SplittableRandom(seed).nextLong());
        fleet = new DatabaseFleet(1 + (int) (seed % 3), seed, planted, _ -> {});
        story.add("seed %d: %d nodes".formatted(seed, fleet.hosts.size()));
    }

    /** Returns the outage with the history that led to it; empty if there was none. */
    static Optional<String> failure(long seed, HolderFault planted) {
        return failure(seed, planted, WORDS);
    }

    static Optional<String> failure(long seed, HolderFault planted, List<String> words) {
        OnlyCopy run = new OnlyCopy(seed, planted, words);
        try {
            run.all();
            return Optional.empty();
        } catch (AssertionError broken) {
            return Optional.of(broken.getMessage() + "\n  " + String.join("\n  ", run.story));
        }
    }

    private void all() {
        disturb();
        up(any(fleet.hosts), "shop", any(words));
        requireClients();
        for (int episode = 0; episode < EPISODES; episode++) {
            disturb();
            change(any(List.of(Change.values())));
            requireClients();
        }
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void disturb() {
        for (int left = random.nextInt(4); left > 0; left--) {
            DatabaseHost host = any(fleet.hosts);
            Disturbance what = any(List.of(Disturbance.values()));
            story.add(what + " " + host.name);
            switch (what) {
                case POWER_OFF -> host.powerOff();
                case REBOOT -> {
                    host.powerOff();
                    host.powerOn();
                }
                case CUT_OFF -> fleet.cutOff(host);
                case OUTRIDER_STOPS -> host.outrider = Optional.empty();
                case STATE_LOST -> host.loseState();
                case WRONG_CLOCK -> host.clockError = Duration.ofHours(random.nextInt(-2_000, 2_000));
                case ALL_IS_MENDED -> fleet.mend();
            }
            fleet.rounds(random.nextInt(4));
        }
    }

    private void change(Change what) {
        story.add(what.toString());
        switch (what) {
            case RESTART -> {
                only.runs = false;
                betweenSteps();
                only.runs = true;
            }
            case UPDATE -> recreate(only.project, only.copies);
            case ROLLOUT -> rollOut();
            case RENAMED_FOLDER -> recreate(only.project + "x", only.copies);
            case OTHER_LABELS -> {
                recreate(only.project, any(words));
                only.service = any(List.of("db", "postgres"));
            }
            case RENAMED_NODE -> renameNode();
            case MOVE -> move();
        }
    }

    private void recreate(String project, String word) {
        fleet.down(only);
        betweenSteps();
        up(only.host, project, word);
    }

    /** A second replica starts beside the first, which is then removed. */
    private void rollOut() {
        Database old = only;
        up(old.host, old.project, old.copies);
        only.service = old.service;
        only.replica = old.replica + 1;
        betweenSteps();
        fleet.down(old);
    }

    /** The other nodes hear of the removal, or the old copy would be a rival. */
    private void move() {
        fleet.mend();
        DatabaseHost target = any(fleet.hosts);
        Optional<Database> created = Optional.of(target)
                .filter(host -> host != only.host && random.nextBoolean())
                .map(host -> fleet.create(host, only.project, only.copies));
        fleet.settle();
        fleet.down(only);
        fleet.settle();

        betweenSteps();
        if (created.isEmpty()) {
            up(target, only.project, only.copies);
        } else {
            only = created.get();
            only.start();
            story.add(only + " was created first");
        }
    }

    /** The operator edits services.yaml and watcher.yaml, in either order. */
    private void renameNode() {
        fleet.mend();
        DatabaseHost host = only.host;
        NodeName former = host.name;
        NodeName next = new NodeName(former + "x");
        boolean listFirst = random.nextBoolean();
        host.name = listFirst ? next : former;
        fleet.hosts.forEach(DatabaseHost::readFiles);
        host.readFiles(listFirst ? former : next);
        host.startOutrider();
        requireClients();
        host.name = next;
        fleet.hosts.forEach(DatabaseHost::readFiles);
        host.startOutrider();
    }

    private void betweenSteps() {
        fleet.rounds(random.nextInt(5));
        if (random.nextBoolean()) {
            DatabaseHost host = any(fleet.hosts);
            story.add("Outrider stops on " + host.name);
            host.outrider = Optional.empty();
        }
    }

    private void up(DatabaseHost host, String project, String word) {
        only = fleet.up(host, project, word);
        only.hasSite = true;
        story.add(only + " is " + word);
    }

    private void requireClients() {
        if (only.host.outrider.isEmpty()) {
            only.host.powerOn();
        }
        fleet.pass(TIMEOUT);
        for (DatabaseHost host : fleet.hosts) {
            for (int port : List.of(5432, 9187, Database.SITE)) {
                if (host.outrider.isPresent()
                        && fleet.reaches(host, only.host)
                        && !host.write(port).contains(only)) {
                    throw new AssertionError("%s at %s:%d: %s"
                            .formatted(
                                    UNSERVED,
                                    host.name,
                                    port,
                                    host.causes().stream().map(Cause::why).toList()));
                }
            }
        }
    }
}
