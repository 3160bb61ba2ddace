package org.bolabaden.outrider.core.haproxy.sync;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.DesiredStateCalculator;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyCheckTimings;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.core.haproxy.desired.OneAtATimeBackends;
import org.bolabaden.outrider.core.haproxy.desired.RuntimeOverrides;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.desired.SinglePrimaryBackends;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.AddServer;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.events.EventSink;
import org.jspecify.annotations.Nullable;

/**
 * Makes one HAProxy match a plan: it computes the difference, sends it and reads back, for at most three rounds.
 * Confined to the reconcile loop's thread.
 */
final class HaproxyReconciler {
    private static final int ROUNDS = 3;
    // The pause before commands are sent again, since HAProxy 3.x changes a server's address a little after it replies.
    private static final long SETTLE_NANOS = 10_000_000;

    private final RuntimeSocket socket;
    private final Ticker ticker;
    private final ReconcileMetricsListener listener;
    private final RejectedCommands rejected;
    private final DisputeReporter disputes;
    private final HaproxyWarnings warnings;
    private final AddServerCommandBuilder additions;
    private final RemovedServerDrainTracker removed;
    private final PrimaryFailoverListener primaryListener;
    private final PrimarySwitchDetector switches = new PrimarySwitchDetector();
    private final HealthCheckTypeDetector checks = new HealthCheckTypeDetector();
    private final ServerRecords records = new ServerRecords();
    private final Rests rests = new Rests();
    private final CommandSender sender;
    private final DriftDetector drift;
    private final HaproxyConfigLocator locator;
    private final Optional<ServerOverridesFile> overrides;
    private final UndoOnExitCommands undoOnExit;
    private final ListeningPorts ports;
    private final StickTables stickTables;
    private final DesiredStateCalculator calculator = new DesiredStateCalculator(checks);
    private @Nullable ActualState actual;
    private HaproxyFiles files;
    private List<String> managed = List.of();
    private long delivered;
    private boolean refused;
    private volatile @Nullable ReconcileSnapshot lastSnapshot;

    HaproxyReconciler(
            RuntimeSocket socket,
            HaproxyConfigLocator locator,
            Optional<ServerOverridesFile> overrides,
            EventSink events,
            ReconcileMetricsListener listener,
            PrimaryFailoverListener primaryListener,
            Ticker ticker) {
        this.files = new HaproxyFiles(locator.isRendered(), HaproxyCheckTimings.NONE);
        this.socket = socket;
        this.ticker = ticker;
        this.locator = locator;
        this.overrides = overrides;
        this.undoOnExit = new UndoOnExitCommands(socket, ticker);
        this.ports = new ListeningPorts(socket);
        this.stickTables = new StickTables(socket);
        this.listener = listener;
        this.rejected = new RejectedCommands(events);
        this.disputes = new DisputeReporter(events);
        this.warnings = new HaproxyWarnings(events);
        this.additions = new AddServerCommandBuilder(locator, events);
        this.removed = new RemovedServerDrainTracker(events);
        this.primaryListener = primaryListener;
        this.sender = new CommandSender(socket, listener, rejected, additions, records, ticker);
        this.drift = new DriftDetector(rejected, removed, records);
    }

    /** Lets go of HAProxy, and waits until our changes are on the disk. */
    void close() {
        undoOnExit.close();
        overrides.ifPresent(ServerOverridesFile::close);
    }

    /** Returns the result of the last sync. Any thread may call it. */
    Optional<ReconcileSnapshot> snapshot() {
        return Optional.ofNullable(lastSnapshot);
    }

    /** Returns HAProxy's state as last read. */
    Optional<ActualState> actual() {
        return Optional.ofNullable(actual);
    }

    /** Returns the mapping of the registry's backends to HAProxy's servers from the last sync. */
    ServiceToHaproxyMapping mapping() {
        return calculator.mapping();
    }

