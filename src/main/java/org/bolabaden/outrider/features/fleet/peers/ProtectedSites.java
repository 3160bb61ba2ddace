package org.bolabaden.outrider.features.fleet.peers;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * The sites of services.yaml that a router of the user's protects on one node. The other nodes reach their backends
 * without passing that router, so they must not serve them.
 *
 * @param byService for each service, the rules of the protected requests; no rule if all are protected
 */
public record ProtectedSites(Map<String, List<String>> byService) {
    public static final ProtectedSites NONE = new ProtectedSites(Map.of());

    public ProtectedSites {
        byService = Map.copyOf(byService);
    }

    /** Returns the protected sites of each node that has any. */
    public static Map<NodeName, ProtectedSites> of(Stream<NodeReport> reports) {
        return reports.filter(report -> !report.protectedSites().equals(NONE))
                .collect(Collectors.toMap(NodeReport::node, NodeReport::protectedSites, (first, _) -> first));
    }
}
