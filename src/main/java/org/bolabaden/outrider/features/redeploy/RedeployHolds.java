package org.bolabaden.outrider.features.redeploy;

import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.haproxy.sessions.HoldTable;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.ReleasePace;
import org.bolabaden.outrider.core.health.drain.SiteHold;
import org.bolabaden.outrider.core.health.drain.SiteHolds;
import org.bolabaden.outrider.core.operate.OperatorCommandExecutor;
import org.bolabaden.outrider.features.fleet.LocalCopies;
import org.bolabaden.outrider.features.fleet.TraefikDrainProgress;
import org.bolabaden.outrider.features.fleet.docker.DockerContainerWatcher;
import org.bolabaden.outrider.features.fleet.docker.DockerFilter;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Takes a {@link SiteHold} through the steps of a redeploy: lock, hold, release and end. Each step changes the plan,
 * and returns when the peers or the proxies are seen to follow. Blocks; safe for use by several threads.
 */
@Singleton
public final class RedeployHolds {
    /** A redeploy that is killed stops renewing its hold, which then ends within this time. */
    public static final Duration LEASE = Duration.ofSeconds(15);

    // HAProxy lets the requests go first, since a node that is alone then closes its listener.
    private static final Duration AFTER_HAPROXY = Duration.ofSeconds(2);
    // The other nodes' checks need some seconds to find the new container.
    private static final Duration FOR_PEERS_CHECKS = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(12);
    private static final Duration MAX_DRAIN = Duration.ofSeconds(30);
    private static final Duration FOR_THE_QUEUE = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(150);

    private final DockerContainerWatcher docker;
    private final LocalCopies localCopies;
    private final EventLog eventLog;
    private final RunningConfiguration configuration;
    private final PeerReportTracker peerTracker;
    private final TraefikDrainProgress traefikSessions;
    private final OperatorCommandExecutor operator;
    private final SiteHolds holds;
    private final HoldConditions conditions;
    private final Map<String, HoldTable.Counts> counted = new ConcurrentHashMap<>();
    private final Map<String, Map<String, LocalCopies.Tally>> atRelease = new ConcurrentHashMap<>();
    // Keeps a renewal from undoing a release.
    private final Object leases = new Object();

