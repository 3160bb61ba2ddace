package org.bolabaden.outrider.apply.haproxy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.apply.haproxy.Command.AddServer;
import org.bolabaden.outrider.apply.haproxy.Command.CountSessions;
import org.bolabaden.outrider.apply.haproxy.Command.HealthUp;
import org.bolabaden.outrider.apply.haproxy.Command.SetFullWeight;
import org.bolabaden.outrider.apply.haproxy.Command.SetWeight;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.support.observe.EventSink;
import org.jspecify.annotations.Nullable;

/**
 * Makes one HAProxy match a plan: it computes the difference, sends it and reads back, for at most three rounds. It
 * remembers what cannot be read from HAProxy: the mapping, refusals and static algorithms. Confined to the applier's
 * thread.
 */
final class StateSync {
    private static final int ROUNDS = 3;
    // The pause before commands are sent again, since HAProxy 3.x changes a server's address a little after it replies.
    private static final long SETTLE_NANOS = 10_000_000;

    private final RuntimeSocket socket;
    private final Ticker ticks;
    private final ApplierListener listener;
    private final RejectedCommands rejected;
    private final CheckConflicts conflicts;
    private final HaproxyWarnings warnings;
    private final ServerAdditions additions;
    private final RemovedServers removed;
    private final SinglePrimaryListener primaryListener;
    private final PrimarySwitchDetector switches = new PrimarySwitchDetector();
    private final Map<ServerRef, Integer> counted = new HashMap<>();
    private final Set<String> fixedWeights = new HashSet<>();
    private final ProxyChecks checks = new ProxyChecks();
    private final OwnServerChanges changed;
    private final HeldServers holds = new HeldServers();
    // The servers whose checks we have paused while they are being removed.
    private final Set<ServerRef> paused = new HashSet<>();
    // The backup servers that we added. The table of states does not show them, and statistics are read only at times.
    private final Set<ServerRef> addedBackups = new HashSet<>();
    private final PlanTranslator translator = new PlanTranslator(checks);
    private @Nullable ActualState actual;
    private @Nullable Plan proven;
    private DesiredState asProven = new DesiredState(List.of());
    private long delivered;
    private boolean refused;
    private boolean upgraded;
    private Optional<OwnChangesFile> file = Optional.empty();
    private volatile @Nullable Comparison comparison;

    StateSync(
            RuntimeSocket socket,
            ConfigurationFiles configuration,
            EventSink events,
            ApplierListener listener,
            SinglePrimaryListener primaryListener,
            Ticker ticks) {
        this.changed = new OwnServerChanges(configuration.isRendered());
        this.socket = socket;
        this.ticks = ticks;
        this.listener = listener;
        this.rejected = new RejectedCommands(events);
        this.conflicts = new CheckConflicts(events);
        this.warnings = new HaproxyWarnings(events);
        this.additions = new ServerAdditions(configuration, events);
        this.removed = new RemovedServers(events);
        this.primaryListener = primaryListener;
    }

    /** Notes that the previous release kept dead servers in maintenance, so the maintenance found first is ours. */
    void upgraded() {
        upgraded = true;
    }

    /** Keeps our changes in this file. Call it before the first reading. */
    void rememberIn(OwnChangesFile changes) {
        file = Optional.of(changes);
    }

    /** Waits until our changes are on the disk. */
    void finishSaving() {
        file.ifPresent(OwnChangesFile::close);
    }

    /** Returns the result of the last sync. Any thread may call it. */
    Optional<Comparison> comparison() {
        return Optional.ofNullable(comparison);
    }

    /** Returns HAProxy's state as last read. */
    Optional<ActualState> actual() {
        return Optional.ofNullable(actual);
    }

    /** Returns the mapping of the registry's backends to HAProxy's servers from the last sync. */
    ServerMapping binding() {
        return translator.mapping();
    }

    /** Reads HAProxy's whole state again. */
    ActualState refresh() throws IOException {
        ActualState now = ActualState.read(socket);
        ActualState before = actual;
        if (before != null && before.worker().pid() != now.worker().pid()) {
            anotherWorker();
        }
        checks.observe(now);
        removed.read(now, ticks.nanos());
        if (before == null) {
            file.ifPresent(saved -> changed.restore(saved.read(), now));
        }
        changed.observe(now);
        if (upgraded && before == null) {
            changed.inheritAll(now);
            upgraded = false;
        }
        rejected.retry();
        additions.retry();
        addedBackups.clear();
        actual = now;
        return now;
    }

