package org.bolabaden.outrider.api;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.drain.DrainId;
import org.bolabaden.outrider.drain.RemainingSessions;
import org.bolabaden.outrider.haproxy.SessionCount;
import org.bolabaden.outrider.peers.Peer;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.stages.Stages;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Drains as JSON, with what HAProxy still has open for them: public surface, changed on purpose only. */
@RegisterForReflection
public final class DrainsJson {
    private DrainsJson() {}

    /**
     * Something that takes no new sessions.
     *
     * @param target a node, a service, or {@code service/host:port}
     * @param kind {@code node}, {@code service} or {@code backend}
     * @param reason what for; absent: nobody said
     * @param until when it ends by itself; absent: it does not
     * @param forced whether it holds although nobody else can serve
     * @param by the node on which it was made
     * @param sessions what HAProxy still has open there; absent: it does not tell
     * @param serving the backends of it that HAProxy gives new sessions all the same: nobody else can serve, or it was not
     *     told yet; absent with the sessions
     * @param peers how it stands on the other nodes, where there are any
     * @param warnings why moving a primary for it may have lost writes; in the answer to that request alone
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
            Optional<List<String>> warnings) {

        Drain warning(List<String> all) {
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
                    Optional.of(all).filter(some -> !some.isEmpty()));
        }
    }

    /**
     * A drain on another node, as that one said last.
     *
     * @param node which
     * @param up whether its sidecar answers
     * @param inForce whether it knows of the drain
     * @param sessions what its HAProxy still has open; absent: it does not tell
     * @param serving whether its HAProxy still gives it new ones
     */
    public record DrainThere(String node, boolean up, boolean inForce, Optional<Long> sessions, boolean serving) {}

    /**
     * How something shall be drained; all of it may be left out.
     *
     * @param reason what for: one line of at most 200 characters
     * @param time how long, {@code 1s} to {@code 365d}, such as {@code 30m}; absent: for good
     * @param force drain it though it has the last healthy backend of a service, or a primary
     * @param movePrimary have another primary elected before, where it has one that sentinels follow
     */
    @Schema(name = "DrainRequest")
    public record DrainRequest(
            Optional<String> reason,
            @Schema(name = "for") Optional<String> time,
            Optional<Boolean> force,
            @Schema(name = "move_primary") Optional<Boolean> movePrimary) {}

    static List<Drain> drains(Stages stages) {
        return drains(stages, stages.drains().inForce().isEmpty() ? Map.of() : stages.busy());
    }

    /** Without what HAProxy knows, which costs a question. */
    static List<Drain> withoutSessions(Stages stages) {
        return drains(stages, Map.of());
    }

    private static List<Drain> drains(Stages stages, Map<BackendId, SessionCount.Busy> busy) {
        return stages.drains().inForce().all().stream()
                .map(drain -> drain(drain, stages, busy))
                .toList();
    }

    static Drain drain(
            org.bolabaden.outrider.drain.Drain drain, Stages stages, Map<BackendId, SessionCount.Busy> busy) {
        Map<BackendId, SessionCount.Busy> servers = new TreeMap<>();
        drain.target().among(stages.services()).stream()
                .filter(busy::containsKey)
                .forEach(backend -> servers.put(backend, busy.get(backend)));
        Optional<Map<BackendId, SessionCount.Busy>> open = Optional.of(servers).filter(known -> !known.isEmpty());
        return new Drain(
                drain.target().toString(),
                drain.target().kind().word(),
                drain.reason(),
                drain.since(),
                drain.until(),
                drain.forced(),
                drain.by().value(),
                open.map(known -> known.values().stream()
                        .mapToLong(SessionCount.Busy::sessions)
                        .sum()),
                open.map(known -> known.entrySet().stream()
                        .filter(server -> server.getValue().serving())
                        .map(server -> server.getKey().toString())
                        .toList()),
                stages.peers().fleet().members().stream()
                        .map(peer -> there(drain.id(), peer))
                        .toList(),
                Optional.empty());
    }

    private static DrainThere there(DrainId drain, Peer peer) {
        Optional<RemainingSessions> left =
                peer.view().flatMap(view -> Optional.ofNullable(view.left().get(drain)));
        return new DrainThere(
                peer.node().value(),
                peer.up(),
                left.isPresent(),
                left.flatMap(RemainingSessions::sessions),
                left.map(RemainingSessions::serving).orElse(false));
    }
}