    /** A step cannot be taken. The message is for the operator. */
    public static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }

    /**
     * A redeploy that has its lock.
     *
     * @param notHeld why each of the other services that were to be held cannot be
     */
    public record Locked(SiteHold hold, Map<ServiceName, String> notHeld) {}

    private interface Test {
        Optional<String> fault() throws InterruptedException;
    }

    RedeployHolds(
            DockerContainerWatcher docker,
            DrainManager drainManager,
            PeerReportTracker peerTracker,
            TraefikDrainProgress traefikSessions,
            OperatorCommandExecutor operator,
            HoldConditions conditions,
            RunningConfiguration configuration,
            EventLog eventLog,
            LocalCopies localCopies) {
        this.docker = docker;
        this.localCopies = localCopies;
        this.eventLog = eventLog;
        this.configuration = configuration;
        this.peerTracker = peerTracker;
        this.traefikSessions = traefikSessions;
        this.operator = operator;
        this.holds = drainManager.holds();
        this.conditions = conditions;
    }

    /**
     * Locks the services on all nodes that answer, and prepares the hold of some. No request waits yet.
     *
     * @throws RefusedException if another redeploy has one of them
     */
    public Locked lock(List<ServiceName> services, List<ServiceName> toHold)
            throws RefusedException, InterruptedException {
        Map<ServiceName, String> notHeld = new TreeMap<>();
        toHold.forEach(service -> conditions.unmetBy(service).ifPresent(why -> notHeld.put(service, why)));
        List<Service> fit = toHold.stream()
                .filter(service -> !notHeld.containsKey(service))
                .flatMap(service -> configuration.services().service(service).stream())
                .toList();
        SiteHold hold = SiteHold.locking(
                        UUID.randomUUID().toString(), configuration.settings().node(), services, List.of())
                .withHeld(names(fit), fit.isEmpty() ? Optional.empty() : Optional.of(conditions.returnListener(fit)));
        claim(hold.endingAt(Instant.now().plus(TIMEOUT).plus(LEASE)));
        renew(hold.id());
        if (hold.returnListener().isPresent()) {
            operator.renderNow();
            renew(hold.id());
            await(() -> conditions.unmetBy(hold.returnListener().orElseThrow())).ifPresent(why -> {
                fit.forEach(service -> notHeld.put(service.name(), why));
                holds.change(hold.id(), own -> own.withHeld(List.of(), Optional.empty()));
            });
        }
        return new Locked(renew(hold.id()), notHeld);
    }

    private static List<ServiceName> names(List<Service> services) {
        return services.stream().map(Service::name).toList();
    }

    /**
     * Of two nodes that claim a service at once, each sees the other's hold no later than its confirmation. The lower
     * id goes on.
     */
    private void claim(SiteHold hold) throws RefusedException, InterruptedException {
        Optional<String> refusal = holds.add(hold).map(rival -> isRunning(hold, rival));
        if (refusal.isEmpty()) {
            operator.awaitNewPlan();
            Predicate<SiteHold> wins = rival -> rival.id().compareTo(hold.id()) < 0;
            await(() ->
                    obstacle(hold).filter(_ -> holds.rivalOf(hold).filter(wins).isEmpty()));
            refusal = obstacle(hold);
        }
        if (refusal.isPresent()) {
            holds.remove(hold.id());
            operator.awaitNewPlan();
            throw new RefusedException(refusal.get());
        }
    }

    private Optional<String> obstacle(SiteHold hold) {
        // The confirmations are read first, so that the rivals are no older than they.
        List<NodeName> unaware = peerTracker.fleet().unawareOf(hold);
        return holds.rivalOf(hold)
                .map(rival -> isRunning(hold, rival))
                .or(() -> unaware.stream()
                        .findFirst()
                        .map(node -> node
                                + " has not confirmed that no redeploy runs there; run 'outrider peers' on that node"));
    }

    private static String isRunning(SiteHold hold, SiteHold rival) {
        ServiceName both = hold.locked().stream()
                .filter(rival.locked()::contains)
                .findFirst()
                .orElseThrow();
        return "a redeploy of " + both + " is running on " + rival.by() + "; wait for its end, which is at most "
                + LEASE.plus(AFTER_HAPROXY).toSeconds() + " s after it was killed";
    }

    /**
     * Extends the hold's lease, here and in HAProxy.
     *
     * @throws RefusedException if it has ended
     */
    public SiteHold renew(String id) throws RefusedException {
        synchronized (leases) {
            Instant end = Instant.now().plus(LEASE);
            SiteHold hold = change(id, own -> own.locked().isEmpty() ? own : own.endingAt(end.plus(AFTER_HAPROXY)));
            if (hold.limit().isPresent()) {
                send(table -> {
                    if (hold.isWaiting()) {
                        table.keep(id, end);
                    }
                    count(table, id);
                });
            }
            return hold;
        }
    }

    private HoldTable.Counts count(HoldTable table, String id) throws IOException {
        counted.keySet().retainAll(holds.inForce().stream().map(SiteHold::id).toList());
        return counted.merge(id, table.counts(id), HoldTable.Counts::orMore);
    }

    private SiteHold change(String id, UnaryOperator<SiteHold> change) throws RefusedException {
        return holds.change(id, change)
                .orElseThrow(
                        () -> new RefusedException("the redeploy's hold has ended, as it does when Outrider restarts"));
    }

    /**
     * Has new requests wait, and lets the running ones finish.
     *
     * @param finish the time for that
     * @return how many are still running for each service that has some
     * @throws RefusedException if the proxies do not follow; no request waits then
     */
    public Map<String, Long> hold(String id, Duration limit, Duration finish)
            throws RefusedException, InterruptedException {
        Map<ServiceName, ReleasePace> paces = new HashMap<>();
        change(id, own -> own).held().forEach(name -> localCopies.pace(name).ifPresent(pace -> paces.put(name, pace)));
        SiteHold hold = change(
                id,
                own -> own.limitedTo(
                        own.returnListener().map(_ -> new SiteHold.Limit(Instant.now(), limit, paces, false))));
        if (hold.limit().isEmpty()) {
            throw new RefusedException("this redeploy has no site that can be held");
        }
        try {
            renew(id);
            if (!traefikFollows(hold, true)) {
                throw new RefusedException(
                        "Traefik has not loaded the router that holds the requests; see 'outrider status'");
            }
        } catch (RefusedException refused) {
            release(id);
            throw refused;
        }
        emit(Event.info("hold_started"), hold, "a redeploy holds its requests for up to " + DurationText.of(limit));
        return awaitRunning(hold, Collections.min(List.of(finish, MAX_DRAIN)));
    }

    private boolean traefikFollows(SiteHold hold, boolean holding) throws InterruptedException {
        operator.renderNow();
        return await(() -> traefikSessions.holds(hold).equals(Optional.of(holding))
                        ? Optional.empty()
                        : Optional.of("not yet"))
                .isEmpty();
    }

    /**
     * A request that is still at its auth server has no connection to the container yet, so one empty reading is not
     * enough.
     */
    private Map<String, Long> awaitRunning(SiteHold hold, Duration timeout) throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        Map<String, Long> running = new TreeMap<>();
        int emptyReadings = 0;
        while (emptyReadings < 2 && !deadline.hasPassed()) {
            Thread.sleep(POLL);
            for (ServiceName name : hold.held()) {
                configuration
                        .services()
                        .service(name)
                        .flatMap(Service::route)
                        .ifPresent(route -> running.put(name.value(), traefikSessions.running(route)));
            }
            running.values().removeIf(requests -> requests == 0);
            emptyReadings = running.isEmpty() ? emptyReadings + 1 : 0;
        }
        return running;
    }

    /**
     * Has a container that Docker calls starting count as healthy, since its health check has passed.
     *
     * @throws RefusedException if Traefik asks Docker itself, and so waits for Docker's verdict
     */
    public void passedEarly(String id, String container) throws RefusedException {
        var _ = change(id, own -> own);
        if (DockerFilter.of(configuration.settings()).isEmpty()) {
            throw new RefusedException("this Traefik asks Docker directly");
        }
        try {
            docker.passedEarly(container);
        } catch (IOException silent) {
            throw new RefusedException(String.valueOf(silent.getMessage()));
        }
    }

    /** Returns what Traefik has counted for the services that the redeploy has locked. */
    public Map<String, LocalCopies.Tally> tallies(String id) throws RefusedException, InterruptedException {
        return localCopies.tallies(change(id, own -> own).locked());
    }

    /** Returns the tallies of the held services from just before their requests went on. Until then only probes have failed. */
    public Map<String, LocalCopies.Tally> talliesAtRelease(String id) {
        return atRelease.getOrDefault(id, Map.of());
    }

    /**
     * Lets the waiting requests of a site with a rate limit go on in turn, and waits some seconds for the last of them.
     *
     * @return how many are still in the queue
     */
    public long pace(String id) throws RefusedException, InterruptedException {
        SiteHold hold = change(id, own -> own);
        SiteHold.Limit limit =
                hold.limit().filter(time -> !time.paces().isEmpty()).orElse(null);
        if (limit == null || Instant.now().getEpochSecond() >= limit.endSecond()) {
            return 0;
        }
        if (hold.isWaiting()) {
            letGo(change(id, own -> own.limitedTo(Optional.of(limit.opened()))), limit);
        }
        try {
            HoldTable table = conditions.table().orElseThrow();
            Deadline deadline = Deadline.after(FOR_THE_QUEUE);
            while (table.queued(id) > 0 && !deadline.hasPassed()) {
                Thread.sleep(POLL);
            }
            return table.queued(id);
        } catch (IOException silent) {
            throw new RefusedException("HAProxy does not say how many requests wait: " + silent.getMessage());
        }
    }

    /** Traefik gets its file first, so that the requests meet the routers of the present plan. */
    private void letGo(SiteHold hold, SiteHold.Limit limit) throws RefusedException, InterruptedException {
        traefikFollows(hold, hold.limit().isPresent());
        atRelease.keySet().retainAll(holds.inForce().stream().map(SiteHold::id).toList());
        if (!atRelease.containsKey(hold.id())) {
            atRelease.put(hold.id(), localCopies.tallies(hold.held()));
        }
        synchronized (leases) {
            send(table -> table.release(hold.id()));
        }
        // Each request notices the release when its pause ends.
        Thread.sleep(limit.pause().plus(POLL));
    }

    /**
     * Lets the waiting requests go on, takes the holding routers away, and returns the counts of now. It may be repeated.
     *
     * @throws RefusedException if it is unknown what has become of some requests
     */
    public HoldTable.Counts release(String id) throws RefusedException, InterruptedException {
        Optional<SiteHold.Limit> limit = change(id, own -> own).limit();
        SiteHold hold = change(id, own -> own.limitedTo(Optional.empty()));
        if (hold.returnListener().isEmpty()) {
            return HoldTable.Counts.NONE;
        }
        if (limit.isPresent()) {
            letGo(hold, limit.get());
        }
        try {
            HoldTable table = conditions.table().orElseThrow();
            HoldTable.Counts counts = count(table, id);
            limit.ifPresent(_ -> emit(
                    Event.info("hold_ended"),
                    hold,
                    counts.waited() + " requests waited, and " + counts.turnedAway() + " got the maintenance page"));
            if (counts.waited() > 0 && !table.isReleased(id)) {
                table.release(id);
                throw new RefusedException("HAProxy was reloaded before all requests had their answer");
            }
            return counts;
        } catch (IOException silent) {
            throw new RefusedException("HAProxy does not say how many requests waited: " + silent.getMessage());
        }
    }

    /**
     * Releases what still waits, and gives the lock back. It waits until the peers know that, since the next command of
     * a rolling update runs on one of them.
     */
    public void end(String id) throws RefusedException, InterruptedException {
        try {
            release(id);

        } finally {
            holds.change(
                    id,
                    own -> own.finished()
                            .endingAt(Instant.now().plus(own.held().isEmpty() ? Duration.ZERO : FOR_PEERS_CHECKS)));
            operator.awaitNewPlan();
            await(() -> peerTracker.fleet().lockedBy(id).stream().findFirst().map(NodeName::toString));
        }
    }

    private interface Command {
        void send(HoldTable table) throws IOException;
    }

    private void send(Command command) throws RefusedException {
        try {
            command.send(conditions.table().orElseThrow(() -> new IOException("haproxy.socket is not set")));
        } catch (IOException failed) {
            throw new RefusedException("HAProxy cannot be told of the hold: " + failed.getMessage());
        }
    }

    private void emit(Event event, SiteHold hold, String reason) {
        hold.held().forEach(service -> eventLog.emit(event.service(service).reason(reason)));
    }

    /** Repeats the test until it passes, or returns its last fault. */
    private static Optional<String> await(Test test) throws InterruptedException {
        Deadline deadline = Deadline.after(TIMEOUT);
        Optional<String> fault = test.fault();
        while (fault.isPresent() && !deadline.hasPassed()) {
            Thread.sleep(POLL);
            fault = test.fault();
        }
        return fault;
    }
}
