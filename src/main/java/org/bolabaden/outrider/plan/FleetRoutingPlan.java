package org.bolabaden.outrider.plan;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.config.registry.ServiceTurn;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;

/**
 * What the fleet adds to a plan, as far as the core must know it. The core carries it to the appliers, and works
 * without it.
 */
public interface FleetRoutingPlan {
    FleetRoutingPlan NONE = new FleetRoutingPlan() {};

    /** A backend of HAProxy with a server for each node, of which only the one in turn may have sessions. */
    record Relayed(String backend, ServiceName service, List<NodeName> nodes, ServiceTurn turn) {}

    /** Returns the backends of the passthrough names for which this node follows a turn. */
    default List<Relayed> relayed() {
        return List.of();
    }

    /** Returns the number of healthy copies of each passthrough name. */
    default Map<ServiceName, Long> healthyCopies() {
        return Map.of();
    }
}
