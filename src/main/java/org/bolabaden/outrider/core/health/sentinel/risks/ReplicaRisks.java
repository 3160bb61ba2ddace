package org.bolabaden.outrider.core.health.sentinel.risks;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.sentinel.replies.AttachedReplicas;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelReplicaReply;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.support.names.Endpoint;

/** Finds what keeps the replicas of a healthy primary from taking its place. Pure. */
record ReplicaRisks(FailoverReadiness readiness, Endpoint primary) {
    // A copy of many gigabytes takes minutes.
    private static final Duration MAX_COPY = Duration.ofMinutes(10);
    // A Sentinel asks a replica for INFO every 10 s, and is itself asked every 5 s.
    private static final Duration INFO_ROUNDS = Duration.ofSeconds(20);

    Stream<FailoverRisk> all() {
        List<FailoverRisk> ofServers = readiness.servers().stream()
                .filter(server -> !server.address().equals(primary))
                .flatMap(server -> ofServer(server).stream())
                .toList();
        // The risk of a server that is down gives way to its backend's cause, and that of a copy comes late.
        boolean explained = ofServers.stream()
                .anyMatch(risk -> risk.backend().isEmpty() && !risk.timeout().equals(MAX_COPY));
        return Stream.concat(
                ofServers.stream(),
                withoutPriority()
                        .or(() -> explained ? Optional.empty() : MissingReplicaDiagnosis.of(readiness, primary))
                        .stream());
    }

    private Optional<FailoverRisk> ofServer(RedisConnectionStatus server) {
        Endpoint at = server.address();
        if (readiness.hasOtherPasswordThanPrimary(server)) {
            return Optional.of(otherPassword(at));
        }
        return switch (readiness.roles().get(at)) {
            case null -> server.denial().isPresent() ? Optional.empty() : silent(server);
            case RedisRole.Master _ ->
                Optional.of(noReplica(at, "it has the role master, and so does the primary " + primary));
            case RedisRole.Replica replica
            when replica.of().equals(primary) ->
                replica.linked()
                        ? misannounced(at).or(() -> passedOver(at)).or(() -> lagging(at))
                        : Optional.of(unlinked(at));
            // A replica of another listed server is a chain that the operator has chosen.
            case RedisRole.Replica replica
            when readiness.tracked().listed().containsKey(replica.of()) && replica.linked() -> Optional.empty();
            case RedisRole.Replica replica ->
                Optional.of(noReplica(at, "it replicates " + replica.of() + ", and the primary is " + primary));
        };
    }

    private FailoverRisk otherPassword(Endpoint server) {
        return new FailoverRisk(
                "password " + server,
                "the Redis at " + server + " has a different password from the primary",
                "it refuses the credentials that " + primary
                        + " accepts, and the Sentinels use one password for all servers",
                send(server, "CONFIG SET requirepass PASSWORD") + ", with the primary's password.");
    }

    private FailoverRisk noReplica(Endpoint server, String why) {
        return new FailoverRisk(
                        "role " + server,
                        "the Redis at " + server + " is not a replica of the primary",
                        why,
                        send(server, "REPLICAOF " + primary.host() + " " + primary.port())
                                + ". That replaces its data.")
                .afterSentinelsRound();
    }

    private List<Endpoint> sentinelsThatSee(Endpoint replica, SentinelReplicaReply.Flaw flaw) {
        // A Sentinel that does not see the primary either is a risk of its own.
        return readiness.sentinelsThat(sentinel -> !sentinel.callsPrimaryDown()
                && sentinel.watched().contains(new SentinelReplicaReply(replica, Optional.of(flaw))));
    }

    /** A Redis that hangs still passes a check of its port. One that only this node misses is no risk. */
    private Optional<FailoverRisk> silent(RedisConnectionStatus server) {
        Endpoint at = server.address();
        List<Endpoint> by = sentinelsThatSee(at, SentinelReplicaReply.Flaw.DOWN);
        if (by.isEmpty()
                && readiness
                        .attached()
                        .filter(all ->
                                all.lagging().contains(at) || !all.addresses().contains(at))
                        .isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new FailoverRisk(
                        "silent " + at,
                        "the Redis at " + at + " is down",
                        (by.isEmpty()
                                        ? "it does not replicate " + primary
                                        : "these Sentinels report it as down: " + FailoverRisk.list(by))
                                + server.reason()
                                        .map(why -> "; this node's check: " + why)
                                        .orElse(""),
                        "Read the log of that Redis, and restart it if it hangs.")
                .about(readiness.tracked().listed().get(at)));
    }

