package org.bolabaden.outrider.core.plan;

import java.util.Set;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.observe.Trigger;

/** Says which services run on this node: those of the user's files, and those that a feature adds. Its listeners may block. Thread-safe. */
public interface Routing extends Trigger {

    /** Returns the running configuration with all else that the next plan takes of the same decision. */
    Planner.Routed forPlan();

    /** Returns the services and the passthrough names, among which a drain finds its targets. */
    Registry drainable();

    /** Returns the services that were removed on purpose, and that the proxies keep for a while. */
    Set<ServiceName> ended();

    /** Decides at once, on the caller's thread, after the user's files or the drains have changed. */
    void decideNow();

    /** Lets the next decision give HAProxy the ports that programs of this host have left. */
    void releasePorts();
}
