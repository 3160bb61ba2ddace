package org.bolabaden.outrider.core.report.api.json;

import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.sessions.BackendSessionCounter;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.DrainPurpose;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.operate.DrainedSessions;
import org.bolabaden.outrider.core.plan.Routing;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Drains as JSON, with their open sessions in the proxies. This is public API: change it only on purpose. */
@RegisterForReflection
@Singleton
public final class DrainsJson {
    private final RunningConfiguration configuration;
    private final Routing routing;
    private final DrainManager drainManager;
    private final DrainedSessions drainedSessions;
    private final ServiceDetails serviceDetails;

    DrainsJson(
            Routing routing,
            DrainManager drainManager,
            DrainedSessions drainedSessions,
            ServiceDetails serviceDetails,
            RunningConfiguration configuration) {
        this.configuration = configuration;
        this.routing = routing;
        this.drainManager = drainManager;
        this.drainedSessions = drainedSessions;
        this.serviceDetails = serviceDetails;
    }

    /**
     * A drain: a node, service or backend that takes no new sessions.
     *
     * @param target a node, a service, or {@code service/host:port}
     * @param kind {@code node}, {@code service} or {@code backend}
     * @param reason why it was made; absent if none was given
     * @param until when the drain expires; absent if it does not
     * @param forced whether it holds even if no other backend can serve
     * @param by the node on which it was made
     * @param sessions the sessions that HAProxy and Traefik still have open to the target; absent if neither says
     * @param serving the target's backends that still get new sessions, because no other can serve or a proxy was not
     *     updated yet; absent if the sessions are
     * @param peers the drain's state on the other nodes, if there are any
     * @param warnings why moving a primary may have lost writes, or why sessions are not counted; only in the response
     *     to that request
     * @param closes the maintenance page that clients get; absent unless a site is drained by its name
     * @param dryRun present if this node is in a dry run, so that the drain moves no client in its HAProxy
     * @param purpose absent unless Outrider has made it itself
     */
    public record Drain(
            String target,
            String kind,
            Optional<String> reason,
            Instant since,
            Optional<Instant> until,
            boolean forced,
            String by,
            Optional<Long> sessions,
            Optional<List<String>> serving,
            List<DrainThere> peers,
            Optional<List<String>> warnings,
            Optional<ClosedSite> closes,
            Optional<Boolean> dryRun,
            Optional<DrainPurpose> purpose) {

        public Drain warning(List<String> all) {
            return new Drain(
                    target,
                    kind,
                    reason,
                    since,
                    until,
                    forced,
                    by,
                    sessions,
                    serving,
                    peers,
                    Optional.of(all).filter(some -> !some.isEmpty()),
                    closes,
                    dryRun,
                    purpose);
        }
    }

    /**
     * A site whose clients get the maintenance page.
     *
     * @param site the name by which it was drained
     * @param message the page's text; absent for the usual one
     * @param look how the operator can still reach the application; absent while it has no container
     */
    public record ClosedSite(String site, Optional<String> message, Optional<String> look) {}

    /**
     * The state of a drain on another node, as that node last reported it.
     *
     * @param node the other node
     * @param up whether its sidecar answers
     * @param inForce whether it knows of the drain
     * @param sessions the sessions that its proxies still have open; absent if they do not say
     * @param serving whether one of its proxies still gives the target new sessions
     */
    public record DrainThere(String node, boolean up, boolean inForce, Optional<Long> sessions, boolean serving) {}

    /**
     * The options of a drain, all of which may be left out.
     *
     * @param reason the drain's purpose: one line of at most 200 characters
     * @param time how long it lasts, {@code 1s} to {@code 365d}, such as {@code 30m}; absent for no limit
     * @param force drain even the last healthy backend of a service, or a primary
     * @param acceptDowntime drain although the target has last copies, which serve until they stop
     * @param movePrimary have the Sentinels elect another primary first, if the target has one that they monitor
     * @param message the text of a site's maintenance page: one line of at most 200 characters
     */
    @Schema(name = "DrainRequest")
    public record DrainRequest(
            Optional<String> reason,
            @Schema(name = "for") Optional<String> time,
            Optional<Boolean> force,
            @Schema(name = "accept_downtime") Optional<Boolean> acceptDowntime,
            @Schema(name = "move_primary") Optional<Boolean> movePrimary,
            Optional<String> message) {}

    public List<Drain> drains() {
        return drains(drainManager.inForce().isEmpty() ? Map.of() : drainedSessions.all());
    }

    /** Returns the drains without their session counts, which would cost a query to HAProxy. */
    List<Drain> withoutSessions() {
        return drains(Map.of());
    }

    private List<Drain> drains(Map<BackendId, BackendSessionCounter.Busy> busy) {
        return drainManager.inForce().all().stream()
                .map(drain -> drain(drain, busy))
                .toList();
    }

    public Drain drain(
            org.bolabaden.outrider.core.health.drain.Drain drain, Map<BackendId, BackendSessionCounter.Busy> busy) {
        Map<BackendId, BackendSessionCounter.Busy> servers = new TreeMap<>();
        List<BackendId> drained = drain.target().among(routing.drainable());
        drained.stream().filter(busy::containsKey).forEach(backend -> servers.put(backend, busy.get(backend)));
        // A node without backends has no sessions, although HAProxy says nothing of it.
        Optional<Map<BackendId, BackendSessionCounter.Busy>> open =
                Optional.of(servers).filter(known -> !known.isEmpty() || drained.isEmpty());
        Optional<Service> closed = drain.closure().isPresent() && drain.target() instanceof DrainTarget.OfService of
                ? configuration.services().service(of.service())
                : Optional.empty();
        return new Drain(
                drain.target().toString(),
                drain.target().kind().word(),
                drain.reason(),
                drain.since(),
                drain.until(),
                drain.forced(),
                drain.by().value(),
                open.map(known -> known.values().stream()
                        .mapToLong(BackendSessionCounter.Busy::sessions)
                        .sum()),
                open.map(known -> known.entrySet().stream()
                        .filter(server -> server.getValue().serving())
                        .map(server -> server.getKey().toString())
                        .toList()),
                serviceDetails.onPeers(drain.id(), closed),
                Optional.empty(),
                drain.closure()
                        .map(closure -> new ClosedSite(
                                closure.site(), closure.message(), closed.flatMap(serviceDetails::bypass))),
                Optional.of(true).filter(_ -> configuration.settings().haproxy().observed()),
                Optional.of(drain.purpose()).filter(own -> !own.equals(DrainPurpose.NONE)));
    }
}
