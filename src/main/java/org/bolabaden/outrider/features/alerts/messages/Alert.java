package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultKey;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * One part of the overview that a message reports at its beginning and at its end.
 *
 * @param subject the node, the service, or the key of the cause
 * @param cause what the overview says about it
 * @param reported the cause with which the receiver was notified of it; the present one until then
 * @param onlyHere whether it is a site that fails only for the clients of the cause's node
 */
public record Alert(AlertType type, String subject, Cause cause, Cause reported, boolean onlyHere) {
    // The backends of a dying node fall one after the other, and a container that is replaced is away for a moment.
    static final Duration MIN_DURATION = Duration.ofSeconds(5);
    private static final Duration FOR_A_RESTART = Duration.ofSeconds(20);
    private static final Duration FOR_AN_ORDER = Duration.ofSeconds(30);
    private static final int MAX_TEXT = 600;

    // A dead host without backends shows only by its silent Outrider.
    private static final Set<CauseKind> OF_A_NODE =
            Set.of(CauseKind.NODE, CauseKind.PROXY, CauseKind.ISOLATION, CauseKind.SIDECAR);

    Alert(AlertType type, String subject, Cause cause, boolean onlyHere) {
        this(type, subject, cause, cause, onlyHere);
    }

    /** Returns this alert as the continuation of one that the receiver was told of. */
    Alert continuing(Alert previous) {
        return new Alert(type, subject, cause, previous.reported, onlyHere);
    }

    /** Returns the level of a cause in messages and metrics: {@code error} if clients fail or a node is down. */
    static Event.Level level(Cause cause) {
        return cause.condition() == Condition.DOWN
                        || downNode(cause).isPresent()
                        || cause.kind().failsClients()
                ? Event.Level.ERROR
                : Event.Level.WARN;
    }

    /** Returns the node that the cause calls down. */
    static Optional<String> downNode(Cause cause) {
        return OF_A_NODE.contains(cause.kind()) ? cause.about().node() : Optional.empty();
    }

    FaultKey key() {
        return new FaultKey(type.word(), service(), Optional.of(subject));
    }

    Optional<String> service() {
        return type == AlertType.SITE_DOWN
                ? Optional.of(subject)
                : cause.about().service();
    }

    /** Returns true for a site or a node that is down. */
    boolean isOutage() {
        return type == AlertType.SITE_DOWN || type == AlertType.NODE_DOWN;
    }

    boolean isLostRecord() {
        return cause.kind() == CauseKind.NAME && cause.subject().startsWith(RequestPathStepFault.LOST_ADDRESS);
    }

    /** Returns true for a site that is down at that node because the node's proxy is. */
    boolean isSiteBehindProxyOf(String node) {
        return type == AlertType.SITE_DOWN
                && cause.kind() == CauseKind.PROXY
                && cause.about().node().equals(Optional.of(node));
    }

    /** Returns what all alerts of one incident have in common: the node that is down, or else the cause. */
    String root() {
        return downNode(cause).orElseGet(cause::key);
    }

    /** Returns true for a fault that has taken sites down. */
    boolean isRootFault() {
        return type == AlertType.FAULT && !cause.down().isEmpty();
    }

    /**
     * Returns its place in a message: causes come before the sites that they have taken down, and other faults come
     * last.
     */
    int rank() {
        return switch (type) {
            case NODE_DOWN -> 0;
            case SITE_DOWN -> cause.about().service().equals(service()) ? 2 : 3;
            case FAULT, UNCLEAN_STOP -> isRootFault() ? 1 : 4;
        };
    }

    /** Returns true for a copy without clients beside one that serves. It is the same on all nodes, and never ends by itself. */
    boolean isRefusedCopy() {
        return cause.kind() == CauseKind.SECOND_COPY && !isOutage();
    }

    /** Returns how long the overview must have had it before any receiver is told. */
    Duration minDuration() {
        if (cause.subject().startsWith(RequestPathStepFault.AWAITED)) {
            return FOR_AN_ORDER;
        }
        return cause.kind() == CauseKind.SIDECAR ? FOR_A_RESTART : MIN_DURATION;
    }

    String title() {
        return PrintableText.line(
                type == AlertType.SITE_DOWN ? AlertTitles.ofSites(this, List.of(subject)) : cause.title(), MAX_TEXT);
    }

    String remedy() {
        return PrintableText.line(cause.next(), MAX_TEXT);
    }

    /** Returns it with the fields by which receivers select, and which a webhook gets. */
    Event asEvent() {
        boolean repeats = type != AlertType.SITE_DOWN
                || ((cause.kind().isOutageOfOneSite() || cause.kind() == CauseKind.UPDATING)
                        && cause.about().service().equals(service()));
        String reason = Stream.of(repeats ? cause.effect() : cause.title(), cause.why())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(": "));
        return Event.of(isOutage() ? Event.Level.ERROR : level(cause), type.word())
                .at(service(), isOutage() ? Optional.empty() : cause.about().backend())
                .reason(reason);
    }

    static FaultKey keyOfOutage(Optional<String> service) {
        return new FaultKey(AlertType.SITE_DOWN.word(), service, service);
    }

    static FaultKey keyOfNodeOutage(String node) {
        return new FaultKey(AlertType.NODE_DOWN.word(), Optional.empty(), Optional.of(node));
    }
}
