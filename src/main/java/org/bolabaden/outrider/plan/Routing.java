package org.bolabaden.outrider.plan;

import java.util.Set;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.values.ServiceName;

/** Says which services run on this node: those of the user's files, and those that a feature adds. Thread-safe. */
@FunctionalInterface
public interface Routing {
    Configuration running();

    /** Returns the running configuration with all else that the next plan takes of the same decision. */
    default Planner.Routed forPlan() {
        return new Planner.Routed(running(), _ -> FleetRoutingPlan.NONE);
    }

    /** Returns the services and the passthrough names, among which a drain finds its targets. */
    default Registry drainable() {
        return running().registry();
    }

    /** Returns the services that were removed on purpose, and that the proxies keep for a while. */
    default Set<ServiceName> ended() {
        return Set.of();
    }

    /** Decides at once, on the caller's thread, after the user's files or the drains have changed. */
    default void decideNow() {}

    /** Lets the next decision give HAProxy the ports that programs of this host have left. */
    default void releasePorts() {}
}