    /** Reads HAProxy's whole state again. */
    ActualState refresh() throws IOException {
        ActualState now = ActualState.read(socket);
        ActualState before = actual;
        sender.confirm(now);
        if (before != null && !now.worker().continues(before.worker())) {
            anotherWorker();
            records.newWorker(before.servers(), now);
        }
        if (before == null || mayHaveOtherFiles(before, now)) {
            files = new HaproxyFiles(locator.isRendered(), new HaproxyCheckTimings(locator.ofUser(now.worker())));
        }
        checks.observe(now);

        removed.read(now, ticker.nanos());
        if (before == null) {
            records.start(overrides, now);
        } else {
            records.read(now);
        }
        sender.readInFull();
        actual = now;
        return now;
    }

    /** Files that could not be read are tried again when a server was added, for which they must have been readable. */
    private boolean mayHaveOtherFiles(ActualState before, ActualState actual) {
        return !actual.worker().continues(before.worker())
                || (files.ofUser().isUnread()
                        && !before.serverStats()
                                .keySet()
                                .equals(actual.serverStats().keySet()));
    }

    /** Notes that HAProxy does not answer. */
    void unanswered() {
        drift.forget();
        undoOnExit.unanswered();
    }

    /** Records that the outputs of all plans up to this number have been loaded, or have failed. */
    void delivered(long sequence) {
        delivered = sequence;
    }

    /** Asks which worker answers now, which is cheaper than a full reading. */
    WorkerInfo worker() throws IOException {
        return WorkerInfo.parse(socket.ask("show info").getFirst());
    }

    /**
     * Forgets that HAProxy matched the plan, so that the next difference is not reported as an outside change (drift).
     */
    void invalidate() {
        drift.forget();
    }

    /**
     * The result of making HAProxy match a plan.
     *
     * @param commands how many commands were sent
     * @param proven whether HAProxy matched the plan when read back, apart from refused commands
     * @param refused whether a command was refused or held back
     */
    record Outcome(int commands, boolean proven, boolean refused) {}

    /** Sends the commands that make HAProxy match the plan, and reads the result back. */
    Outcome converge(Plan plan) throws IOException {
        ActualState found = withPresentWeights(plan, actual != null ? actual : refresh());
        DesiredState desired = desired(plan, found);
        SinglePrimaryBackends singlePrimary = SinglePrimaryBackends.of(desired, files.ofUser());
        // The session closer is told before HAProxy, so that it does not cut the server that is about to be offered.
        primaryListener.setDesired(singlePrimary.and(OneAtATimeBackends.of(plan)));
        sender.beginCount();
        Outcome outcome = converge(plan, desired, found);
        ActualState now = actual != null ? actual : found;
        switches.observe(singlePrimary, found, now)
                .forEach(change -> primaryListener.switched(change, sender.counted()));
        return outcome;
    }

    /** Compares HAProxy with the plan, and sends nothing. */
    Outcome observe(Plan plan, DryRunCommandReporter withheld) throws IOException {
        ActualState found = actual != null ? actual : refresh();
        DesiredState desired = desired(plan, found);
        ReconcileSnapshot snapshot = new ReconcileSnapshot(
                plan, mapping(), desired, found, Set.of(), Map.of(), files.timings(), desired.actions());
        withheld.take(todo(plan, desired, found), snapshot);
        lastSnapshot = snapshot;
        return new Outcome(0, true, false);
    }

    /**
     * Reads the backends again whose weights are moving, so that no command overwrites what an operator has set since
     * the last reading.
     */
    private ActualState withPresentWeights(Plan plan, ActualState last) throws IOException {
        Set<String> backends = new LinkedHashSet<>(managed);
        managed = plan.services().values().stream()
                .filter(ServicePlan::hasLoweredWeight)
                .flatMap(service -> Stream.ofNullable(
                        mapping().backends().get(service.service().name())))
                .toList();
        backends.addAll(managed);
        backends.retainAll(last.backendStats().keySet());
        return backends.isEmpty() ? last : readAgain(last, backends);
    }

