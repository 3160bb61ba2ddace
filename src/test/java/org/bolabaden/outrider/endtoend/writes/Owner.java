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
 * Types one drawn command a round for one project, and knows where the project's data is. The project has a folder on
 * each node, and a copied folder with another name on one.
 *
 * <p>The owner makes any error that a node can recognise. These it cannot, so they are not drawn:
 *
 * <ul>
 *   <li>A second copy starts on a node that has never heard of the first, as on the other side of a partition. To that
 *       node it is a lone container, which must be served.
 *   <li>After the data's container was removed, a copy starts with a bind. Docker does not show what it holds,
 *       so this looks like a move.
 *   <li>A database gets an empty volume at its published port while a node cannot hear of that. Its HAProxy connects
 *       to the port itself.
 *   <li>A copy starts while its node's Outrider is stopped, or not ready yet. Traefik then serves new containers by design.
 * </ul>
 *
 * <p>Only a project that never had a second copy moves, because the others need {@code outrider forget}. So does a move whose
 * new copy starts before its node hears the old one again.
 */
final class Owner {
    /** A command. It is drawn in proportion to its weight. */
    record Step(int weight, String words, Runnable action) {}

    private static final List<Duration> PACES = List.of(Duration.ZERO, Duration.ofMillis(60), Duration.ofMillis(500));

    private final Project project;
    private final RandomGenerator random;
    private final Writes writes = new Writes();
    private final List<Copy> copies = new ArrayList<>();
    private final Copy copiedFolder;
    private final Set<FleetNode> knowTheProject = new HashSet<>();
    private final Set<FleetNode> knowTheContainer = new HashSet<>();
    private Copy home;
    private Optional<Copy> destination = Optional.empty();
    private boolean hadRival;
    private boolean isDataDeleted;
    private Optional<Trouble> lastRound = Optional.empty();

    Owner(Project project, List<FleetNode> nodes, RandomGenerator random) {
        this.project = project;
        this.random = random;
        nodes.forEach(node -> copies.add(new Copy(project, node, project.name(), writes)));
        home = copies.get(random.nextInt(nodes.size()));
        copiedFolder = new Copy(project, home.node(), project.name() + "-test", writes);
        copies.add(copiedFolder);
    }

    Project project() {
        return project;
    }

    Writes writes() {
        return writes;
    }

    List<Copy> copies() {
        return copies;
    }

    /** Returns true if clients of that node must be served. */
    boolean isDueAt(FleetNode node, Trouble trouble) {
        Stream<Copy> rightful = project.kind().hasOwnData() ? Stream.of(home) : copies.stream();
        return !isDataDeleted && rightful.anyMatch(copy -> copy.isRunning() && trouble.connects(node, copy.node()));
    }

    /** Notes which nodes have heard of the data's container by the end of a round. */
    void endRound(Trouble trouble) {
        if (home.isRunning()) {
            copies.stream()
                    .map(Copy::node)
                    .filter(node -> trouble.connects(node, home.node()))
                    .forEach(node -> {
                        knowTheProject.add(node);
                        knowTheContainer.add(node);
                    });
        }
        copies.forEach(Copy::endOneOff);
        lastRound = Optional.of(trouble);
    }

    Step draw(Trouble trouble) {

        Duration pace = PACES.get(random.nextInt(PACES.size()));
        copies.forEach(copy -> copy.paced(pace));
        List<Step> steps = new ArrayList<>(List.of(new Step(1, "nothing", () -> {})));
        if (destination.isPresent()) {
            steps.addAll(stepsOfAMove(destination.get(), trouble));
        } else {
            copies.stream()
                    .filter(copy -> trouble.works(copy.node()))
                    .forEach(copy -> steps.addAll(steps(copy, trouble)));
        }
        List<Step> lots = steps.stream()
                .flatMap(step -> Stream.generate(() -> step).limit(step.weight()))
                .toList();
        Step drawn = lots.get(random.nextInt(lots.size()));
        return new Step(drawn.weight(), "%s (%d ms a call)".formatted(drawn.words(), pace.toMillis()), drawn.action());
    }

