package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.outliers.OutlierState.Ejection;
import org.bolabaden.outrider.core.health.outliers.OutlierState.Trial;
import org.bolabaden.outrider.core.health.weights.PoolBalancingConfig.Ejections;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;
import org.jspecify.annotations.Nullable;

/**
 * Finds the backends of one service that fail clients while a copy does not. Time is an argument, and nothing here
 * does I/O.
 *
 * <p>Counters alone prove nothing: one client can ask for a page that fails everywhere, and round robin, a cookie or a
 * local backend can bring all these requests to one copy. So failures only raise a suspicion, and one of two
 * comparisons has to confirm it:
 *
 * <ol>
 *   <li>Outrider asks every copy for the {@linkplain FrontPageProbeResults front page}, and only the suspect fails.
 *   <li>In a {@link Trial} the copies get nearly all requests. Errors that lie in the requests follow them, and the
 *       suspect is cleared. Errors that lie in the suspect stay there.
 * </ol>
 *
 * <p>A request that fails in a middleware is no result of any backend. It only has the front pages compared.
 *
 * <p>An ejected backend is tried again by the comparison that ejected it.
 *
 * <p>Whatever is done about it, a backend is {@linkplain #blamed blamed} for as long as its own requests fail.
 */
final class OutlierDetector {
    static final double SUSPICIOUS_SHARE = 0.25;

    private static final int SUSPICIOUS_FAILURES = 3;
    private static final int LATEST = 10;
    // How long to wait before ejecting a backend for failed requests. If it has simply died, its health check takes it
    // out within this time.
    private static final Duration GRACE = Duration.ofSeconds(2);
    // A backend's request outcomes are ignored for this long after it is up again. The proxy's counters are read with a
    // delay, and may still show its outage.
    private static final Duration SETTLING = Duration.ofSeconds(3);
    private static final Duration BETWEEN_FRONT_PAGES = Duration.ofSeconds(5);
    private static final Duration WITHOUT_FAILURE = Duration.ofSeconds(10);
    private static final Duration WITHOUT_REQUEST = Duration.ofSeconds(30);
    private static final Duration BETWEEN_VAIN_TRIALS = Duration.ofMinutes(1);
    // One failure in a middleware keeps up the suspicion for this long, which is enough for one comparison.
    private static final Duration AFTER_MIDDLEWARE_FAILURE = Duration.ofSeconds(6);
    // An auth server that all copies share fails for many sites at once, and comparing them helps none.
    private static final Duration BETWEEN_VAIN_COMPARISONS = Duration.ofSeconds(30);
    // Errors are handed on only after this time, so that the comparison of copies can blame one backend first.
    private static final Duration LASTING = Duration.ofSeconds(3);
    private static final Duration ERRORS_REMEMBERED = Duration.ofSeconds(30);
    private static final Duration HURRY = Duration.ofSeconds(20);
    // Traefik counts each server separately for at least this long, since every switch costs it a reload.
    private static final Duration COUNTED_APART = Duration.ofMinutes(10);

    private final RecentRequestOutcomes recent = new RecentRequestOutcomes();
    private final Map<BackendId, OutlierState> suspicions = new HashMap<>();
    private final Map<BackendId, String> blamed = new HashMap<>();
    private final Map<BackendId, Instant> lastDown = new HashMap<>();
    private FrontPageProbeResults pages = FrontPageProbeResults.NOT_PROBED;
    private Optional<Instant> suspiciousSince = Optional.empty();
    private Instant nextTrial = Instant.MIN;
    private Instant middlewareSuspectUntil = Instant.MIN;
    private Instant apartUntil = Instant.MIN;
    private Ejections allowed = Ejections.ALL;
    private boolean wantsFrontPages;
    private boolean judged;
    private Optional<SiteWideErrorRate> failing = Optional.empty();

    /** Records by how much the backends' counters have grown. */
    void count(Instant now, Set<BackendId> backends, RequestOutcomes outcomes) {
        recent.add(now, backends, outcomes);
    }

    /** Records that a client of this node's copy has failed before reaching it. */
    void failedInMiddleware(Instant now) {
        if (!pages.prompt().isEmpty() || now.isAfter(pages.probedAt().plus(BETWEEN_VAIN_COMPARISONS))) {
            middlewareSuspectUntil = now.plus(AFTER_MIDDLEWARE_FAILURE);
        }
    }

    /** Sets on what evidence a backend may be ejected from now on. Failures are still measured. */
    void allow(Ejections ejections) {
        allowed = ejections;
    }

    void take(FrontPageProbeResults results) {
        pages = results;
    }

