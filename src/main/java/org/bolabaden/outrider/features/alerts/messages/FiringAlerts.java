package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.report.overview.NotReadyDiagnostics;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.RedeployAlertSuppression;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.FaultKey;

/**
 * The overview as receivers get it: one {@link Alert} for each service that is down, each node that is down, and each
 * other cause. An outage belongs to its service or node, so it stays one fault while its cause changes. Immutable and
 * pure.
 */
public final class FiringAlerts {
    private final Overview overview;
    private final Predicate<String> muted;
    private final Set<String> crashed;
    private final Map<FaultKey, Alert> firing = new LinkedHashMap<>();
    private final Set<String> downServices = new HashSet<>();
    private final Set<String> downNodes = new HashSet<>();
    private final Set<String> causes = new HashSet<>();

    // Otherwise an unknown service passes its checks, and only its proxy cannot be read.
    private final boolean blind;

    FiringAlerts(Overview overview, Predicate<String> muted) {
        this(overview, muted, Set.of());
    }

    /**
     * Finds the alerts of an overview.
     *
     * @param muted tells whether a drain, a maintenance window or a dependency mutes a service
     * @param crashed the services of which a container has crashed, and does not run now
     */
    public FiringAlerts(Overview overview, Predicate<String> muted, Set<String> crashed) {
        this.overview = overview;
        this.muted = muted;
        this.crashed = crashed;
        this.blind = overview.causes().stream()
                .anyMatch(cause -> cause.kind() == CauseKind.ISOLATION
                        || (NotReadyDiagnostics.includes(cause) && cause.condition() == Condition.UNKNOWN));
        List<Cause> bad = overview.causes().stream()
                .filter(cause -> cause.condition().isBad())
                .toList();
        for (Cause cause : bad) {
            causes.add(cause.key());
            cause.down().forEach(service -> raiseSite(service, cause));
            if (cause.kind() == CauseKind.CRASH_LOOP) {
                raiseSite(cause.subject(), cause);
            }
        }
        overview.services().forEach((service, condition) -> {
            if (condition == Condition.DOWN && !downServices.contains(service)) {
                raiseSite(service, unexplained(service));
            }
        });
        // A dead proxy is why the backends behind it fail, so it gives its node's alert the words.
        bad.stream()
                .sorted(Comparator.comparing(cause -> cause.kind() != CauseKind.PROXY))
                .forEach(this::raiseOwn);
        firing.values().removeIf(alert -> alert.service().filter(muted).isPresent());
    }

    private static Cause unexplained(String service) {
        return Cause.ofOutage(
                CauseKind.SERVICE,
                service,
                service + " is down",
                "",
                "Run 'outrider explain " + service + "'.",
                List.of(service));
    }

    private void raiseSite(String service, Cause cause) {
        downServices.add(service);
        boolean onlyHere =
                cause.kind() == CauseKind.PROXY && overview.servedElsewhere().contains(service);
        raise(new Alert(AlertType.SITE_DOWN, service, cause, onlyHere));
    }

    /** Raises the cause's own alert, unless it concerns one service whose outage is reported. */
    private void raiseOwn(Cause cause) {
        Optional<String> node = Alert.downNode(cause);
        if (node.isPresent()) {
            downNodes.add(node.get());
            raise(new Alert(AlertType.NODE_DOWN, node.get(), cause, false));
        } else if (cause.about().service().filter(downServices::contains).isEmpty()) {
            raise(new Alert(AlertType.FAULT, cause.key(), cause, false));
        }
    }

    private void raise(Alert alert) {
        firing.putIfAbsent(alert.key(), alert);
    }

    /** Returns the alerts for a receiver with a delay, to which a site that is updating without a hold is down like any other. */
    FiringAlerts withUpdates() {
        return new FiringAlerts(
                overview.with(cause ->
                        cause.kind() == CauseKind.UPDATING && !cause.marks().contains(Cause.Mark.REQUESTS_WAIT)
                                ? cause.as(Condition.DOWN, List.of(cause.subject()))
                                : cause),
                muted,
                crashed);
    }

    boolean isCrash(Alert alert) {
        CauseKind kind = alert.cause().kind();
        return (kind == CauseKind.GONE || kind == CauseKind.CRASHED)
                && crashed.contains(alert.cause().subject());
    }

    boolean isDrained(String node) {
        return overview.nodes().get(node) == Condition.PLANNED;
    }

    boolean isPlanned(String service) {
        return overview.services().get(service) == Condition.PLANNED;
    }

    RedeployAlertSuppression suppression() {
        return overview.suppression();
    }

    /** Returns how long the overview must have had the alert before a receiver without a delay is told. */
    Duration minDuration(Alert alert) {
        return suppression().covers(alert.cause()) ? RedeployAlertSuppression.MAX_UPDATE : alert.minDuration();
    }

    Map<FaultKey, Alert> firing() {
        return Collections.unmodifiableMap(firing);
    }

    /**
     * Returns how an alert that is no longer raised has ended. It is empty if something worse hides it, or if this node
     * cannot tell.
     */
    Optional<FaultNotificationState.End> endOf(Alert alert, Instant now) {
        Optional<String> node = alert.type() == AlertType.SITE_DOWN
                ? Optional.empty()
                : alert.cause().about().node();
        if (alert.service().filter(downServices::contains).isPresent()
                || node.filter(downNodes::contains).isPresent()) {
            return Optional.empty();
        }
        Optional<FaultNotificationState.End> recovered =
                Optional.of(new FaultNotificationState.End(now, Optional.of(""), false));
        if (!alert.isOutage()) {
            return causes.contains(alert.subject()) ? Optional.empty() : recovered;
        }
        Condition condition =
                (alert.type() == AlertType.SITE_DOWN ? overview.services() : overview.nodes()).get(alert.subject());
        if (condition == null) {
            return Optional.of(new FaultNotificationState.End(now, Optional.of(""), true));
        }
        if (lacksEvidence(alert)) {
            return Optional.empty();
        }
        return switch (condition) {
            case UNKNOWN -> blind ? Optional.empty() : recovered;
            case PLANNED ->
                Optional.of(
                        new FaultNotificationState.End(now, Optional.of("it is down for planned maintenance"), true));
            case WELL, TROUBLE, DOWN -> recovered;
        };
    }

    /** The checks passed while the site's requests failed, so they do not show the end of that outage. */
    private boolean lacksEvidence(Alert outage) {
        return overview.pending().contains(outage.subject())
                || (outage.cause().kind() == CauseKind.VISIT
                        && overview.unverified().contains(outage.subject()));
    }
}
