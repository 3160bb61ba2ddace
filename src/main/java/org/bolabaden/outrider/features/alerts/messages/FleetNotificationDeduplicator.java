package org.bolabaden.outrider.features.alerts.messages;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.report.overview.RedeployAlertSuppression;
import org.bolabaden.outrider.features.fleet.peers.AlertDeliveryReport;
import org.bolabaden.outrider.features.fleet.peers.AlertDeliveryReport.Delivered;
import org.bolabaden.outrider.features.fleet.peers.AlertDeliveryReport.Phase;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;
import org.bolabaden.outrider.support.events.FaultKind;
import org.bolabaden.outrider.support.files.Sha256;

/**
 * What the whole fleet has delivered to one receiver, as far as this node knows. Not thread-safe.
 *
 * <ul>
 *   <li>A fault that a peer has delivered counts as told here too. So any node can send its repetition or its
 *       recovery.
 *   <li>The recovery waits until no peer that answers still sees the fault, and for a while for the rest of its
 *       incident.
 *   <li>A fault that outlasts a peer's recovery is told again.
 * </ul>
 *
 * Nothing is stored, and no clocks are compared. Without a peer's word, this node sends.
 */
final class FleetNotificationDeduplicator {
    // Long enough for a peer that restarts to learn of the recovery.
    private static final Duration CLEARED_KEPT = Duration.ofMinutes(10);
    // The nodes see one event within this time. Later it is another one.
    private static final Duration SAME_EVENT = Duration.ofSeconds(30);
    // The containers of a host that is back need a while to start.
    private static final Duration FOR_THE_REST = RedeployAlertSuppression.MAX_UPDATE;

    private final AlertDedupKeys keys;
    private final Map<FaultKey, Delivered> known = new LinkedHashMap<>();
    private final Map<Delivered, Instant> clearedUntil = new LinkedHashMap<>();
    private Map<String, List<Delivered>> ofPeers = Map.of();

    FleetNotificationDeduplicator(String node) {
        keys = new AlertDedupKeys(node);
    }

    /** Takes the present reports of the peers that answer. */
    void takeReports(Collection<AlertDeliveryReport> peers, Instant now) {
        clearedUntil.values().removeIf(until -> until.isBefore(now) || until.isAfter(now.plus(CLEARED_KEPT)));
        ofPeers = peers.stream()
                .flatMap(peer -> peer.delivered().stream())
                .collect(Collectors.groupingBy(Delivered::fault));
    }

    /** Returns the notification with what the peers have delivered of it, or empty if nothing of it is left to tell. */
    Optional<FaultNotificationState> compared(FaultKey key, FaultNotificationState notification, Instant now) {
        if (ofPeers.isEmpty()) {
            return Optional.of(notification);
        }
        Delivered own = known.get(key);
        if (own != null && isCleared(own)) {
            clear(key, now);
            return notification.isOver() ? Optional.empty() : Optional.of(notification.unnotified());
        }
        String fault = own == null ? keys.of(key, notification) : own.fault();
        Optional<Delivered> theirs = uncleared(fault).reduce(FleetNotificationDeduplicator::merged);
        if (theirs.isPresent()) {
            return Optional.of(adopt(key, notification, theirs.get(), now));
        }
        boolean clearedDuringRestart = own == null && notification.isOver() && ofPeers.containsKey(fault);
        return clearedDuringRestart ? Optional.empty() : Optional.of(notification);
    }

    private FaultNotificationState adopt(
            FaultKey key, FaultNotificationState notification, Delivered theirs, Instant now) {
        if (theirs.level().compareTo(notification.event().level()) < 0) {
            return notification;
        }
        Delivered own = known.get(key);
        known.merge(key, theirs, FleetNotificationDeduplicator::merged);
        return own == null || notification.worse() || theirs.messages() > own.messages()
                ? notification.notified(now)
                : notification;
    }

    /** Nodes that each sent in doubt agree on the smaller incident, so that one recovery ends it. */
    private static Delivered merged(Delivered first, Delivered other) {
        return new Delivered(
                first.fault(),
                Collections.min(List.of(first.incident(), other.incident())),
                Phase.OPEN,
                Collections.max(List.of(first.level(), other.level())),
                Math.max(first.messages(), other.messages()));
    }

    private Stream<Delivered> ofPeers(String fault) {
        return ofPeers.getOrDefault(fault, List.of()).stream();
    }

    private Stream<Delivered> uncleared(String fault) {
        return ofPeers(fault).filter(delivered -> !isCleared(delivered));
    }

    private boolean isCleared(Delivered delivered) {
        return clearedUntil.containsKey(cleared(delivered.fault(), delivered.incident()))
                || ofPeers(delivered.fault())
                        .anyMatch(other -> other.phase() == Phase.CLEARED
                                && other.incident().equals(delivered.incident()));
    }

    private static Delivered cleared(String fault, String incident) {
        return new Delivered(fault, incident, Phase.CLEARED, Event.Level.INFO, 1);
    }

    /**
     * Returns true if a peer has delivered this one-off event. An unclean stop is known if a peer has reported this
     * node as down.
     */
    boolean hasEvent(FaultKey key, FaultNotificationState notification) {
        return key.kind().equals(AlertType.UNCLEAN_STOP.word())
                ? uncleared(keys.ofOwnOutage()).findAny().isPresent()
                : ofPeers.containsKey(keys.ofEvent(key, notification));
    }

