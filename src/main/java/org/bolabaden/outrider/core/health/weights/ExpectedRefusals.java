package org.bolabaden.outrider.core.health.weights;

import static org.bolabaden.outrider.core.health.weights.ServerRefusalHistory.part;
import static org.bolabaden.outrider.core.health.weights.ServerRefusalHistory.sum;

import java.util.List;

/**
 * The refusals that the receivers of a shift have if the shift does no harm. Each figure is a share of requests. Pure.
 *
 * @param background the refusals before the shift, but no more than the relieved servers still have, since a scanner
 *     may have left
 * @param own what the moved requests would lose at the relieved servers
 * @param moved the receivers' requests that were moved to them
 * @param received the requests of the pool that the receivers have now
 */
record ExpectedRefusals(double background, double own, double moved, double received) {
    static final ExpectedRefusals NONE = new ExpectedRefusals(0, 0, 0, 0);
    private static final double MIN_SHARE = 0.0005;
    // Refusals may replace this part of the errors that a shift avoids. A limit also refuses the clients of other
    // proxies, unseen here.
    private static final double WORTHWHILE = 0.5;
    // In standard errors. The control is judged anew each second, so it needs the wider margin.
    private static final double BASELINE_MARGIN = 1.5;
    private static final double CONTROL_MARGIN = 2;

    /** Works it out for the open window, in which the receivers must have had a request. */
    static ExpectedRefusals of(List<ServerRefusalHistory> relieved, List<ServerRefusalHistory> receivers) {
        RefusalCounts before = sum(receivers, ServerRefusalHistory::baseline);
        RefusalCounts ofAll = before.plus(sum(relieved, ServerRefusalHistory::baseline));
        double background = Math.min(
                Math.min(before.atMost(BASELINE_MARGIN), ofAll.atMost(BASELINE_MARGIN)),
                Math.min(
                        sum(relieved, ServerRefusalHistory::control).atMost(CONTROL_MARGIN),
                        sum(relieved, ServerRefusalHistory::recent).atMost(CONTROL_MARGIN)));
        double ended = Math.max(0, before.share() - background);
        double own = relieved.stream()
                .mapToDouble(server ->
                        Math.max(server.atFullLoad() - ended, server.recent().atLeast(1)))
                .average()
                .orElseThrow();
        double received = part(receivers, relieved, ServerRefusalHistory::window);
        double moved = Math.max(0, 1 - part(receivers, relieved, ServerRefusalHistory::baseline) / received);
        return new ExpectedRefusals(background, Math.max(background, own), moved, received);
    }

    /** Returns the share of the receivers' responses that may be refusals. It is neither 0 nor 1. */
    double usual() {
        return Math.clamp(share(), MIN_SHARE, 0.95);
    }

    /** Returns the share of the pool's requests that are lost beyond the expected ones, if the receivers respond so. */
    double addedBy(RefusalCounts counts) {
        return received * (counts.share() - share());
    }

    private double share() {
        return background + moved * (own - background) * WORTHWHILE;
    }
}
