package org.bolabaden.outrider.core.health.weights;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * The load that weights, ejections and spillover have moved in a pool. Pure.
 *
 * @param relieved the servers that have less than their share of the load
 * @param countedTogether true if the proxy does not tell the relieved servers' responses from the others'
 * @param delay the seconds that the proxy takes to apply a change
 */
record LoadShift(Set<BackendId> relieved, boolean countedTogether, double delay) {
    static LoadShift of(
            PoolWeightAdjustments inForce,
            List<ServerTrafficSample> samples,
            Set<BackendId> ejected,
            LocalQueueingEvidence.Spread spread,
            double delay) {
        boolean spills = inForce.localShares().isPresent();
        Set<BackendId> relieved = new HashSet<>(ejected);
        samples.stream()
                .filter(spills ? ServerTrafficSample::preferred : belowTheMean(inForce, samples))
                .forEach(sample -> relieved.add(sample.id()));
        return new LoadShift(relieved, spills && spread == LocalQueueingEvidence.Spread.BY_LOAD_TOGETHER, delay);
    }

    /** A server whose weight is lowered less than the others' still gains load. */
    private static Predicate<ServerTrafficSample> belowTheMean(
            PoolWeightAdjustments inForce, List<ServerTrafficSample> samples) {
        ToIntFunction<ServerTrafficSample> percent =
                sample -> Optional.ofNullable(inForce.lowered().get(sample.id()))
                        .map(share -> share.percent().points())
                        .orElse(100);
        double mean = samples.stream().mapToInt(percent).average().orElse(0);
        return sample -> percent.applyAsInt(sample) < mean;
    }
}