    private Outcome converge(Plan plan, DesiredState first, ActualState actual) throws IOException {
        ActualState state = actual;
        DesiredState desired = first;
        int sent = 0;
        for (int round = 0; ; round++) {
            List<RuntimeApiCommand> todo = todo(plan, desired, state);
            if (round == 0) {
                reportDisputes(plan, desired, state);
                report(drift.drifted(plan, desired, state, todo), desired, state);
            }
            if (todo.isEmpty() || round == ROUNDS) {
                if (todo.isEmpty()) {
                    drift.matched(plan, desired);
                } else {
                    drift.forget();
                }
                records.settled(reading(state));
                overrides.ifPresent(saved -> saved.save(records.handWritten()));
                lastSnapshot = settled(plan, desired, state);
                rests.follow(lastSnapshot);
                return new Outcome(sent, todo.isEmpty(), refused);
            }
            if (round > 0) {
                ticker.sleep(SETTLE_NANOS);
            }
            sent += todo.size();
            undoOnExit.add(records.undoOf(todo, reading(state)), state);

            records.sending(todo, reading(state));
            sender.send(todo, state);
            ActualState before = state;
            state = readBack(before, todo);
            if (state.worker().pid() != before.worker().pid()
                    || !state.servers().keySet().equals(before.servers().keySet())) {
                desired = desired(plan, state);
            } else {
                var _ = records.translated(desired, reading(state));
            }
        }
    }

    private ServerView.Reading reading(ActualState state) {
        return new ServerView.Reading(state, files, checks, ticker.nanos());
    }

    /** Leaves HAProxy the commands for Outrider's end, and collects what the status compares. */
    private ReconcileSnapshot settled(Plan plan, DesiredState desired, ActualState state) throws IOException {
        List<RuntimeApiCommand> resets = records.undoOfWeights(state, files);
        Set<RuntimeApiCommand> lasting = new HashSet<>(undoOnExit.leave(
                Stream.concat(records.undoOfHolds().stream(), resets.stream()).toList(), state));
        // Weights that outlast a kill keep no server out, and the next start undoes them.
        resets.forEach(lasting::remove);
        boolean handWritten = desired.pools().stream().anyMatch(DesiredState.Pool::handWritten);
        return new ReconcileSnapshot(
                plan,
                mapping(),
                desired,
                state,
                lasting,
                handWritten ? ports.of(state) : Map.of(),
                files.timings(),
                desired.actions());
    }

    private DesiredState desired(Plan plan, ActualState state) throws IOException {
        if (state.backendStats().keySet().stream().anyMatch(files.ofUser()::isIncomplete)) {
            stickTables.read();
        }
        DesiredState desired = translate(plan, state);
        if (records.translated(desired, reading(state))) {
            desired = translate(plan, state);
        }
        warnings.observe(plan, mapping(), delivered);
        return desired;
    }

    private DesiredState translate(Plan plan, ActualState state) {
        RuntimeOverrides overrides =
                new RuntimeOverrides(records.foreignWeights(state), records.overruled(), stickTables.mayExist());
        return calculator.desired(plan, state, sender.addedBackups(), overrides, files.ofUser());
    }

    private List<RuntimeApiCommand> todo(Plan plan, DesiredState desired, ActualState state) {
        long now = ticker.nanos();
        records.compared(desired, reading(state));
        removed.setDesired(desired, now);
        ServerChangeConstraints constraints = new ServerChangeConstraints(
                sender.fixedWeights(), checks::onlyConnect, removed::isDrained, records::of, files, now);
        List<RuntimeApiCommand> difference = ServerDiff.difference(desired, state, constraints);
        List<RuntimeApiCommand> todo =
                new ArrayList<>(additions.completed(difference, plan, mapping(), state, delivered));
        NoLongerManagedServerRestorer.find(records.handWritten(), plan, desired, mapping(), state)
                .forEach((ref, change) -> state.server(ref)
                        .ifPresent(server -> todo.addAll(NoLongerManagedServerRestorer.undo(change, server))));
        todo.removeIf(command -> records.of(command.server()).forbids(command));
        Set<ServerRef> absent = new HashSet<>();
        todo.stream()
                .filter(command -> command instanceof AddServer && rejected.holds(command))
                .forEach(command -> absent.add(command.server()));
        boolean held = todo.removeIf(command -> rejected.holds(command) || absent.contains(command.server()));
        refused = held || additions.held();
        return additions.sparing(absent, todo);
    }

