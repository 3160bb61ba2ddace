package org.bolabaden.outrider.simulation.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.features.fleet.routing.SimulatedDecisions;

/**
 * Lets the events of one schedule happen, and runs the nodes' steps between them in an order that the schedule's seeds
 * choose.
 */
final class RoutingWorld {

    private static final Duration STEP = Duration.ofMillis(5);
    private static final Duration BEYOND_MEMORY = Duration.ofMinutes(11);

    // A change needs some ten rounds to reach all proxies, so the next event often meets a fleet that is in the middle
    // of it.
    private static final int MAX_ROUNDS_BETWEEN_EVENTS = 16;
    private static final int MAX_PAUSE = 30;
    private static final int MAX_ROUNDS_TO_REST = 100;

    private final SimulatedFleet fleet;
    private final History history = new History();
    private final RoutingRules rules;
    private final List<String> story = new ArrayList<>();

    private Random random = new Random(0);
    private int starts;
    private long steps;

    RoutingWorld(RoutingSchedule schedule, Optional<PlantedFault> planted) {
        this.fleet = new SimulatedFleet(schedule, planted);
        this.rules = new RoutingRules(fleet, history);
    }

    /** Returns what has happened so far, one line for each event. */
    List<String> story() {
        return List.copyOf(story);
    }

    /** Returns how many steps have changed something. */
    long steps() {
        return steps;
    }

    void run(List<RoutingEvent> events) {
        rest();
        for (RoutingEvent event : events) {
            random = new Random(event.seed());
            happen(event);
            rules.afterEvent();
            rounds(random.nextInt(MAX_ROUNDS_BETWEEN_EVENTS));
        }
        rest();
    }

    private void happen(RoutingEvent event) {
        Machine machine = chosen(event.node());
        List<Machine> hosts = fleet.peersOf(fleet.witness());
        List<Machine> peers = fleet.peersOf(machine);
        List<Instance> running = running().stream()
                .filter(one -> fleet.at(one.node().value()).on)
                .toList();
        Optional<Instance> container =
                running.isEmpty() ? Optional.empty() : Optional.of(running.get(event.other() % running.size()));
        Machine host = hosts.get(event.node() % hosts.size());
        Machine free = hosts.stream()
                .filter(one -> one.containers().isEmpty())
                .findFirst()
                .orElse(host);
        fleet.pass(STEP);
        switch (event.kind()) {
            case CONTAINER_STARTS -> start(event.image(), free);
            case CONTAINER_STOPS -> container.ifPresent(this::stop);
            case CONTAINER_RESTARTS ->
                container.ifPresent(one -> move(one, fleet.at(one.node().value())));
            case CONTAINER_MOVES -> container.ifPresent(one -> move(one, host));
            case CONTAINER_MOVES_TO_STALLED_PROXIES ->
                container.ifPresent(one -> {
                    stall(free);
                    stop(one);
                    start(one.image(), free);
                    rules.afterEvent();
                    settle();
                });
            case OUTRIDER_STOPS -> stopOutrider(machine);
            case OUTRIDER_RESTARTS -> startOutrider(machine);
            case OUTRIDER_LOSES_STATE -> loseState(machine);
            case NODE_DIES -> die(machine);
            case NODE_RETURNS -> fleet.machines.stream().filter(one -> !one.on).forEach(this::powerOn);
            case LINK_CUT_ONE_WAY -> cut(peers.get(event.other() % peers.size()), machine);
            case NODE_CUT_OFF ->
                peers.forEach(peer -> {
                    cut(machine, peer);
                    cut(peer, machine);
                });
            case NETWORK_HEALS -> heal();
            case NODE_DRAINED -> drain(machine);
            case PROXIES_STALL -> stall(machine);
            case ELEVEN_MINUTES_PASS -> passElevenMinutes();
            case FLEET_RESTS -> rest();
            case FLEET_RESTS_LONG -> restLong();
        }
    }

    /** Chooses a node. The one with the oldest container is chosen more often, since it is most likely an owner. */
    private Machine chosen(int choice) {
        List<Machine> among = new ArrayList<>(fleet.machines);
        running().stream()
                .min(Comparator.comparingInt(Instance::start))
                .ifPresent(oldest -> among.addAll(
                        Collections.nCopies(2, fleet.at(oldest.node().value()))));
        return among.get(choice % among.size());
    }

    private List<Instance> running() {
        return fleet.machines.stream()
                .flatMap(machine -> machine.containers().stream())
                .toList();
    }

    private void start(Image image, Machine machine) {
        if (!machine.on) {
            return;
        }
        machine.containers().stream()
                .filter(one -> one.image().wantsTheSameAs(image))
                .forEach(this::stop);
        Instance container = new Instance(image, machine.name, ++starts);
        story.add(container + " starts");
        history.started(container);
        machine.start(container);
    }

    private void stop(Instance container) {
        story.add(container + " stops");
        history.stopped.add(container);
        fleet.at(container.node().value()).stop(container);
    }

