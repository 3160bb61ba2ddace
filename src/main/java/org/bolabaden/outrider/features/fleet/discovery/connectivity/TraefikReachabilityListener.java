package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * A rule that the {@link TraefikReachabilityMonitor} feeds. It is called on the probe engine's thread, and must not
 * block.
 */
@FunctionalInterface
public interface TraefikReachabilityListener {
    /**
     * Takes the state of an edge after a check of the kind that this listener has asked for.
     *
     * @return the longest time from the start of this check to the start of the next that this listener accepts
     */
    Duration checked(Endpoint edge, TraefikReachability state);
}
