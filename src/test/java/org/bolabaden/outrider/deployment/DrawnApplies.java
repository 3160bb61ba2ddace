package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.deployment.AppliedFleet.NODES;
import static org.bolabaden.outrider.deployment.AppliedFleet.STATIC;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.AppliedFleet.Cut;

/** Draws rounds of edits and runs of {@code outrider apply} from a seed, and checks all nodes after each. */
final class DrawnApplies {
    // A node takes about this many steps for a change that restarts its Traefik, and for one that does not.
    private static final int STEPS_WITH_RESTART = 36;
    private static final int STEPS = 16;

    private final AppliedFleet fleet;
    private final Random random;
    private final DrawnEdits edits;
    private final String name;
    private String said = "";

    DrawnApplies(AppliedFleet fleet, long seed) {
        this.fleet = fleet;
        this.random = new Random(seed);
        this.edits = new DrawnEdits(fleet, random);
        this.name = "seed " + seed;
    }

    /** Draws a round of any kind. */
    void anyRound() throws IOException {
        switch (random.nextInt(6)) {
            case 0 -> badEdit();
            case 1, 2 -> interruptedRun();
            default -> wholeRun();
        }
    }

    /** Some nodes edit files, and one of them applies, often while ssh does not reach a node. */
    void wholeRun() throws IOException {
        editFiles();
        int sender = anyNode();
        List<Integer> missed = missedBy(sender);
        tell("node" + sender + " applies without " + missed);
        ended(sender, missed, fleet.apply(sender, missed));
        check();
    }

    /** A run is cut off, and one further run is typed on any node. */
    void interruptedRun() throws IOException {
        editFiles();
        int sender = anyNode();
        boolean restarts = random.nextBoolean();
        if (restarts) {
            tell("node" + sender + " " + edits.editStatic(sender));
        }
        List<Integer> missed = missedBy(sender);
        List<Integer> reached = others(sender, missed);
        int victim = random.nextInt(3) == 0 ? sender : reached.get(random.nextInt(reached.size()));
        Optional<Debian.Ended> ended = cut(sender, missed, victim, restarts ? STEPS_WITH_RESTART : STEPS);
        if (ended.isPresent()) {
            ended(sender, missed, ended.get());
        } else {
            edits.mayHaveSent(sender, reached);
            apply(anyNode());
        }
        check();
    }

    /** An edit takes the site down on its own node, or only on the others. Its run is cut off, and typed again. */
    void badEdit() throws IOException {
        int sender = anyNode();
        boolean onlyOthers = random.nextBoolean();
        if (!NODES.stream().allMatch(fleet::runsItsSettings)) {
            // A rollback would take a good edit that waits in the same file along.
            NODES.stream().filter(node -> !fleet.runsItsSettings(node)).forEach(this::apply);
        }
        tell("node" + sender + " makes an edit that is bad " + (onlyOthers ? "on the other nodes" : "there"));
        if (onlyOthers) {
            fleet.tolerateHiddenRouters(sender);
        }
        fleet.hideRouters(sender);
        int victim = onlyOthers ? others(sender, List.of()).getFirst() : sender;
        said = cut(sender, List.of(), victim, STEPS_WITH_RESTART)
                .orElseGet(() -> fleet.apply(sender))
                .said();
        if (onlyOthers) {
            fleet.showRouters(sender);
        } else {
            edits.mayHaveSent(sender, others(sender, List.of()));
        }
        check();
    }

    /** After a run from each node, all have every edit, and have loaded it. */
    void converge() {
        NODES.forEach(this::apply);
        check();
        assertThat(NODES).as(name).allMatch(fleet::runsItsSettings);
    }

    private void editFiles() throws IOException {
        for (int left = 2 + random.nextInt(3); left > 0; left--) {
            int node = anyNode();
            tell("node" + node + " " + edits.editFile(node));
        }
    }

    private Optional<Debian.Ended> cut(int sender, List<Integer> missed, int victim, int maxSteps) {
        Cut how = List.of(Cut.INT, Cut.HUP, Cut.POWER, Cut.POWER, Cut.POWER).get(random.nextInt(5));
        int steps = 1 + random.nextInt(maxSteps);
        Optional<Debian.Ended> ended = fleet.applyUntil(sender, missed, how, victim, String.valueOf(steps));
        tell("node%d applies without %s: %s at step %d of node%d%s"
                .formatted(sender, missed, how, steps, victim, ended.isPresent() ? ", which never comes" : ""));
        fleet.awaitQuiet();
        return ended;
    }

    private void apply(int sender) {
        tell("node" + sender + " applies");
        ended(sender, List.of(), fleet.apply(sender));
    }

    private void ended(int sender, List<Integer> missed, Debian.Ended ended) {
        said = ended.said();
        assertThat(said).as(name).doesNotContain("nothing was changed", "did not take", "got worse");
        assertThat(ended.exit()).as("%s%n%s", name, said).isEqualTo(missed.isEmpty() ? 0 : 1);
        edits.sent(sender, others(sender, missed));
    }

    private void check() {
        for (int node : NODES) {
            boolean inFile = fleet.read(node, STATIC).orElseThrow().contains("elsewhere");
            if (inFile || !fleet.serves(node)) {
                throw new AssertionError("%s: node%d keeps a bad edit in its %s%n%s%s"
                        .formatted(name, node, inFile ? "file" : "Traefik", said, fleet.describeTraefik(node)));
            }
        }
        edits.difference().ifPresent(difference -> {
            throw new AssertionError("%s: %s%n%s".formatted(name, difference, said));
        });
    }

    private int anyNode() {
        return NODES.get(random.nextInt(NODES.size()));
    }

    private List<Integer> missedBy(int sender) {
        return random.nextBoolean() ? List.of(others(sender, List.of()).get(random.nextInt(2))) : List.of();
    }

    private static List<Integer> others(int sender, List<Integer> missed) {
        return NODES.stream()
                .filter(node -> node != sender && !missed.contains(node))
                .toList();
    }

    private void tell(String step) {
        if (!step.endsWith(" nothing")) {
            System.out.println(name + ": " + step);
        }
    }
}