    private void move(Instance container, Machine to) {
        stop(container);
        rules.afterEvent();
        rounds(random.nextInt(MAX_ROUNDS_BETWEEN_EVENTS));
        start(container.image(), to);
    }

    private void stopOutrider(Machine machine) {
        story.add("the Outrider of " + machine.name + " stops");
        machine.outrider = Optional.empty();
    }

    private void startOutrider(Machine machine) {
        if (machine.on) {
            story.add("the Outrider of " + machine.name + " starts anew");
            machine.outrider = Optional.of(new OutriderProcess(machine, fleet));
        }
    }

    private void loseState(Machine machine) {
        story.add(machine.name + " loses its state directory");
        history.lostState.add(machine.name);
        machine.state = new StateDirectory(machine.state.losses + 1);
        startOutrider(machine);
    }

    private void die(Machine machine) {
        story.add(machine.name + " dies");
        history.unreached.add(machine.name);
        machine.outrider = Optional.empty();
        fleet.power(machine, false);
    }

    private void powerOn(Machine machine) {
        story.add(machine.name + " returns");
        fleet.power(machine, true);
        machine.proxiesStalled = false;
        machine.loadTraefik();
        machine.loadHaproxy();
        startOutrider(machine);
    }

    private void cut(Machine from, Machine to) {
        story.add(from.name + " cannot connect to " + to.name);
        history.unreached.add(to.name);
        fleet.cut(from, to);
    }

    private void heal() {
        story.add("the network heals");
        fleet.heal();
    }

    private void drain(Machine machine) {
        story.add(machine.name + " is drained");
        DrainTarget node = new DrainTarget.OfNode(machine.name);
        setDrains(
                machine,
                Drains.NONE.with(
                        new Drain(node, Optional.empty(), fleet.now(), Optional.empty(), false, machine.name)));
    }

    private static void setDrains(Machine machine, Drains drains) {
        if (!machine.state.drains.equals(drains)) {
            machine.state.drains = drains;
            machine.outrider.ifPresent(OutriderProcess::tick);
        }
    }

    private void stall(Machine machine) {
        story.add("the proxies of " + machine.name + " load no files");
        machine.proxiesStalled = true;
    }

    /** The nodes work on while the time passes, so they first finish what they can do. */
    private void passElevenMinutes() {
        settle();
        story.add("eleven minutes pass");
        history.isLong = true;
        fleet.pass(BEYOND_MEMORY);
        fleet.machines.forEach(machine -> machine.outrider.ifPresent(OutriderProcess::tick));
    }

    /**
     * Mends everything, half of the time after the faults have had their full effect, and waits until no step changes
     * anything.
     */
    private void rest() {
        if (!story.isEmpty() && random.nextBoolean()) {
            settle();
        }
        story.add("everything is mended");
        fleet.heal();
        for (Machine machine : fleet.machines) {
            machine.proxiesStalled = false;
            setDrains(machine, Drains.NONE);
            if (!machine.on) {
                powerOn(machine);
            } else if (machine.outrider.isEmpty()) {
                startOutrider(machine);
            }
        }
        rules.afterEvent();
        settle();
        rules.atRest();
        story.add("at rest: " + rules.owners());
        history.restart(running());
    }

    private void restLong() {
        rest();
        passElevenMinutes();
        rest();
        rules.afterLongRest(running());
        history.forgetStoppedContainers();
    }

    private void settle() {
        boolean rests = rounds(MAX_ROUNDS_TO_REST);
        for (int second = 0; rests && second < MAX_PAUSE && isSwitching(); second++) {
            fleet.pass(Duration.ofSeconds(1));
            fleet.machines.forEach(machine -> machine.outrider.ifPresent(OutriderProcess::tick));
            rests = rounds(MAX_ROUNDS_TO_REST);
        }
        if (!rests || isSwitching()) {
            throw new BrokenRule(RoutingRule.SAME_OWNERS, "the nodes do not come to rest");
        }
        fleet.machines.forEach(machine -> machine.outrider.ifPresent(OutriderProcess::requireTrueOverview));
    }

    private boolean isSwitching() {
        return fleet.machines.stream()
                .flatMap(machine -> machine.outrider.stream())
                .anyMatch(outrider ->
                        SimulatedDecisions.isSwitching(outrider.last().routing()));
    }

    /** Runs at most that many rounds, and returns true if one of them changed nothing. */
    private boolean rounds(int most) {
        for (int round = 0; round < most; round++) {
            if (!round()) {
                return true;
            }
        }
        return false;
    }

    /** Runs every step of every node once, in a random order. */
    private boolean round() {
        List<BooleanSupplier> all = new ArrayList<>();
        for (Machine machine : fleet.machines) {
            all.add(machine::loadTraefik);
            all.add(machine::loadHaproxy);
            machine.outrider.ifPresent(outrider -> all.addAll(outrider.steps()));
        }
        Collections.shuffle(all, random);
        long before = steps;
        for (BooleanSupplier step : all) {
            if (step.getAsBoolean()) {
                steps++;
                fleet.pass(STEP);
                rules.afterStep();
            }
        }
        return steps > before;
    }
}