    /**
     * Decides which backends are suspected or ejected. The evidence is the outcomes
     * of clients' requests, and of Outrider's own requests for the front page.
     *
     * @param needed the backends whose load their copies have refused; none of them is suspected
     */
    void judge(HealthyUndrainedBackends healthy, Set<BackendId> needed, Instant now) {
        judged = true;
        suspicions.keySet().removeAll(needed);
        forgetWhatChecksExplain(healthy, now);
        if (recent.hasFailures() || !suspicions.isEmpty() || now.isBefore(middlewareSuspectUntil)) {
            weighFailures(healthy, needed, now);
        } else {
            suspiciousSince = Optional.empty();
            wantsFrontPages = false;
            failing = Optional.empty();
            blamed.clear();
        }
    }

    private void weighFailures(HealthyUndrainedBackends healthy, Set<BackendId> needed, Instant now) {
        Set<BackendId> serving = serving(healthy);
        boolean blocked = now.isBefore(middlewareSuspectUntil)
                && serving.size() > 1
                && healthy.up().stream().anyMatch(backend -> backend.local() && serving.contains(backend.id()));
        boolean suspicious = blocked
                || isSuspicious(recent.latest(2 * LATEST, serving))
                || serving.stream().anyMatch(backend -> isSuspicious(recent.latest(LATEST, Set.of(backend))));
        suspiciousSince = suspicious ? suspiciousSince.or(() -> Optional.of(now)) : Optional.empty();
        if (healthy.goByWeight()
                && needsCountsApart(suspicious && healthy.doubted().isEmpty(), now)) {
            apartUntil = now.plus(COUNTED_APART);
        }
        wantsFrontPages = suspicious
                && allowed != Ejections.NONE
                && FrontPageProbeResults.canCompare(healthy)
                && (blocked || hasNewFailures(healthy))
                && now.isAfter(pages.probedAt().plus(BETWEEN_FRONT_PAGES));
        healthy.up().stream()
                .filter(backend -> !healthy.doubted().contains(backend.id()) && !needed.contains(backend.id()))
                .forEach(backend -> suspicions.compute(
                        backend.id(),
                        (_, before) -> next(backend, before, healthy, now).orElse(null)));
        recent.forget(now, having(Ejection.class));
        blamed.keySet().retainAll(healthy.ids());
        healthy.up()
                .forEach(backend -> blamed.compute(
                        backend.id(),
                        (_, before) ->
                                blame(backend, before != null, healthy, now).orElse(null)));
        Set<BackendId> unblamed = serving(healthy);
        unblamed.removeAll(blamed.keySet());
        boolean undecided = !having(Trial.class).isEmpty() || !healthy.doubted().isEmpty();
        failing = suspiciousSince
                .filter(since -> !now.isBefore(since.plus(LASTING)) && (failing.isPresent() || !undecided))
                .filter(_ ->
                        recent.since(now.minus(ERRORS_REMEMBERED), unblamed).bad() > 0)
                .flatMap(_ -> SiteWideErrorRate.of(recent.latest(2 * LATEST, unblamed)));
    }

    /** A trial has the first word wherever one can be made, since it also finds the errors that lie in the requests. */
    private Optional<String> blame(Backend backend, boolean before, HealthyUndrainedBackends healthy, Instant now) {
        Set<BackendId> itself = Set.of(backend.id());
        Set<BackendId> others = new HashSet<>(healthy.ids());
        others.remove(backend.id());
        RequestOutcomes own = recent.latest(2 * LATEST, itself);
        RequestOutcomes theirs = recent.latest(2 * LATEST, others);
        boolean begins = (suspicions.containsKey(backend.id())
                        || allowed == Ejections.NONE
                        || allowed == Ejections.BY_FRONT_PAGE)
                && isSuspicious(recent.latest(LATEST, itself))
                && !now.isBefore(suspiciousSince.orElse(now).plus(LASTING));
        boolean fails = own.failed() > 0
                && recent.since(now.minus(ERRORS_REMEMBERED), itself).failed() > 0;
        return (before || begins)
                        && fails
                        && theirs.requests() >= LATEST
                        && theirs.badShare() < own.badShare() / 2
                        && !Trial.blamesTheRequests(theirs)
                ? Optional.of(own.toString())
                : Optional.empty();
    }

    /**
     * The proxies count the comparisons of all nodes too. Where no copy serves its front page, one must not bring on
     * the next.
     */
    private boolean hasNewFailures(HealthyUndrainedBackends healthy) {
        int copies = healthy.up().size();
        return !pages.failing().keySet().containsAll(healthy.ids())
                || recent.since(pages.probedAt(), healthy.ids()).bad()
                        > (long) FrontPageProbeResults.REQUESTS_EACH * copies * (copies + 1);
    }

