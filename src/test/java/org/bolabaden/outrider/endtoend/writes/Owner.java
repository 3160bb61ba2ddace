package org.bolabaden.outrider.endtoend.writes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;

/**
 * Types one drawn command a round for one project, and knows which copy has its data. The project has a folder on each
 * node, and a folder with another name on one. An owner either starts second copies in error, or moves the only one.
 *
 * <p>No node can decide these sequences, so they are not drawn:
 *
 * <ul>
 *   <li>A second copy starts on a node that has never heard of the first, as on the other side of a partition. To that
 *       node it is a lone container, which must be served.
 *   <li>A copy starts in error after the holder was removed. That is a move.
 *   <li>A project moves to a node that does not hear the old one.
 *   <li>A second copy starts while its node's Outrider is stopped, or not ready yet. Traefik then serves new containers
 *       by design.
 * </ul>
 */
final class Owner {
    /** A command. It is drawn in proportion to its weight. */
    record Step(int weight, String words, Runnable action) {}

    private static final List<Duration> PACES = List.of(Duration.ZERO, Duration.ofMillis(60), Duration.ofMillis(500));

    private final Project project;
    private final boolean startsSecondCopies;
    private final RandomGenerator random;
    private final Writes writes = new Writes();
    private final List<Copy> copies = new ArrayList<>();
    private final List<Copy> homes = new ArrayList<>();
    private final Set<FleetNode> knowTheHolder = new HashSet<>();
    private Optional<Trouble> lastRound = Optional.empty();

    Owner(Project project, boolean startsSecondCopies, List<FleetNode> nodes, RandomGenerator random) {
        this.project = project;
        this.startsSecondCopies = startsSecondCopies;
        this.random = random;
        nodes.forEach(node -> copies.add(new Copy(project, node, project.name(), writes)));
        homes.add(copies.get(random.nextInt(nodes.size())));
        copies.add(new Copy(project, home().node(), project.name() + "-test", writes));
    }

    Project project() {
        return project;
    }

    List<Copy> copies() {
        return copies;
    }

    private Copy home() {
        return homes.getLast();
    }

    private boolean isPool() {
        return project.copies().equals("pool");
    }

    /** Returns true if clients of that node must be served. */
    boolean isDueAt(FleetNode node, Trouble trouble) {
        Stream<Copy> rightful = isPool() ? copies.stream() : Stream.of(home());
        return rightful.anyMatch(copy -> copy.isRunning() && trouble.connects(node, copy.node()));
    }

    /** Describes the writes if a copy without the data has taken one. */
    Optional<String> splitWrites() {
        return isPool() || writes.wentOnlyTo(homes)
                ? Optional.empty()
                : Optional.of("the data were in %s, and the writes went to %s".formatted(homes, writes));
    }

    void endRound(Trouble trouble) {
        copies.stream()
                .map(Copy::node)
                .filter(node -> home().isRunning() && trouble.connects(node, home().node()))
                .forEach(knowTheHolder::add);
        copies.forEach(Copy::endOneOff);
        lastRound = Optional.of(trouble);
    }

    Step draw(Trouble trouble) {
        Duration pace = PACES.get(random.nextInt(PACES.size()));
        copies.forEach(copy -> copy.paced(pace));
        List<Step> steps = new ArrayList<>(List.of(new Step(1, "nothing", () -> {})));
        copies.stream()
                .filter(copy -> trouble.works(copy.node()))
                .forEach(copy -> steps.addAll(copy.exists() ? stepsWithContainers(copy) : firstSteps(copy, trouble)));
        List<Step> lots = steps.stream()
                .flatMap(step -> Stream.generate(() -> step).limit(step.weight()))
                .toList();
        Step drawn = lots.get(random.nextInt(lots.size()));
        return new Step(drawn.weight(), "%s (%d ms a call)".formatted(drawn.words(), pace.toMillis()), drawn.action());
    }

    private List<Step> firstSteps(Copy copy, Trouble trouble) {
        if (copy == home() || isPool()) {
            return List.of(step(isPool() ? 6 : 12, "up", copy, copy::up));
        }
        if (startsSecondCopies) {
            return knowTheHolder.contains(copy.node())
                    ? List.of(
                            step(4, "up", copy, () -> onceReady(copy, copy::up)),
                            step(1, "run", copy, () -> onceReady(copy, copy::startOneOff)))
                    : List.of();
        }
        boolean haveHeardEachOther = lastRound.equals(Optional.of(trouble));
        return haveHeardEachOther && trouble.connects(home().node(), copy.node())
                ? List.of(step(home().exists() ? 3 : 6, "move to", copy, () -> moveTo(copy)))
                : List.of();
    }

    private List<Step> stepsWithContainers(Copy copy) {
        List<Step> steps = new ArrayList<>(List.of(
                step(2, "update", copy, copy::update),
                step(2, "down", copy, () -> down(copy)),
                step(
                        project.kind() == Kind.VOLUME ? 3 : 0,
                        "update with a new volume",
                        copy,
                        copy::updateWithANewVolume),
                step(project.kind() == Kind.DATABASE ? 4 : 0, "up --no-deps", copy, copy::updateWithoutDependencies)));
        if (!copy.isRunning()) {
            steps.add(step(6, "start", copy, copy::up));
            return steps;
        }
        steps.add(step(3, "stop", copy, copy::stop));
        steps.add(step(1, "crash", copy, copy::crash));
        steps.add(step(1, "run", copy, copy::startOneOff));
        if (!project.publishesAPort()) {
            steps.add(step(1, "scale", copy, copy::scaleUp));
            steps.add(step(2, "rollout", copy, copy::rollOut));
        }
        return steps;
    }

    private void down(Copy copy) {
        copy.down();
        if (copy == home()) {
            knowTheHolder.clear();
        }
    }

    private static void onceReady(Copy copy, Runnable command) {
        Reports.eventually(() ->
                assertThat(copy.node().outrider().get("/health/ready").status()).isEqualTo(200));
        command.run();
    }

    private void moveTo(Copy there) {
        home().down();
        homes.add(there);
        there.up();
    }

    private static Step step(int weight, String command, Copy copy, Runnable action) {
        return new Step(weight, command + " " + copy, action);
    }
}
