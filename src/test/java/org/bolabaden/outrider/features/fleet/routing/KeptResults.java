package org.bolabaden.outrider.features.fleet.routing;

/** The results that a routing decision keeps only to save time. */
public final class KeptResults {
    private KeptResults() {}

    public static PreviousRoutingState droppedFrom(PreviousRoutingState previous) {
        return previous.with(RoutingStepCache.Kept.NONE);
    }
}