    private boolean needsCountsApart(boolean suspicious, Instant now) {
        return (suspicious && recent.hasPooledFailures()) || (isCountedApart(now) && !suspicions.isEmpty());
    }

    private void forgetWhatChecksExplain(HealthyUndrainedBackends healthy, Instant now) {
        Set<BackendId> up = healthy.ids();
        healthy.service().backends().stream()
                .map(Backend::id)
                .filter(backend -> !up.contains(backend))
                .forEach(backend -> lastDown.put(backend, now));
        lastDown.values().removeIf(time -> now.isAfter(time.plus(SETTLING)));
        recent.forget(now, lastDown.keySet());
        suspicions.keySet().retainAll(up);
        if (allowed == Ejections.NONE) {
            suspicions.clear();
            pages = FrontPageProbeResults.NOT_PROBED;
        }
        if (suspicions.keySet().containsAll(up)) {
            // If all backends that are up are suspected, none does better than the others, so the suspicions are
            // dropped.
            suspicions.clear();
        }
    }

    private Optional<OutlierState> next(
            Backend backend, @Nullable OutlierState before, HealthyUndrainedBackends healthy, Instant now) {
        Set<BackendId> trusted = new HashSet<>(healthy.ids());
        trusted.removeAll(suspicions.keySet());
        trusted.remove(backend.id());
        boolean byRests = allowed == Ejections.ALSO_BY_RESTS && trusted.size() >= ReducedWeight.OTHERS_FOR_A_REST;
        boolean shares = (byRests || (allowed == Ejections.ALL && healthy.goByWeight()))
                && healthy.sharesRequests(backend, trusted);
        return switch (before) {
            case null ->
                byFrontPage(backend.id(), 0, trusted, now)
                        .or(() -> shares ? trial(backend.id(), trusted, now) : Optional.empty());
            case Trial trial ->
                byFrontPage(backend.id(), trial.ejections(), trusted, now)
                        .or(() -> shares ? afterTrial(backend.id(), trial, trusted, now) : Optional.empty());
            case Ejection ejection -> afterEjection(backend.id(), ejection, trusted, shares, now);
        };
    }

    private Optional<OutlierState> byFrontPage(BackendId backend, int ejections, Set<BackendId> trusted, Instant now) {
        boolean confirmed = suspicions.containsKey(backend)
                || suspiciousSince
                        .filter(since -> !now.isBefore(since.plus(GRACE)))
                        .isPresent();
        boolean fresh = pages.probedAt().plus(BETWEEN_FRONT_PAGES).isAfter(now)
                && !pages.probedAt().plus(GRACE).isAfter(now);
        if (!confirmed || !fresh || isOnlyBusy(backend)) {
            return Optional.empty();
        }
        return pages.against(backend, trusted)
                .map(how -> new Ejection(now, ejections + 1, true, how + ", while another copy serves that page"));
    }

    /** Returns true if the backend's front page came too late, while it answered most of its clients. */
    private boolean isOnlyBusy(BackendId backend) {
        RequestOutcomes meanwhile = recent.since(pages.probedAt(), Set.of(backend));
        return pages.isLate(backend) && meanwhile.answered() >= SUSPICIOUS_FAILURES && meanwhile.badShare() < 0.5;
    }

    private Optional<OutlierState> trial(BackendId backend, Set<BackendId> trusted, Instant now) {
        RequestOutcomes own = recent.latest(LATEST, Set.of(backend));
        // After errors at all servers, each one's latest requests still show them for a while.
        boolean worse = isSuspicious(own)
                && recent.since(now.minus(SETTLING), Set.of(backend)).bad() > 0
                && own.badShare() > 2 * recent.latest(LATEST, trusted).badShare()
                && own.badShare()
                        > 2 * recent.alongside(LATEST, backend, trusted).badShare();
        // Long polls that begin together look like a hang, but only for a moment.
        boolean lasting = own.failed() > 0
                || own.answered() == 0
                || !now.isBefore(suspiciousSince.orElse(now).plus(GRACE));
        return worse && lasting && now.isAfter(nextTrial)
                ? Optional.of(new Trial(suspiciousSince.orElse(now), now, 0, own.toString()))
                : Optional.empty();
    }

