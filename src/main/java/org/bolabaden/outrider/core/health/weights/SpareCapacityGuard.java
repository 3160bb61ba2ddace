package org.bolabaden.outrider.core.health.weights;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * Learns from a server's outage that the other servers refuse its load, so that no trial shift has to prove it again.
 * All times are seconds.
 *
 * <p>A cumulative sum (CUSUM) collects the evidence that the pool's 4xx and 5xx have risen steeply. A rise while a
 * server is out shows a limit, and the pool then has no spare capacity for five minutes. A rise while all servers are
 * in has another cause, such as a failing server, and ends that time.
 */
final class SpareCapacityGuard {
    private static final double WAIT = 300;
    private static final double WINDOW = 0.95;
    private static final double BASELINE_REQUESTS = 300;
    private static final double BASELINE_MARGIN = 1.5;
    // After this long without a server, the pool is simply smaller.
    private static final double OUTAGE = 60;
    // The logarithm of the odds against chance. It takes three windows, since a burst of broken pages can fill two.
    private static final double CERTAINTY = 6;
    private static final double MAX_PART = 0.4;
    private static final double MIN_USUAL = 0.04;
    private static final double RISE = 0.2;
    // A server at its limit still serves its own share. One that refuses more than this is failing.
    private static final double MAX_REFUSED = 0.75;

    private final Map<BackendId, RefusalCounts> window = new HashMap<>();
    private final Map<BackendId, Double> lastRequestAt = new HashMap<>();
    private RefusalCounts baseline = RefusalCounts.NONE;
    private double now;
    private double windowBegan;
    private double evidence;
    private boolean outage;
    private double lackingUntil;

    /** Takes what has happened since the last step. */
    void step(List<ServerTrafficSample> samples, LoadShift shift, double elapsed) {
        now += elapsed;
        for (ServerTrafficSample sample : samples) {
            RefusalCounts counts = RefusalCounts.of(sample);
            if (counts.requests() > 0) {
                window.merge(sample.id(), counts, RefusalCounts::plus);
                lastRequestAt.put(sample.id(), now);
            }
        }
        if (now - windowBegan < WINDOW) {
            return;
        }
        boolean before = outage;
        outage = isAnyOut(samples);
        if (outage != before || !shift.relieved().isEmpty()) {
            // The RefusalGuard judges the shifts that Outrider makes.
            evidence = 0;
        } else if (outage) {
            judgeOutage();
        } else {
            judgeWholePool();
        }
        window.clear();
        windowBegan = now;
    }

    private boolean isAnyOut(List<ServerTrafficSample> samples) {
        lastRequestAt.values().removeIf(at -> now > at + OUTAGE);
        Set<BackendId> present = samples.stream().map(ServerTrafficSample::id).collect(Collectors.toSet());
        return !present.containsAll(lastRequestAt.keySet());
    }

    /** The worst of several servers is left out, because it may be a bad release that has replaced the missing one. */
    private void judgeOutage() {
        RefusalCounts received = window.values().stream()
                .sorted(Comparator.comparingDouble(RefusalCounts::share))
                .limit(Math.max(1, window.size() - 1))
                .reduce(RefusalCounts.NONE, RefusalCounts::plus);
        if (received.share() > MAX_REFUSED) {
            evidence = 0;
        } else if (provesRise(received)) {
            lackingUntil = now + WAIT;
        }
    }

    private void judgeWholePool() {
        RefusalCounts all = window.values().stream().reduce(RefusalCounts.NONE, RefusalCounts::plus);
        if (provesRise(all)) {
            lackingUntil = now;
            baseline = all;
            evidence = 0;
        } else if (evidence == 0) {
            baseline = baseline.followedBy(all, BASELINE_REQUESTS);
        }
    }

    private boolean provesRise(RefusalCounts counts) {
        double usual = Math.clamp(baseline.atMost(BASELINE_MARGIN), MIN_USUAL, 0.95);
        double odds = RefusalEvidence.odds(counts, usual, RISE * (1 - usual));
        evidence = Math.clamp(evidence + Math.min(odds, MAX_PART * CERTAINTY), 0, CERTAINTY);
        return evidence >= CERTAINTY;
    }

    /** Takes over what an earlier process has found. */
    void assumeLacking() {
        lackingUntil = now + WAIT;
    }

    boolean isLacking() {
        return now < lackingUntil;
    }
}
