package org.bolabaden.outrider.core.health.sentinel.risks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelFailoverReadiness;
import org.bolabaden.outrider.support.names.Endpoint;

/** Finds what keeps the Sentinels of a service from replacing its primary. Pure. */
final class SentinelRisks {
    private static final String MAJORITY = "majority";
    // One pause or step of the clock causes 30 s of TILT, which end by themselves.
    private static final Duration LASTING_TILT = Duration.ofSeconds(35);

    private final FailoverReadiness readiness;
    private final String master;

    /** The Sentinels that answer and monitor the master, by address. */
    private final Map<Endpoint, SentinelId> working = new TreeMap<>();

    SentinelRisks(FailoverReadiness readiness) {
        this.readiness = readiness;
        master = readiness.tracked().master();
        readiness.sentinels().stream()
                .filter(connection -> readiness.bySentinel().containsKey(connection.address()))
                .forEach(connection -> connection.id().ifPresent(id -> working.put(connection.address(), id)));
    }

    /** Returns the risks. Sentinels that share an id also disturb the others, so nothing more is said about those. */
    Stream<FailoverRisk> all() {
        List<FailoverRisk> shared = sharedIds().toList();
        List<FailoverRisk> missing = missing().toList();
        if (!shared.isEmpty()) {
            return Stream.concat(missing.stream(), shared.stream());
        }
        boolean explained = missing.stream().anyMatch(risk -> risk.subject().equals(MAJORITY));
        return Stream.concat(
                missing.stream(),
                readiness
                        .primary()
                        .map(this::ofWorking)
                        .orElseGet(() ->
                                explained ? Stream.empty() : new StalledFailoverDiagnosis(readiness).risk().stream()));
    }

    /** A Sentinel that denies Outrider access still votes, and is one of the {@link AccessRisks}. */
    private Stream<FailoverRisk> missing() {
        List<RedisConnectionStatus> unheard = readiness.sentinels().stream()
                .filter(connection -> readiness.tracked().sentinels().contains(connection.address()))
                .filter(connection -> !working.containsKey(connection.address()))
                .toList();
        List<RedisConnectionStatus> missing = unheard.stream()
                .filter(connection -> connection.up() || connection.denial().isEmpty())
                .toList();
        int all = working.size() + unheard.size();
        int voting = all - missing.size();
        if (!missing.isEmpty() && voting <= all / 2) {
            return Stream.of(new FailoverRisk(
                    MAJORITY,
                    "the Sentinels of " + readiness.tracked().service() + " have no majority",
                    voting + " of " + all + " work; "
                            + missing.stream().map(SentinelRisks::reason).collect(Collectors.joining("; ")),
                    remedy(missing.getFirst())));
        }
        return missing.stream()
                .filter(connection ->
                        connection.up() || !isHostDown(connection.address().host()))
                .map(connection -> new FailoverRisk(
                        "sentinel " + connection.address(),
                        "the Sentinel at " + connection.address()
                                + (connection.up() ? " does not monitor " + master : " does not answer"),
                        reason(connection),
                        remedy(connection)));
    }

    private static String reason(RedisConnectionStatus sentinel) {
        return sentinel.address() + ": " + sentinel.reason().orElse("it names no primary");
    }

    private String remedy(RedisConnectionStatus sentinel) {
        if (sentinel.up()) {
            return "Use the same master name in the 'sentinel monitor' line of the Sentinel at " + sentinel.address()
                    + " and for 'master' in services.yaml.";
        }
        return "Start the Sentinel at " + sentinel.address()
                + ". If it runs, look at its 'bind' and at that host's firewall.";
    }

    /**
     * Returns true if the host's Redis does not answer either. The causes of its backend or its node then tell of the
     * fault.
     */
    private boolean isHostDown(String host) {
        List<RedisConnectionStatus> there = readiness.servers().stream()
                .filter(server -> server.address().host().equals(host))
                .toList();
        return !there.isEmpty()
                && there.stream()
                        .noneMatch(server -> server.up() || server.denial().isPresent());
    }

