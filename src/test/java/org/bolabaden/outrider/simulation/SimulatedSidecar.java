package org.bolabaden.outrider.simulation;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.running.RegistryChangeGuard;
import org.bolabaden.outrider.core.config.running.RegistryHistory;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.sync.SimulatedDriver;
import org.bolabaden.outrider.core.health.drain.DrainImpact;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.DrainRefusedException;
import org.bolabaden.outrider.core.health.drain.DrainRequest;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionResult;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdictChange;
import org.bolabaden.outrider.core.health.verdicts.BusyBackendProber;
import org.bolabaden.outrider.core.health.verdicts.HealthEvents;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker.Settings;
import org.bolabaden.outrider.core.health.verdicts.ReducedCheckFrequencyPolicy;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.plan.FleetRoutingPlan;
import org.bolabaden.outrider.core.plan.HealthEventReporter;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.outputs.render.OutputStatus;
import org.bolabaden.outrider.features.outputs.render.OutputUpdateLoop;
import org.bolabaden.outrider.features.outputs.render.OutputUpdater;
import org.bolabaden.outrider.features.outputs.render.RenderSchedule;
import org.bolabaden.outrider.features.outputs.render.SimulatedOutputs;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.features.outputs.render.model.RouterPlanner;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.simulation.SimulatedMachine.PlantedBug;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * A sidecar as {@code SidecarWiring} composes it, from the product's own classes, in a world that is simulated: what is
 * on threads there are {@link SimulatedLoop}s here, and what is on channels there are calls.
 */
public final class SimulatedSidecar {
    private static final long NEVER = Long.MAX_VALUE / 4;
    private static final long HISTORY = 20_000_000;
    private static final long CHANNEL = 100_000;
    private static final long LONGEST_SLEEP = 3_600_000_000_000L;

    private final SimulatedMachine machine;
    private final RegistryReloader registry;
    private final HealthTracker board;
    private final SimulatedPeers peers;
    private final DrainManager drains;
    private final HealthEventReporter reports;
    private final HealthEvents verdictEvents = new HealthEvents();
    private final SimulatedDriver driver;
    private final SimulatedProbes probes;
    private final ProcessRunner runner = new ProcessRunner();
    private final OutputUpdater outputs;
    private final Planner maker;
    private final SimulatedLoop applying;
    private final SimulatedLoop cutting;
    private final SimulatedLoop writing;
    private RenderSchedule pace;
    private Optional<OutputUpdateLoop.Input> wanted = Optional.empty();
    private Optional<PlanToApply> planned = Optional.empty();
    private List<OutputStatus> statuses = List.of();
    private long sequence;
    private boolean planning;
    private long wake;
    private long workerSeen;
    private boolean stopped;

    /**
     * A process that has read its files; {@link #start} begins the work.
     *
     * @throws ConfigurationException when they cannot be used, and nothing is kept that could
     */
    public SimulatedSidecar(SimulatedMachine machine) throws ConfigurationException {
        this.machine = machine;
        ConfigurationDirectory directory = new ConfigurationDirectory(machine.directory(), Map.of());
        NodeSettings settings = directory.settings();
        registry = new RegistryReloader(
                directory,
                new RegistryHistory(directory, settings.stateDir(), machine),
                machine.clock(),
                machine,
                new RegistryReloader.Start(
                        settings,
                        Optional.empty(),
                        machine.has(PlantedBug.IGNORES_THE_SHRINK_GUARD),
                        RegistryChangeGuard.NONE,
                        (_, _) -> 0),
                write -> machine.later(HISTORY, write));
        probes = new SimulatedProbes(machine, this::running);
        board = new HealthTracker(
                judgement(settings),
                machine.clock(),
                machine::chance,
                this::changed,
                probes,
                ReducedCheckFrequencyPolicy.CLOSE,
                BusyBackendProber.NONE);
        peers = new SimulatedPeers(machine, settings.stateDir(), this::planSoon);
        drains = new DrainManager(
                settings.stateDir(), settings.node(), () -> peers, machine, machine.clock(), () -> Duration.ZERO);
        reports = new HealthEventReporter(
                machine, () -> running().registry(), drains::inForce, Set::of, board, machine.clock());
        driver = new SimulatedDriver(
                new SimulatedDriver.Surroundings(
                        machine.worker(),
                        machine.master(),
                        settings.templates().getFirst().output(),
                        machine::nanos,
                        machine::rest,
                        clock(),
                        machine),
                this::met,
                runner,
                !machine.has(PlantedBug.FORGETS_AT_A_RELOAD),
                outcome -> {});
        outputs = SimulatedOutputs.of(
                settings.stateDir().resolve("outputs"),
                machine.has(PlantedBug.WRITES_UNVALIDATED)
                        ? Map.of()
                        : Map.of(ProxyKind.HAPROXY, (OutputCheck) machine::judge),
                Map.of(ProxyKind.HAPROXY, driver.reload()),
                runner,
                machine,
                machine.clock());
        maker = new Planner(
                new Planner.Sources(
                        () -> ++sequence,
                        () -> new Planner.Routed(running(), _ -> FleetRoutingPlan.NONE),
                        board,
                        machine::primaries,
                        drains::settle,
                        reports::settle,
                        () -> OutlierDetectionResult.NONE,
                        Set::of),
                machine.clock());
        pace = new RenderSchedule(machine.nanos(), RenderSchedule.NEVER, RenderSchedule.NEVER, false, true);
        applying = new SimulatedLoop(machine, this::applyTurn);
        cutting = new SimulatedLoop(machine, driver::cut);
        writing = new SimulatedLoop(machine, this::writeTurn);
    }