    /** Returns the faults that are over here, and whose recovery has to wait. */
    Set<FaultKey> unfinished(Map<FaultKey, FaultNotificationState> notifications, AlertDelay delay, Instant now) {
        Set<String> incidents = Stream.concat(
                        report(notifications, now).stream(),
                        ofPeers.keySet().stream().flatMap(this::uncleared))
                .filter(delivered -> delivered.phase() == Phase.OPEN)
                .map(Delivered::incident)
                .collect(Collectors.toSet());
        Set<FaultKey> waiting = new HashSet<>();
        notifications.forEach((key, notification) -> notification.end().ifPresent(end -> {
            Delivered own = known.get(key);
            if (own != null
                    && (uncleared(own.fault()).anyMatch(delivered -> delivered.phase() == Phase.OPEN)
                            || (incidents.contains(own.incident())
                                    && isWithin(FOR_THE_REST.plus(delay.untilRecovery()), end.at(), now)))) {
                waiting.add(key);
            }
        }));
        return waiting;
    }

    private static boolean isWithin(Duration time, Instant since, Instant now) {
        return Duration.between(since, now).abs().compareTo(time) < 0;
    }

    /** Records that this node has delivered the fault, its repetition or its end. */
    void sent(FaultKey key, FaultNotificationState notification, Instant now) {
        Delivered before = known.get(key);
        Event.Level level = notification.event().level();
        known.put(
                key,
                before == null
                        ? new Delivered(
                                keys.of(key, notification),
                                keys.ofIncident(key, notification, now),
                                Phase.OPEN,
                                level,
                                1)
                        : new Delivered(before.fault(), before.incident(), Phase.OPEN, level, before.messages() + 1));
        if (notification.isOver()) {
            clear(key, now);
        }
    }

    void sentEvent(FaultKey key, FaultNotificationState notification, Instant now) {
        clearedUntil.put(cleared(keys.ofEvent(key, notification), ""), now.plus(SAME_EVENT));
    }

    private void clear(FaultKey key, Instant now) {
        Optional.ofNullable(known.remove(key))
                .ifPresent(own -> clearedUntil.put(cleared(own.fault(), own.incident()), now.plus(CLEARED_KEPT)));
    }

    /** Returns what the peers are told. */
    List<Delivered> report(Map<FaultKey, FaultNotificationState> notifications, Instant now) {
        List<Delivered> all = new ArrayList<>();
        notifications.forEach((key, notification) -> {
            Delivered own = known.get(key);
            if (own != null && !couldHideAnOutage(notification, now)) {
                all.add(own.in(notification.isOver() ? Phase.ENDED : Phase.OPEN));
            }
        });
        return Stream.concat(all.stream(), clearedUntil.keySet().stream())
                .limit(AlertDeliveryReport.MAX_FAULTS)
                .toList();
    }

    /**
     * A dead proxy takes all sites from this node's clients. If a peer loses one of them later, that is another outage.
     */
    private boolean couldHideAnOutage(FaultNotificationState notification, Instant now) {
        return notification
                        .alert()
                        .filter(alert -> alert.isSiteBehindProxyOf(keys.node()))
                        .isPresent()
                && !isWithin(SAME_EVENT, notification.since(), now);
    }

    /**
     * Names a fault so that all nodes that see it use the same name. A fault in one node's own files or parts has that
     * node in its name.
     */
    record AlertDedupKeys(String node) {
        private static final int HASH_BYTES = 8;

        String of(FaultKey key, FaultNotificationState notification) {
            return hash(key, notification.alert().map(this::place).orElseGet(() -> place(key, notification.event())));
        }

        /** Two one-off events are the same only if they report the same change. */
        String ofEvent(FaultKey key, FaultNotificationState notification) {
            return hash(
                    "news",
                    of(key, notification),
                    notification.event().from().orElse(""),
                    notification.event().to().orElse(""));
        }

        /** Returns the name under which the peers report that this node is down. */
        String ofOwnOutage() {
            return hash(Alert.keyOfNodeOutage(node), "");
        }

        /** The faults that one message reports of one cause are one incident. */
        String ofIncident(FaultKey key, FaultNotificationState notification, Instant sent) {
            return hash(
                    node,
                    sent.toString(),
                    notification.alert().map(Alert::root).orElseGet(() -> of(key, notification)));
        }

        private String place(Alert alert) {
            Cause cause = alert.cause();
            if (alert.isOutage()
                    || alert.isRefusedCopy()
                    || !cause.about().equals(Cause.About.CONFIGURATION)
                    || !cause.down().isEmpty()) {
                return "";
            }
            // The nodes share services.yaml, so the same error in it is one fault.
            return cause.kind() == CauseKind.REGISTRY ? cause.why() : node;
        }

        private String place(FaultKey key, Event event) {
            if (key.isOf(FaultKind.REGISTRY)) {
                return event.reason().orElse(node);
            }
            return event.service().or(event::backend).isPresent() && !key.isOf(FaultKind.RECEIVER) ? "" : node;
        }

        private static String hash(FaultKey key, String place) {
            return hash(key.kind(), key.service().orElse(""), key.backend().orElse(""), place);
        }

        private static String hash(String... parts) {
            return HexFormat.of()
                    .formatHex(
                            Sha256.digest().digest(String.join("\n", parts).getBytes(StandardCharsets.UTF_8)),
                            0,
                            HASH_BYTES);
        }
    }
}