    private Optional<OutlierState> afterTrial(BackendId backend, Trial trial, Set<BackendId> trusted, Instant now) {
        RequestOutcomes own = recent.since(trial.since(), Set.of(backend));
        RequestOutcomes others = recent.since(trial.since(), trusted);
        if (Trial.convicts(own, others) && !now.isBefore(trial.since().plus(GRACE))) {
            String evidence = own + ", while the other copies failed " + others.bad() + " of " + others.requests();
            return Optional.of(new Ejection(now, trial.ejections() + 1, false, evidence));
        }
        if (Trial.blamesTheRequests(others)) {
            nextTrial = now.plus(BETWEEN_VAIN_TRIALS);
            return Optional.empty();
        }
        RequestOutcomes lately = own.requests() > LATEST ? recent.latest(LATEST, Set.of(backend)) : own;
        return trial.acquits(lately, now) || (trial.ejections() == 0 && hasRecovered(backend, now))
                ? Optional.empty()
                : Optional.of(trial);
    }

    /**
     * With few clients, a small share would take minutes to bring enough requests. The next failure begins a new trial.
     */
    private boolean hasRecovered(BackendId backend, Instant now) {
        RequestOutcomes lately = recent.since(now.minus(WITHOUT_FAILURE), Set.of(backend));
        return (lately.answered() > 0 && lately.bad() == 0)
                || recent.since(now.minus(WITHOUT_REQUEST), Set.of(backend)).requests() == 0;
    }

    private Optional<OutlierState> afterEjection(
            BackendId backend, Ejection ejection, Set<BackendId> trusted, boolean shares, Instant now) {
        Instant end = ejection.end(isSuspicious(recent.latest(LATEST, trusted)));
        if (now.isBefore(end)) {
            return Optional.of(ejection);
        }
        if (!ejection.byFrontPage()) {
            return shares
                    ? Optional.of(new Trial(ejection.since(), now, ejection.ejections(), ejection.evidence()))
                    : Optional.empty();
        }
        if (pages.probedAt().isBefore(end)) {
            wantsFrontPages = true;
            return Optional.of(ejection);
        }
        boolean noBetterCopy = pages.failing().keySet().containsAll(trusted);
        return pages.failing().containsKey(backend) && !noBetterCopy
                ? Optional.of(new Ejection(now, ejection.ejections(), true, ejection.evidence()))
                : Optional.empty();
    }

    private static boolean isSuspicious(RequestOutcomes outcomes) {
        return outcomes.bad() >= SUSPICIOUS_FAILURES && outcomes.badShare() >= SUSPICIOUS_SHARE;
    }

    private Set<BackendId> serving(HealthyUndrainedBackends healthy) {
        Set<BackendId> serving = new HashSet<>(healthy.ids());
        serving.removeAll(having(Ejection.class));
        return serving;
    }

    private Set<BackendId> having(Class<? extends OutlierState> kind) {
        return suspicions.keySet().stream()
                .filter(backend -> kind.isInstance(suspicions.get(backend)))
                .collect(Collectors.toSet());
    }

    Map<BackendId, OutlierState> suspicions() {
        return Map.copyOf(suspicions);
    }

    /** Returns the evidence against each backend whose requests fail while those of its copies do not. */
    Map<BackendId, String> blamed() {
        return Map.copyOf(blamed);
    }

    Optional<SiteWideErrorRate> failing() {
        return failing;
    }

    boolean wantsFrontPages() {
        return wantsFrontPages;
    }

    /**
     * Returns true if the service's requests have only just begun to fail. The proxies' counters are then read more
     * often, since every second of delay costs clients' requests.
     */
    boolean isInAHurry(Instant now) {
        return suspiciousSince.filter(since -> now.isBefore(since.plus(HURRY))).isPresent();
    }

    boolean isCountedApart(Instant now) {
        return now.isBefore(apartUntil);
    }

    /** Returns true if outlier detection remembers nothing about this service, so that this object can be dropped. */
    boolean isIdle(Instant now) {
        return recent.isEmpty() && isCalm(now);
    }

    /** Returns true if the last judgement has found nothing, and the next would find nothing either. */
    boolean isSettled(Instant now) {
        return judged && isCalm(now) && suspiciousSince.isEmpty() && failing.isEmpty();
    }

    /** Returns true if only good outcomes are remembered, so that nothing is to be decided until a counter moves. */
    boolean isCalm(Instant now) {
        return !recent.hasFailures()
                && suspicions.isEmpty()
                && lastDown.isEmpty()
                && !isCountedApart(now)
                && now.isAfter(middlewareSuspectUntil.plus(BETWEEN_VAIN_COMPARISONS));
    }
}