    /** Records that the rendered files of all plans up to this number have been loaded, or have failed. */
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
        proven = null;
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
        ActualState found = actual != null ? actual : refresh();
        DesiredState desired = desired(plan, found);
        SinglePrimaryBackends exclusive = SinglePrimaryBackends.of(desired);
        // The session cutter is told before HAProxy, so that it does not cut the server that is about to be offered.
        primaryListener.wanted(exclusive);
        counted.clear();
        Outcome outcome = converge(plan, desired, found);
        ActualState now = actual != null ? actual : found;
        switches.observe(exclusive, found, now).forEach(move -> primaryListener.switched(move, counted));
        return outcome;
    }

    private Outcome converge(Plan plan, DesiredState first, ActualState found) throws IOException {
        ActualState state = found;
        DesiredState desired = first;
        int sent = 0;
        for (int round = 0; ; round++) {
            List<Command> todo = todo(plan, desired, state);
            if (round == 0) {
                conflicts.observe(desired, state, plan, ticks.nanos());
                drift(plan, desired, state, todo);
            }
            if (todo.isEmpty() || round == ROUNDS) {
                proven = todo.isEmpty() ? plan : null;
                asProven = desired;
                holds.follow(desired, state, changed, ticks.nanos());
                file.ifPresent(saved -> saved.save(changed.handWritten()));
                comparison = new Comparison(plan, binding(), desired, state);
                return new Outcome(sent, todo.isEmpty(), refused);
            }
            if (round > 0) {
                ticks.rest(SETTLE_NANOS);
            }
            sent += todo.size();
            send(todo);
            ActualState before = state;
            state = readBack(before, todo);
            if (!state.servers().keySet().equals(before.servers().keySet())) {
                desired = desired(plan, state);
            }
        }
    }

    private DesiredState desired(Plan plan, ActualState state) {
        DesiredState desired = translator.desired(plan, state, addedBackups);
        warnings.observe(plan, binding(), delivered);
        return desired;
    }

    private List<Command> todo(Plan plan, DesiredState desired, ActualState state) {
        long now = ticks.nanos();
        changed.inherit(desired, state);
        removed.wanted(desired, now);
        ObservedLimits limits = new ObservedLimits(
                fixedWeights,
                ref -> conflicts.mayOverrule(ref, now),
                checks::onlyConnect,
                changed,
                removed::isDrained,
                holds::cannotHold);
        List<Command> difference = ServerDiff.difference(desired, state, limits);
        List<Command> todo = new ArrayList<>(additions.completed(difference, plan, binding(), state, delivered));
        LeftoverChanges.find(changed.handWritten(), plan, desired, binding())
                .forEach((ref, change) ->
                        state.server(ref).ifPresent(server -> todo.addAll(LeftoverChanges.undo(change, server))));
        todo.removeIf(holds::isFutile);
        Set<ServerRef> absent = new HashSet<>();
        todo.stream()
                .filter(command -> command instanceof AddServer && rejected.holds(command))
                .forEach(command -> absent.add(command.server()));
        boolean held = todo.removeIf(command -> rejected.holds(command) || absent.contains(command.server()));
        refused = held || additions.held();
        return additions.sparing(absent, todo);
    }

    private void drift(Plan plan, DesiredState desired, ActualState state, List<Command> todo) {
        if (todo.isEmpty() || !plan.equals(proven)) {
            return;
        }
        Map<ServerRef, DesiredState.Server> before = asProven.byRef();
        Map<ServerRef, DesiredState.Server> now = desired.byRef();
        List<Command> drifted = todo.stream()
                .filter(command -> command.setting()
                        && !rejected.known(command)
                        && !follows(command, before.get(command.server()), now.get(command.server())))
                .filter(command -> !removed.isDrained(command.server()) && !answersACheck(command, state))
                .toList();
        if (!drifted.isEmpty()) {
            listener.drift(drifted.size());
            warnings.drift(drifted, desired, state);
        }
    }

    /** Returns true if the command follows from a result of HAProxy's own check, which is no change by hand. */
    private boolean answersACheck(Command command, ActualState state) {
        return holds.cannotHold(command.server())
                || (command instanceof Command.HealthDown
                        && state.server(command.server())
                                .filter(server -> server.checkEnabled() || server.agentEnabled())
                                .isPresent());
    }

    /**
     * Returns true if the command sets a weight whose desired value has changed under the same plan, because HAProxy
     * found other servers up or down. Such a command is not reported as drift.
     */
    private static boolean follows(
            Command command, DesiredState.@Nullable Server before, DesiredState.@Nullable Server now) {
        return (command instanceof SetWeight || command instanceof SetFullWeight)
                && before != null
                && now != null
                && !before.weight().equals(now.weight());
    }

    private void send(List<Command> todo) throws IOException {
        int refused = 0;
        Set<ServerRef> absent = new HashSet<>();
        List<Command> additions =
                todo.stream().filter(command -> command instanceof AddServer).toList();
        refused += judge(additions, socket.send(additions), absent);
        List<Command> present = todo.stream()
                .filter(command -> !(command instanceof AddServer) && !absent.contains(command.server()))
                .toList();
        List<Command> rest = this.additions.sparing(absent, present);
        refused += judge(rest, socket.send(rest), absent);
        listener.commands(additions.size() + rest.size() - refused, refused);
    }

    private int judge(List<Command> commands, List<RuntimeReply> replies, Set<ServerRef> absent)
            throws UnreadableReplyException {
        int refused = 0;
        for (int i = 0; i < commands.size(); i++) {
            RuntimeReply reply = replies.get(i);
            if (reply.accepted()) {
                accepted(commands.get(i), reply.text());
            } else {
                refused++;
                refused(commands.get(i), reply.text(), absent);
            }
        }
        return refused;
    }

    private void accepted(Command command, String text) throws UnreadableReplyException {
        rejected.accepted(command);
        changed.accepted(command);
        if (command instanceof HealthUp) {
            conflicts.overruled(command.server(), ticks.nanos());
        } else if (command instanceof AddServer add && add.backup()) {
            addedBackups.add(add.server());
        } else if (command instanceof Command.DisableHealth) {
            paused.add(command.server());
        } else if (command instanceof Command.EnableHealth || command instanceof Command.DeleteServer) {
            paused.remove(command.server());
        } else if (command instanceof CountSessions) {
            Map<ServerRef, Integer> sessions = CurrentWorker.count(text);
            counted.putAll(sessions.isEmpty() ? lastCounted(command.server().backend()) : sessions);
        }
    }

    /**
     * Returns the backend's session counts from the last full reading. They are needed when a frontend has the same
     * name, since HAProxy then does not report the backend by name.
     */
    private Map<ServerRef, Integer> lastCounted(String backend) {
        Map<ServerRef, Integer> sessions = new HashMap<>();
        if (actual != null) {
            actual.serverStats().forEach((server, row) -> {
                if (server.backend().equals(backend)) {
                    sessions.put(server, (int) Math.min(row.sessions(), Integer.MAX_VALUE));
                }
            });
        }
        return sessions;
    }

    private void refused(Command command, String text, Set<ServerRef> absent) {
        if (command instanceof SetWeight && text.contains("static LB algorithm")) {
            // This backend's algorithm accepts only weights of 0 % or 100 %. Remember that for the next attempt.
            fixedWeights.add(command.server().backend());
            return;
        }
        if (text.contains("tracking server")) {
            holds.tracks(command.server());
            return;
        }
        rejected.refused(command, text);
        if (command instanceof AddServer) {
            absent.add(command.server());
        }
    }

    private ActualState readBack(ActualState before, List<Command> sent) throws IOException {
        Set<String> changed = new LinkedHashSet<>();
        sent.forEach(command -> changed.add(command.server().backend()));
        boolean all = changed.size() > ActualState.FEW_BACKENDS;
        List<String> questions = new ArrayList<>(List.of("show info"));
        if (all) {
            questions.add("show servers state");
        } else {
            changed.forEach(backend -> questions.add("show servers state " + backend));
        }
        List<String> answers = socket.ask(questions.toArray(String[]::new));
        if (WorkerInfo.parse(answers.getFirst()).pid() != before.worker().pid()) {
            return refresh();
        }
        ActualState now = before.with(all ? before.backends() : changed, rows(answers));
        actual = now;
        return now;
    }

    /**
     * Holds the {@link HeldServers} down a little longer, if that is due.
     *
     * @return false if HAProxy has to be compared with the plan at once
     */
    boolean renewHolds() throws IOException {
        ActualState last = actual;
        if (last == null || !holds.isDue(ticks.nanos())) {
            return true;
        }
        List<String> questions = new ArrayList<>(List.of("show info"));
        holds.watched().forEach(backend -> questions.add("show servers state " + backend));
        List<String> answers = socket.ask(questions.toArray(String[]::new));
        if (WorkerInfo.parse(answers.getFirst()).pid() != last.worker().pid()
                || holds.cameUp(rows(answers), ticks.nanos())) {
            return false;
        }
        socket.send(holds.renew(ticks.nanos()));
        return true;
    }

    /** Parses the tables of states that follow the answer to {@code show info}. */
    private static List<ServerState> rows(List<String> answers) throws UnreadableReplyException {
        List<ServerState> rows = new ArrayList<>();
        for (String answer : answers.subList(1, answers.size())) {
            rows.addAll(ServerState.parse(answer));
        }
        return rows;
    }

    /** Ends the holds and the pauses of checks that nothing would end once Outrider has stopped. */
    void handBack() throws IOException {
        List<Command> todo = new ArrayList<>(holds.handBack());
        paused.forEach(server -> todo.add(new Command.EnableHealth(server)));
        if (!todo.isEmpty()) {
            socket.send(todo);
        }
    }

    private void anotherWorker() {
        paused.clear();
        holds.forget();
        rejected.forget();
        fixedWeights.clear();
        proven = null;
    }
}
