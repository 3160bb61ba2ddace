package org.bolabaden.outrider.features.fleet.routing;

import java.util.Locale;
import java.util.Optional;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/** Warns of a fleet with more containers than docs/limits.md allows. Outrider serves them all the same. Pure. */
final class FleetSizeLimit {
    static final int MAX_CONTAINERS = 1_000;

    private FleetSizeLimit() {}

    /**
     * Returns the warning for that many shared containers, of which one with several hosts or paths counts once for
     * each.
     */
    static Optional<Cause> of(long containers) {
        if (containers <= MAX_CONTAINERS) {
            return Optional.empty();
        }
        return Optional.of(
                Cause.of(
                        CauseKind.FLEET_SIZE,
                        "",
                        String.format(
                                Locale.ROOT,
                                "the fleet shares %,d containers, expected at most %,d",
                                containers,
                                MAX_CONTAINERS),
                        "all are still served, but each change takes longer to reach the other nodes, and Outrider may run out of memory",
                        "Split the fleet, or leave hosts that need only their own node out of 'discovery.names' in services.yaml."));
    }
}
