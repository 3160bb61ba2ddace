package org.bolabaden.outrider.features.fleet.routing;

import java.util.Objects;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.support.observe.Signal;
import org.jspecify.annotations.Nullable;

/**
 * The last routing decision, and so the running configuration. It is made before all stages, and has a decision once
 * the {@link RoutingDecisionLoop} is made. Thread-safe, and never blocks.
 */
public final class LatestRouting implements RunningConfiguration {
    final Signal changes = new Signal();
    private volatile @Nullable RoutingDecision decision;

    public RoutingDecision decision() {
        return Objects.requireNonNull(decision, "the routing was read before its first decision");
    }

    @Override
    public Configuration get() {
        return decision().running();
    }

    void set(RoutingDecision next) {
        decision = next;
        if (next.previous().results.hasChanged()) {
            changes.fire();
        }
    }
}
