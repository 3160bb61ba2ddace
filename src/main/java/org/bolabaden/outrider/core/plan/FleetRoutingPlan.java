package org.bolabaden.outrider.core.plan;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;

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

    /** A container that has stopped or whose node is gone, and that is still expected back. */
    record GoneCopy(ServiceName service, NodeName node) {}

    /**
     * A host name that a container's labels ask for.
     *
     * @param refused whether this node is not to serve it
     */
    record LabelledHost(String host, NodeName node, boolean refused) {}

    /** Returns the passthrough names that this node is to serve. */
    default List<? extends PassedSite> passthrough() {
        return List.of();
    }

    default Stream<GoneCopy> goneCopies() {
        return Stream.empty();
    }

    default Stream<LabelledHost> labelledHosts() {
        return Stream.empty();
    }

    /** Returns true while this node learns again what it has lost with its state directory. */
    default boolean recovering() {
        return false;
    }

    /** Returns the plan in which this travels, with the services that the operator expects. */
    default Plan expected(Plan plan) {
        return plan;
    }
}
