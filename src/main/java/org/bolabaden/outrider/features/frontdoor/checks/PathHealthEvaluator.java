package org.bolabaden.outrider.features.frontdoor.checks;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.outliers.SiteWideErrorRate;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorResult.Kind;
import org.bolabaden.outrider.features.frontdoor.checks.RequestPath.Trait;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.jspecify.annotations.Nullable;

/**
 * Says what the record of one request path shows at one moment, and notes in {@link ProbeSuccessHistory} what that
 * proves.
 *
 * <p>The request path has failed if a request that has worked keeps failing, whatever other paths answer. If only
 * clients fail, it has errors. Where no request reaches the application, its clients decide alone. Only a response ends
 * a failure.
 *
 * @param shown the evidence so far
 * @param changed when the request path last changed
 */
record PathHealthEvaluator(
        RequestPath path,
        PathTrafficTracker clients,
        ProbeSuccessHistory successes,
        PathProbeSchedule schedule,
        PathObservation shown,
        Instant changed,
        Instant now) {
    static final Duration LASTING = PathObservation.CONFIRMATION;
    // A client's timeout and the probe's own lie within this time.
    private static final Duration ONE_HANG = Duration.ofSeconds(20);
    // Clients who were served speak against a request that has never worked for this long.
    private static final Duration REMEMBERED = Duration.ofMinutes(10);
    // One client's failure makes no outage.
    static final int SOME = 3;
    // The other nodes' first requests look like clients here.
    private static final int MANY = 15;

    record Exchange(FrontDoorProbe probe, FrontDoorResult result) {}

    /** Adds what the clients get to what the requests show. */
    PathObservation withClients(PathObservation probed, Optional<SiteWideErrorRate> errors, boolean requestFails) {
        if (probed.result() == Result.FAILED) {
            return errors.isPresent() || clients.keepFailing(SOME, now) || shown.metByClients() ? probed.met() : probed;
        }
        if (clients.areLost()) {
            return FailedProbeRemedies.ofLostClients(path);
        }
        if (probed.result() == Result.ANSWERED
                && errors.filter(measured -> !measured.answered()).isPresent()
                && clients.areUnserved(SOME, now)) {
            return FailedProbeRemedies.ofUnanswered(path);
        }
        // Errors that are shown stay so while the probe's failure is being confirmed.
        boolean confirming = shown.result() == Result.ERRORS && probed.result() == Result.PENDING;
        return errors.filter(measured -> measured.answered() && (!requestFails || confirming))
                .map(measured -> FailedProbeRemedies.ofErrors(path, measured))
                .orElse(probed);
    }

    /** @param reached whether the last request has reached the application, and not only its access control */
    boolean areClientsLost(@Nullable ProbeFailureStreak failure, Optional<SiteWideErrorRate> errors, boolean reached) {
        return areClientsTheOnlyEvidence(failure, errors, reached)
                && clients.keepFailing(failure == null ? SOME : MANY, now);
    }

    /** The kernel takes a connection for a frozen server, and access control answers for a dead application. */
    private boolean areClientsTheOnlyEvidence(
            @Nullable ProbeFailureStreak failure, Optional<SiteWideErrorRate> errors, boolean reached) {
        if (failure != null) {
            return !failure.real()
                    && failure.probeResult().isServerError()
                    && !(path.is(Trait.UNSURE) && path.proxy().equals(OverviewInput.TRAEFIK));
        }
        if (path.is(Trait.NEVER_ASKED)
                || (path.isProbedAtRest() && !schedule.unauthorized().allows(ProbeTrigger.DOUBT))) {
            return errors.filter(SiteWideErrorRate::answered).isPresent();
        }
        return path.isPort()
                || (path.is(Trait.SHIELDED) && !reached && schedule.answeredAt().isAfter(changed));
    }

    /** Returns true if a request fails that has not proved itself, while clients are served. */
    boolean isUnlikeClients(ProbeFailureStreak streak) {
        return (!streak.real() || path.is(Trait.HAND_WRITTEN) || !successes.include(streak.probe()))
                && servesClients(streak, 1);
    }

    PathObservation ofFailure(ProbeFailureStreak streak) {
        if (path.isPort() && servesClients(streak, SOME)) {
            return streak.observation(path, Result.ERRORS);
        }
        if (!streak.real()) {
            return streak.observation(path, Result.UNVERIFIED);
        }

        if (shown.result() == Result.FAILED
                || successes.wasDown()
                || streak.hasLasted(LASTING)
                || hangsForAll(streak)) {
            successes.down(true);
            return streak.observation(path, Result.FAILED);
        }
        return streak.observation(path, Result.PENDING);
    }

    /** A client who has given up has waited long already, so one more request without a response is enough. */
    private boolean hangsForAll(ProbeFailureStreak streak) {
        return streak.probeResult().kind() == Kind.SILENT
                && clients.failedWithin(ONE_HANG, now)
                && clients.servedAt().isBefore(now.minus(ONE_HANG));
    }

    /**
     * HAProxy's counters take all but errors for served, so they say nothing against other failures. Traefik's count
     * the checks of a route.
     */
    private boolean servesClients(ProbeFailureStreak streak, int enough) {
        FrontDoorResult result = streak.probeResult();
        boolean telling = path.proxy().equals(OverviewInput.HAPROXY)
                ? result.hadNoConnection()
                        || result.status() >= 500
                        || (!successes.any() && result.kind() == Kind.UNCLEAR)
                : !path.isFrontPage(streak.probe()) || streak.probe().isDirect();
        return telling
                && streak.served() >= enough
                && (path.isPort() || clients.servedAt().isAfter(now.minus(REMEMBERED)));
    }

    PathObservation ofResponse(@Nullable Exchange good) {
        if (good == null || (schedule.areOpen() && schedule.round() != ProbeTrigger.REST)) {
            return withoutResponse();
        }
        String seen = good.probe() + " " + good.result().text();
        if (good.result().kind() != Kind.ANSWERED) {
            return plain(Result.SPARED, seen);
        }
        return path.is(Trait.HAND_WRITTEN) ? ofHandWritten(good, seen) : plain(Result.ANSWERED, seen);
    }

    private PathObservation ofHandWritten(Exchange last, String seen) {
        int status = last.result().status();
        if (clients.total().served() > 0 || status == 401 || status == 403) {
            successes.add(last.probe(), last.result());
            return plain(Result.ANSWERED, seen);
        }
        boolean lost = successes.any() && status / 100 != 3;
        return now.isBefore(schedule.answeredAt().plus(LASTING)) && shown.result() != Result.FAILED
                ? pending()
                : path.known()
                        .with(
                                lost ? Result.FAILED : Result.UNVERIFIED,
                                RequestPathStep.ROUTER,
                                seen + ", but HAProxy's statistics show no request served by the service's backend,"
                                        + " so the response may have come from elsewhere",
                                lost
                                        ? FailedProbeRemedies.ofFailure(path)
                                        : FailedProbeRemedies.toVerify(path, last.result()));
    }

    private PathObservation withoutResponse() {
        PathObservation known = path.known();
        if (schedule.areOpen()
                && known.result() != Result.FAILED
                && known.result() != Result.UNVERIFIED
                && !path.isIdle()) {
            return shown.result() == Result.FAILED ? shown : pending();
        }
        if (path.probe().isPresent()) {
            return plain(Result.SPARED, "it is probed only when clients' requests fail");
        }
        if (known.result() == Result.UNVERIFIED && clients.total().served() > 0 && path.is(Trait.HAND_WRITTEN)) {
            return servedClients();
        }
        if (known.result() != Result.FAILED) {
            return known;
        }
        if (now.isBefore(changed.plus(LASTING))) {
            return pending();
        }
        return path.is(Trait.UNSURE) && !successes.any()
                ? known.with(Result.UNVERIFIED, known.step(), known.seen(), known.remedy())
                : known;
    }

    PathObservation servedClients() {
        return plain(Result.ANSWERED, "clients are served");
    }

    private PathObservation pending() {
        return path.known()
                .with(Result.PENDING, RequestPathStep.CONTAINER, "the last request has not been answered yet", "");
    }

    private PathObservation plain(Result result, String seen) {
        return path.known().with(result, RequestPathStep.ROUTER, seen, "");
    }
}