    private void reportDisputes(Plan plan, DesiredState desired, ActualState state) {
        records.checked(reading(state), disputes);
        desired.pools().stream()
                .filter(DesiredState.Pool::handWritten)
                .forEach(pool -> disputes.suggestRemedy(pool, plan, state, records, ticker.nanos()));
    }

    private void report(List<RuntimeApiCommand> drifted, DesiredState desired, ActualState state) {
        if (!drifted.isEmpty()) {
            listener.drift(drifted.size());
            warnings.drift(drifted, desired, state);
        }
    }

    private ActualState readBack(ActualState before, List<RuntimeApiCommand> sent) throws IOException {
        Set<String> changed = new LinkedHashSet<>();
        sent.forEach(command -> changed.add(command.server().backend()));
        return readAgain(before, changed);
    }

    private ActualState readAgain(ActualState before, Set<String> changed) throws IOException {
        Optional<List<ServerState>> rows = socket.stateTables().rows(before.worker(), changed);
        if (rows.isEmpty()) {
            return refresh();
        }
        ActualState now = before.with(changed, rows.get());
        actual = now;
        return now;
    }

    /**
     * Holds the {@linkplain Hold held} servers down a little longer, if that is due.
     *
     * @return false if HAProxy has to be compared with the plan at once
     */
    boolean renewHolds() throws IOException {
        ActualState last = actual;
        if (last == null || !isRenewalDue()) {
            return true;
        }
        Optional<List<ServerState>> rows = socket.stateTables().rows(last.worker(), records.watched());
        if (rows.isEmpty() || records.cameUp(rows.get(), ticker.nanos())) {
            return false;
        }
        socket.send(records.renew(ticker.nanos()));
        return true;
    }

    /**
     * Begins and ends the {@link Rests} that are due.
     *
     * @return false if HAProxy has to be compared with the plan at once
     */
    boolean glance() throws IOException {
        ActualState last = actual;
        if (last == null || !restsServers()) {
            return true;
        }
        Optional<List<ServerState>> rows = socket.stateTables().rows(last.worker(), rests.backends());
        socket.send(rests.glanced(rows.orElse(List.of()), last, ticker.nanos()));
        return rows.isPresent();
    }

    boolean restsServers() {
        return !rests.backends().isEmpty();
    }

    /** Returns true while a hand-written server is kept out, which takes renewals and which a reload would end. */
    boolean holdsServers() {
        return records.holdsAny();
    }

    boolean isRenewalDue() {
        return records.isRenewalDue(ticker.nanos());
    }

    /** Ends the holds, the weights and the pauses of checks that nothing would end once Outrider has stopped. */
    void handBack() throws IOException {
        endHolds();
        if (actual != null && !records.undoOfWeights(actual, files).isEmpty()) {
            resetWeights(refresh());
        }
    }

    /** Hands back a HAProxy that is too large for a full reading. */
    void stopFollowing() throws IOException {
        ActualState last = actual;
        if (last != null) {
            endHolds();
            Set<String> weighted = new LinkedHashSet<>();
            records.undoOfWeights(last, files)
                    .forEach(reset -> weighted.add(reset.server().backend()));
            resetWeights(last.with(weighted, socket.stateTables().rows(weighted)));
        }
    }

    private void endHolds() throws IOException {
        List<RuntimeApiCommand> todo = new ArrayList<>(records.undoOfHolds());
        todo.addAll(sender.resumptions());
        if (!todo.isEmpty()) {
            socket.send(todo);
        }
    }

    private void resetWeights(ActualState actual) throws IOException {
        sender.send(records.undoOfWeights(actual, files), actual);
        // HAProxy would otherwise also reset a weight that the operator has set since the last reading.
        undoOnExit.leave(List.of(), actual);
        overrides.ifPresent(saved -> saved.save(records.handWritten()));
    }

    private void anotherWorker() {
        sender.workerChanged();
        undoOnExit.close();
        ports.workerChanged();
        stickTables.workerChanged();

        drift.forget();
    }
}
