package org.bolabaden.outrider.core.haproxy.sync;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.RecognizableWeightScaler;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.support.observe.MemoizedResult;

/**
 * Keeps a {@link ServerRecord} for each server of which anything is remembered, and hands it the events that concern
 * it. Confined to the reconcile loop's thread.
 */
final class ServerRecords {
    private static final long MIN_RENEWAL_GAP = Duration.ofMillis(100).toNanos();

    private final Map<ServerRef, ServerRecord> records = new HashMap<>();
    private final MemoizedResult<Map<ServerRef, ServerView.Planned>> index = new MemoizedResult<>();
    private Map<ServerRef, ServerView.Planned> planned = Map.of();
    // The servers that have a hold, in the plan's order.
    private List<ServerRef> held = List.of();
    private long renewedAt;

    ServerRecord of(ServerRef server) {
        return records.getOrDefault(server, ServerRecord.NONE);
    }

    void take(ServerRef server, ServerEvent event) {
        ServerRecord next = ServerTransitions.next(of(server), event);
        if (next.equals(ServerRecord.NONE)) {
            records.remove(server);
        } else {
            records.put(server, next);
        }
    }

    private void tell(Collection<ServerRef> further, Function<ServerRef, ServerEvent> event) {
        all(further).forEach(server -> take(server, event.apply(server)));
    }

    /** Returns these servers, followed by the others that have a record. */
    private Set<ServerRef> all(Collection<ServerRef> first) {
        Set<ServerRef> all = new LinkedHashSet<>(first);
        all.addAll(records.keySet());
        return all;
    }

    /** An event goes to a server without a record only if it can begin one, since HAProxy may have thousands. */
    private List<ServerRef> plannedIf(Predicate<ServerView.Planned> test) {
        return planned.values().stream()
                .filter(test)
                .map(one -> one.server().ref())
                .toList();
    }

    private ServerView view(ServerRef server, ServerView.Reading reading) {
        return new ServerView(server, Optional.ofNullable(planned.get(server)), reading);
    }

    /** Finds the changes that the previous process has left in HAProxy. */
    void start(Optional<ServerOverridesFile> overrides, ActualState actual) {
        overrides
                .map(ServerOverridesFile::read)
                .ifPresent(saved -> tell(
                        actual.servers().keySet(),
                        server -> new ServerEvent.Restored(
                                saved.map(all -> all.getOrDefault(server, OutriderServerOverride.NONE)),
                                actual.server(server))));
        read(actual);
        newWorker(Map.of(), actual);
    }

    void read(ActualState actual) {
        tell(List.of(), server -> new ServerEvent.Read(actual.server(server)));
    }

    /** The backups of a backend are a pool of their own. */
    void newWorker(Map<ServerRef, ServerState> before, ActualState actual) {
        Function<ServerRef, List<Object>> pool = server -> List.of(server.backend(), actual.backup(server));
        Set<List<Object>> weighted = actual.servers().values().stream()
                .filter(now -> RecognizableWeightScaler.isMarked(now) || Traces.hadTheMark(of(now.ref())))
                .map(now -> pool.apply(now.ref()))
                .collect(Collectors.toSet());
        tell(
                actual.servers().keySet(),
                server -> new ServerEvent.NewWorker(
                        Optional.ofNullable(before.get(server)),
                        actual.server(server),
                        weighted.contains(pool.apply(server))));
    }

    /** Takes the translation that the next events are about, and returns true if {@link #overruled} has changed. */
    boolean translated(DesiredState desired, ServerView.Reading reading) {
        Map<ServerRef, String> before = overruled();
        follow(desired);
        tell(plannedIf(one -> one.pool().handWritten()), server -> new ServerEvent.Translated(view(server, reading)));
        return !before.equals(overruled());
    }

    private void follow(DesiredState desired) {
        planned = index.of(List.of(desired), () -> {
            Map<ServerRef, ServerView.Planned> all = new LinkedHashMap<>();
            desired.pools()
                    .forEach(pool -> pool.servers()
                            .forEach(server -> all.put(server.ref(), new ServerView.Planned(pool, server))));
            return all;
        });
    }

    void compared(DesiredState desired, ServerView.Reading reading) {
        follow(desired);
        Set<ServerRef> replicas = desired.pools().stream()
                .flatMap(pool -> ourReplicas(pool).stream())
                .collect(Collectors.toSet());
        tell(
                plannedIf(one -> one.pool().handWritten()),
                server -> new ServerEvent.Compared(view(server, reading), replicas.contains(server)));
        desired.pools()
                .forEach(pool -> pool.unlisted()
                        .keySet()
                        .forEach(server -> take(
                                server,
                                new ServerEvent.Unlisted(
                                        pool.servers().getFirst().backend()))));
    }

    private List<ServerRef> ourReplicas(DesiredState.Pool pool) {
        if (!pool.handWritten() || !pool.singlePrimary()) {
            return List.of();
        }
        List<ServerRef> out = pool.servers().stream()
                .map(DesiredState.Server::ref)
                .filter(server -> of(server).traces().foundInMaintenance())
                .toList();
        return out.size() >= pool.servers().size() - 1 ? out : List.of();
    }

