package org.bolabaden.outrider.core.config;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.HostName;

/**
 * A node, as an entry of {@code nodes:} describes it.
 *
 * @param name the name by which backends refer to the node
 * @param address where the node is reached; if empty, it is reached by its name
 * @param maintenance the maintenance windows of its backends
 */
public record Node(NodeName name, Optional<String> address, List<MaintenanceWindow> maintenance) {
    public Node {
        maintenance = List.copyOf(maintenance);
        address.ifPresent(HostName::requireValid);
    }
}