    private Stream<FailoverRisk> sharedIds() {
        Map<SentinelId, List<Endpoint>> byId = new LinkedHashMap<>();
        working.entrySet().stream()
                .filter(entry -> readiness.tracked().sentinels().contains(entry.getKey()))
                .forEach(entry -> byId.computeIfAbsent(entry.getValue(), _ -> new ArrayList<>())
                        .add(entry.getKey()));
        return byId.values().stream()
                .filter(same -> same.size() > 1)
                .map(same -> new FailoverRisk(
                        "id " + same.getFirst(),
                        "the Sentinels at " + FailoverRisk.list(same) + " have the same id",
                        "they count as one Sentinel; this happens when sentinel.conf is copied with its"
                                + " 'sentinel myid' line",
                        "Stop the Sentinel at " + same.getLast()
                                + ", delete the line 'sentinel myid' from its sentinel.conf, and start it."
                                + " If these addresses lead to one Sentinel, list only one in services.yaml."));
    }

    /**
     * Returns the risks of the Sentinels that answer. One that is wrong about the primary hears no greeting of the
     * others either.
     */
    private Stream<FailoverRisk> ofWorking(Endpoint primary) {
        Map<Endpoint, SentinelFailoverReadiness> watching = new TreeMap<>();
        List<FailoverRisk> risks = new ArrayList<>();
        new TreeMap<>(readiness.bySentinel())
                .forEach((at, sentinelReadiness) -> aboutPrimary(at, sentinelReadiness.reply(), primary)
                        .ifPresentOrElse(risks::add, () -> watching.put(at, sentinelReadiness)));
        watching.keySet().retainAll(working.keySet());
        watching.forEach((at, sentinelReadiness) ->
                withoutReplicas(at, sentinelReadiness).ifPresent(risks::add));
        readiness
                .sentinelsThat(sentinelReadiness -> sentinelReadiness.timers().tilt())
                .forEach(at -> risks.add(tilted(at)));
        SentinelVotingRisks votes = new SentinelVotingRisks(readiness.tracked(), primary, working, watching);
        return Stream.concat(risks.stream(), votes.risks());
    }

    private static FailoverRisk tilted(Endpoint sentinel) {
        return new FailoverRisk(
                        "tilt " + sentinel,
                        "the Sentinel at " + sentinel + " stays in TILT mode",
                        "its process keeps pausing or its clock keeps jumping, and it marks no primary as down meanwhile",
                        "Look at the load, the disk, the name server and the clock of " + sentinel.host() + ".")
                .after(LASTING_TILT);
    }

    private Optional<FailoverRisk> aboutPrimary(Endpoint sentinel, SentinelMasterReply reply, Endpoint primary) {
        if (!reply.names(primary)) {
            return Optional.of(new FailoverRisk(
                            "primary " + sentinel,
                            "the Sentinel at " + sentinel + " monitors a server that is not the primary",
                            "it names " + reply.address() + ", and the primary is " + primary,
                            "Stop that Sentinel, write " + primary.host() + " " + primary.port()
                                    + " into the line 'sentinel monitor' of its sentinel.conf, and start it.")
                    .afterSentinelsRound());
        }
        if (!reply.flags().contains(SentinelMasterReply.Flag.SUBJECTIVELY_DOWN)) {
            return Optional.empty();
        }
        return Optional.of(new FailoverRisk(
                "login " + sentinel,
                "the Sentinel at " + sentinel + " reports the healthy primary as down",
                primary + " answers this node, so that Sentinel has a wrong auth-pass, or does not reach it",
                "Send 'SENTINEL SET " + master + " auth-pass PASSWORD' to " + sentinel
                        + ", with the primary's password. If that does not help, allow connections to " + primary
                        + " from "
                        + sentinel.host() + "."));
    }

    private Optional<FailoverRisk> withoutReplicas(Endpoint sentinel, SentinelFailoverReadiness sentinelReadiness) {
        if (sentinelReadiness.replicas() > 0 || readiness.linkedReplicas().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new FailoverRisk(
                        "replicas " + sentinel,
                        "the Sentinel at " + sentinel + " knows no replica",
                        "it learns the replicas from the primary's answer to INFO, and has not learnt of "
                                + FailoverRisk.list(readiness.linkedReplicas()),
                        "Let the Sentinels' user run INFO on the primary, and do not rename that command.")
                .afterSentinelsRound());
    }
}