    void checked(ServerView.Reading reading, DisputeReporter reporter) {
        for (ServerRef server : all(plannedIf(one -> reading.actual()
                .server(one.server().ref())
                .filter(ServerState::checkedDown)
                .isPresent()))) {
            boolean open = of(server).check().dispute().open();
            take(server, new ServerEvent.Checked(view(server, reading)));
            if (open != of(server).check().dispute().open()) {
                reporter.changed(view(server, reading), !open);
            }
        }
    }

    /** Returns the commands that would undo the holds which these begin. */
    List<RuntimeApiCommand> undoOf(List<RuntimeApiCommand> commands, ServerView.Reading reading) {
        return commands.stream()
                .flatMap(command -> Hold.undoOf(command, view(command.server(), reading)).stream())
                .toList();
    }

    void sending(List<RuntimeApiCommand> commands, ServerView.Reading reading) {
        commands.forEach(command ->
                take(command.server(), new ServerEvent.Sending(command, view(command.server(), reading))));
    }

    void settled(ServerView.Reading reading) {
        if (renewals().isEmpty()) {
            renewedAt = reading.nanos();
        }
        List<ServerRef> further = Stream.concat(
                        plannedIf(
                                one -> one.pool().handWritten() || one.server().isHeld())
                                .stream(),
                        foreignWeights(reading.actual()).stream())
                .toList();
        tell(further, server -> new ServerEvent.Settled(view(server, reading)));
        held = planned.keySet().stream()
                .filter(server -> !of(server).hold().equals(Hold.NONE))
                .toList();
    }

    /** Returns true while a server is kept out, which takes renewals and which a reload would end. */
    boolean holdsAny() {
        return !held.isEmpty();
    }

    boolean isRenewalDue(long nanos) {
        return !renewals().isEmpty() && nanos - renewedAt >= MIN_RENEWAL_GAP;
    }

    /** Returns the backends that have to be read before a renewal, since it would hide that a server has come up. */
    Set<String> watched() {
        return held.stream()
                .filter(server ->
                        of(server).hold().renewed() || of(server).hold().besidePrimary())
                .map(ServerRef::backend)
                .collect(Collectors.toSet());
    }

    /** Takes the rows of the watched backends, and returns true if a held server has come up. */
    boolean cameUp(List<ServerState> rows, long nanos) {
        boolean any = false;
        for (ServerState now : rows) {
            Hold hold = of(now.ref()).hold();
            boolean besidePrimary = hold.besidePrimary() && now.serving();
            if (besidePrimary) {
                take(now.ref(), new ServerEvent.CameUp(renewedAt, nanos));
            }
            any |= besidePrimary || (hold.renewed() && now.operational() != 0);
        }
        return any;
    }

    /** Returns the commands that hold the servers down a little longer. */
    List<RuntimeApiCommand> renew(long nanos) {
        renewedAt = nanos;
        tell(List.of(), _ -> new ServerEvent.Renewed(nanos));
        return renewals();
    }

    private List<RuntimeApiCommand> renewals() {
        return held.stream()
                .filter(server -> of(server).hold().renewed())
                .<RuntimeApiCommand>map(RuntimeApiCommand.HealthDown::new)
                .toList();
    }

    /** Returns the commands that end the holds which would outlast Outrider. */
    List<RuntimeApiCommand> undoOfHolds() {
        return held.stream()
                .flatMap(server -> of(server).hold().undo().stream())
                .toList();
    }

    /** Returns the commands that undo our weights in the user's own file, backend by backend. */
    List<RuntimeApiCommand> undoOfWeights(ActualState actual, HaproxyFiles files) {
        return handWritten().keySet().stream()
                .filter(server -> !files.isRendered(server))
                .filter(server -> actual.server(server)
                        .filter(now -> now.weight() > 0 && of(server).hasOurWeight(now))
                        .isPresent())
                .sorted(Comparator.comparing(ServerRef::toString))
                .<RuntimeApiCommand>map(server -> new RuntimeApiCommand.SetFullWeight(server, true))
                .toList();
    }

    /** Returns our changes to the servers of hand-written backends. */
    Map<ServerRef, OutriderServerOverride> handWritten() {
        return records.entrySet().stream()
                .filter(one -> one.getValue().isChangedInUsersBackend())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().override()));
    }

    /** Returns the servers whose weights an operator or an agent has set. */
    Set<ServerRef> foreignWeights(ActualState actual) {
        return actual.servers().values().stream()
                .filter(now -> of(now.ref()).hasForeignWeight(now))
                .map(ServerState::ref)
                .collect(Collectors.toSet());
    }

    /** Returns what the operator has done to each server whose whole backend is to be left alone. */
    Map<ServerRef, String> overruled() {
        Map<ServerRef, String> all = new HashMap<>();
        records.forEach(
                (server, record) -> record.overrules().description(server).ifPresent(what -> all.put(server, what)));
        return all;
    }
}