    private Settings judgement(NodeSettings settings) {
        Settings usual = Settings.of(settings.healthChecks());
        return machine.has(PlantedBug.IGNORES_ITS_OWN_ISOLATION)
                ? new Settings(usual.thresholds(), usual.interval(), usual.flap(), false)
                : usual;
    }

    private Clock clock() {
        return new Clock() {
            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                throw new UnsupportedOperationException("UTC");
            }

            @Override
            public Instant instant() {
                return machine.clock().instant();
            }
        };
    }

    /** Begins the work, in the order of {@code StageLifecycle.start}. */
    public void start() {
        probes.start(board);
        board.replace(running().registry().backends());
        try {
            adopt(driver.read());
        } catch (IOException notThere) {
            // It is met when it comes.
        }
        probes.replace(running().registry().backends());
        applying.wake();
        cutting.wake();
        writing.wake();
        planSoon();
        peers.follow(running());
    }

    /** Ends the work as {@code StageLifecycle.stop} does. */
    public void stop() {
        stopped = true;
        probes.stop();
        if (machine.has(PlantedBug.STOPS_WITH_A_CHANGE)) {
            driver.bound().keySet().stream().sorted().limit(1).forEach(server -> {
                try {
                    machine.worker().say("set server " + server + " state maint");
                } catch (IOException gone) {
                    // Then it could not do harm.
                }
            });
        }
        outputs.close();
        driver.reconcileLoop().close();
    }

    private boolean adopt(ActualState actual) {
        Map<BackendId, InetAddress> serving = SimulatedDriver.adoption(
                        actual, running().registry().services().values())
                .serving();
        Map<ServiceName, Primary> before = machine.primaries();
        machine.adoptPrimaries(
                serving.keySet().stream().collect(Collectors.groupingBy(BackendId::service, Collectors.toSet())));
        return board.adopt(serving) || !before.equals(machine.primaries());
    }

    private long met(ActualState actual) {
        if (!adopt(actual)) {
            return 0;
        }
        long outdated = sequence;
        planSoon();
        return outdated;
    }

    private void changed(BackendVerdictChange change) {
        if (machine.has(PlantedBug.TELLS_A_SECRET)) {
            machine.emit(Event.info("checked").reason(text("services.yaml")));
        }
        verdictEvents.of(change).ifPresent(event -> reports.changed(change.backend(), event));
        planSoon();
    }

    private String text(String file) {
        try {
            return Files.readString(machine.directory().resolve(file));
        } catch (IOException gone) {
            return "";
        }
    }

    /** Something changed that a plan depends on. */
    public void planSoon() {
        if (!planning && !stopped) {
            planning = true;
            long caused = machine.nanos();
            machine.later(CHANNEL, () -> plan(false, caused));
        }
    }

    private void plan(boolean byTime, long causedAt) {
        planning = planning && byTime;
        Planner.Made made = maker.make(byTime, causedAt);
        long mine = ++wake;
        made.again().ifPresent(at -> {
            long wait = Duration.between(machine.clock().instant(), at).toNanos();
            long bounded = Math.max(1_000_000, Math.min(wait, LONGEST_SLEEP));
            machine.later(bounded, () -> {
                if (mine == wake) {
                    plan(true, machine.nanos());
                }
            });
        });
        apply(made.update());
    }

    private void apply(PlanToApply change) {
        if (change.byTime() && planned.filter(change::sameAs).isPresent()) {
            return;
        }
        reports.planned(change.plan());
        OutputUpdateLoop.Input next = new OutputUpdateLoop.Input(
                change.running().settings(),
                change.running().registry().version(),
                driver.withAddresses(change.plan()),
                change.undecided(),
                false);
        OutputUpdateLoop.Input last = wanted.orElse(null);
        pace = pace.submitted(
                !next.sameConfiguration(last) || !next.samePrimaries(last), next.undecided(), machine.nanos());
        wanted = Optional.of(next);
        planned = Optional.of(change);
        driver.reconcileLoop().submit(change.plan(), change.causedAt());
        applying.wake();
        writing.wake();
    }

    private long applyTurn() {
        if (machine.has(PlantedBug.FORGETS_AT_A_RELOAD) && workerSeen != 0 && !driver.asked()) {
            return 50_000_000;
        }
        workerSeen = driver.reconcileLoop()
                .actual()
                .map(actual -> actual.worker().pid())
                .orElse(0L);
        long wait = driver.turn();
        cutting.wake();
        return wait;
    }

    private long writeTurn() {
        if (wanted.isEmpty()) {
            return NEVER;
        }
        long left = pace.due() - machine.nanos();
        if (left > 0) {
            return left;
        }
        pace = pace.ran(machine.nanos());
        OutputUpdateLoop.Input now = wanted.get();
        statuses = outputs.apply(
                now.settings().templates(),
                TemplateModelBuilder.of(now.settings(), now.registryVersion(), now.plan(), RouterPlanner.EMPTY),
                OutputUpdater.Mode.NORMAL);
        driver.reconcileLoop().filesWritten(now.plan().sequence());
        applying.wake();
        return pace.due() - machine.nanos();
    }

    /** The files of the configuration were edited. */
    public void edited() {
        registry.reload(machine.has(PlantedBug.IGNORES_THE_SHRINK_GUARD)).ifPresent(running -> {
            board.configure(judgement(running.settings()));
            board.replace(running.registry().backends());
            verdictEvents.retain(board.snapshot().keySet());
            probes.replace(running.registry().backends());
            peers.follow(running);
            planSoon();
        });
    }

    /** Drains that node, by an operator's word on this one. */
    public void drain(NodeName node, Optional<Duration> time, boolean forced) {
        Registry now = running().registry();
        Set<BackendId> primaries = new HashSet<>();
        machine.primaries().values().forEach(primary -> primary.offered().ifPresent(primaries::add));
        try {
            drains.add(
                    new DrainTarget.OfNode(node),
                    new DrainRequest(Optional.of("simulated"), time, forced, false),
                    new DrainImpact.Input(
                            now,
                            id -> board.of(id).filter(one -> one.verdict().up()).isPresent(),
                            primaries));
        } catch (DrainRefusedException refused) {
            return;
        }
        planSoon();
    }

    /** Ends it. */
    public void undrain(NodeName node) {
        if (drains.remove(new DrainTarget.OfNode(node))) {
            planSoon();
        }
    }

    /** What this node says of itself to the others. */
    public NodeReport view() {
        Configuration running = running();
        return NodeReport.of(
                running.settings().node(),
                "simulated",
                running.registry(),
                running.at(),
                board.isolation().map(SuspectedPartition::reason),
                board.summary(running.registry()),
                drains.own(),
                Map.of(),
                peers.fleet());
    }

    /** What the peers say. */
    public SimulatedPeers peers() {
        return peers;
    }

    /** Whether this node is drained, by whomever. */
    public boolean drained() {
        Configuration running = running();
        return drains.inForce()
                .ofNode(node ->
                        running.registry().isSelf(node, running.settings().node()));
    }

    /** The plan that went to the appliers last. */
    public Plan plan() {
        return planned.map(PlanToApply::plan).orElse(Plan.EMPTY);
    }

    /** Who drives HAProxy. */
    public SimulatedDriver driver() {
        return driver;
    }

    /** Returns true while the sidecar talks to HAProxy, which may then be between two states. */
    public boolean applying() {
        return applying.busy();
    }

    /** The registry that runs. */
    public Registry runs() {
        return running().registry();
    }

    /** How the outputs stand. */
    public List<OutputStatus> statuses() {
        return statuses;
    }

    /** All backends whose checks do not pass now. */
    public Map<BackendId, String> down() {
        Map<BackendId, String> down = new HashMap<>();
        board.snapshot().forEach((id, health) -> {
            if (!health.verdict().alive()) {
                down.put(id, health.verdict().reason());
            }
        });
        return down;
    }

    /** Whether this node seems to be cut off. */
    public boolean isolated() {
        return board.isolation().isPresent();
    }

    Configuration running() {
        return registry.running();
    }
}