    private List<Step> steps(Copy copy, Trouble trouble) {
        if (copy.exists()) {
            return stepsWithContainers(copy, trouble.type() == Trouble.Type.NONE && isSettled(trouble));
        }
        if (copy == home) {
            return List.of(step(12, "up", copy, copy::up));
        }
        return project.kind().hasOwnData()
                ? stepsOfASecondCopy(copy)
                : List.of(step(copy == copiedFolder ? 1 : 6, "up", copy, copy::up));
    }

    /** Returns true if the nodes have had a round to hear each other again. */
    private boolean isSettled(Trouble trouble) {
        return lastRound.equals(Optional.of(trouble));
    }

    private List<Step> stepsWithContainers(Copy copy, boolean allListen) {
        List<Step> steps = new ArrayList<>(
                List.of(step(2, "update", copy, copy::update), step(2, "down", copy, () -> down(copy))));
        if (!copy.isRunning()) {
            steps.add(step(6, "start", copy, copy::up));
            return steps;
        }
        steps.add(step(3, "stop", copy, copy::stop));
        steps.add(step(1, "crash", copy, copy::crash));
        steps.add(step(1, "run", copy, copy::startOneOff));
        if (project.kind() != Kind.TCP) {
            steps.add(step(1, "scale", copy, copy::scaleUp));
            steps.add(step(1, "rollout", copy, copy::rollOut));
        }
        if (project.kind() == Kind.DATABASE) {
            steps.add(step(2, "update the database of", copy, copy::updateDatabase));
        }
        if (copy == home
                && project.kind().hasOwnVolume()
                && !isDataDeleted
                && (project.kind() != Kind.TCP || allListen)) {
            steps.add(step(1, "down --volumes, up", copy, this::recreateEmpty));
        }
        return steps;
    }

    private List<Step> stepsOfASecondCopy(Copy copy) {
        List<Step> steps = new ArrayList<>();
        boolean evidentlyLacksTheData = project.kind().hasOwnVolume() && knowTheProject.contains(copy.node());
        if (knowTheContainer.contains(copy.node()) || evidentlyLacksTheData) {
            steps.add(step(home.exists() ? 2 : 6, "up", copy, () -> startRival(copy, copy::up)));
            steps.add(step(1, "run", copy, () -> startRival(copy, copy::startOneOff)));
        }
        if (!hadRival && !isDataDeleted && home.isRunning() && copy != copiedFolder) {
            steps.add(step(3, "create, to move to", copy, () -> prepareMove(copy)));
        }
        return steps;
    }

    private List<Step> stepsOfAMove(Copy there, Trouble trouble) {
        if (there == home) {
            return trouble.works(there.node())
                    ? List.of(step(9, "up, to end the move,", there, this::arrive))
                    : List.of();
        }
        if (!trouble.connects(home.node(), there.node())) {
            return List.of();
        }
        return List.of(
                step(4, "down, and copy the data to", there, () -> leaveFor(there)),
                step(isSettled(trouble) ? 4 : 0, "down, copy the data to, and up", there, () -> {
                    leaveFor(there);
                    arrive();
                }));
    }

    private void down(Copy copy) {
        copy.down();
        if (copy == home) {
            knowTheContainer.clear();
        }
    }

    private static void awaitOutrider(Copy copy) {
        Reports.eventually(() ->
                assertThat(copy.node().outrider().get("/health/ready").status()).isEqualTo(200));
    }

    private void recreateEmpty() {
        awaitOutrider(home);
        home.downWithVolumes();
        isDataDeleted = true;
        home.up();
    }

    private void startRival(Copy copy, Runnable command) {
        awaitOutrider(copy);
        hadRival = true;
        command.run();
    }

    private void prepareMove(Copy there) {
        there.create();
        destination = Optional.of(there);
    }

    private void leaveFor(Copy there) {
        down(home);
        home.copyDataTo(there);
        home = there;
        knowTheProject.clear();
    }

    private void arrive() {
        home.up();
        destination = Optional.empty();
    }

    private static Step step(int weight, String command, Copy copy, Runnable action) {
        return new Step(weight, command + " " + copy, action);
    }
}