    private Optional<FailoverRisk> passedOver(Endpoint replica) {
        List<Endpoint> down = sentinelsThatSee(replica, SentinelReplicaReply.Flaw.DOWN);
        if (!down.isEmpty()) {
            return Optional.of(
                    new FailoverRisk(
                            "down " + replica,
                            "Sentinels report the replica at " + replica + " as down",
                            "it answers this node, but gives no valid answer to the PING of " + FailoverRisk.list(down),
                            "Send 'PING' to " + replica + " from "
                                    + down.getFirst().host()
                                    + ", with the Sentinels' credentials. Look for a firewall, a wrong password or a full disk."));
        }
        return sentinelsThatSee(replica, SentinelReplicaReply.Flaw.NO_INFO).stream()
                .findFirst()
                .map(by -> new FailoverRisk(
                                "info " + replica,
                                "the Sentinel at " + by + " would not promote the replica at " + replica,
                                "the replica does not answer that Sentinel's INFO command",
                                "Let the Sentinels' user run INFO on that replica, and do not rename that command.")
                        .after(INFO_ROUNDS));
    }

    /** A link whose packets are dropped counts as up at both ends until {@code repl-timeout}, which is a minute. */
    private Optional<FailoverRisk> lagging(Endpoint replica) {
        return readiness
                .attached()
                .filter(all -> all.lagging().contains(replica))
                .map(_ -> new FailoverRisk(
                        "link " + replica,
                        "the replica at " + replica + " has stopped replicating",
                        "the primary " + primary + " gets no acknowledgement from it",
                        "Allow connections to " + primary + " from " + replica.host() + ", and look at the network"
                                + " between the two."));
    }

    /** Each replica may need one full copy, as after a restart. More copies than that mean that they fail. */
    private FailoverRisk unlinked(Endpoint replica) {
        long copies = readiness.attached().map(AttachedReplicas::recentCopies).orElse(0L);
        List<Endpoint> attached =
                readiness.attached().map(AttachedReplicas::addresses).orElse(List.of());
        if (copies > Math.max(attached.size(), readiness.servers().size() - 1)) {
            return copying(replica, "the primary " + primary + " keeps starting full resynchronisations")
                    .afterSentinelsRound();
        }
        return attached.contains(replica)
                ? copying(replica, "it is still copying the data of " + primary).after(MAX_COPY)
                : unconnected(replica);
    }

    private static FailoverRisk copying(Endpoint replica, String why) {
        return new FailoverRisk(
                "link " + replica,
                "the replica at " + replica + " does not finish its synchronisation",
                why,
                "Read the logs of both servers. Look for a full disk, too little memory, an older Redis at the replica, or too low a client-output-buffer-limit.");
    }

    private FailoverRisk unconnected(Endpoint replica) {
        boolean refusing =
                readiness.attached().filter(AttachedReplicas::refusing).isPresent();
        return new FailoverRisk(
                "link " + replica,
                "the replica at " + replica + " has no link to its primary",
                refusing
                        ? "the primary " + primary
                                + " rejects authentication attempts, as it does when a replica's masterauth is wrong or missing"
                        : "it cannot connect to " + primary + ", which answers this node",
                refusing
                        ? send(replica, "CONFIG SET masterauth PASSWORD") + ", with the primary's password."
                        : "Allow connections to " + primary + " from " + replica.host()
                                + ", and compare the replica's masterauth with the primary's password. The replica's log has the reason.");
    }

    /**
     * The Sentinels would promote the replica under its announced address, and Outrider offers no server that is not
     * listed.
     */
    private Optional<FailoverRisk> misannounced(Endpoint replica) {
        List<Endpoint> announced =
                readiness.attached().map(AttachedReplicas::addresses).orElse(List.of());
        List<Endpoint> unlisted = announced.stream()
                .filter(address -> !readiness.tracked().listed().containsKey(address))
                .toList();
        if (announced.contains(replica) || unlisted.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new FailoverRisk(
                "announce " + replica,
                "the replica at " + replica + " announces another address",
                "the primary and the Sentinels know a replica at " + FailoverRisk.list(unlisted)
                        + ", which is not a backend of the service",
                "Have " + replica + " announce its own address. Send it 'CONFIG SET replica-announce-ip "
                        + replica.host() + "', 'CONFIG SET replica-announce-port " + replica.port()
                        + "', 'CONFIG REWRITE' and 'CLIENT KILL TYPE master'."));
    }

    /**
     * One replica may be kept from promotion on purpose, so the priority counts only if no other replica is connected.
     */
    private Optional<FailoverRisk> withoutPriority() {
        List<Endpoint> linked = readiness.linkedReplicas();
        if (linked.isEmpty() || !readiness.unpromotable().containsAll(linked)) {
            return Optional.empty();
        }
        return Optional.of(new FailoverRisk(
                "priority",
                "no replica of " + readiness.tracked().service() + " may be promoted",
                "replica-priority is 0 at " + FailoverRisk.list(linked),
                send(linked.getFirst(), "CONFIG SET replica-priority 100") + "."));
    }

    private static String send(Endpoint server, String command) {
        return "Send '" + command + "' and 'CONFIG REWRITE' to " + server;
    }
}
