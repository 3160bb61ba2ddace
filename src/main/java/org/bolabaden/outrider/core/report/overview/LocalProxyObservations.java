package org.bolabaden.outrider.core.report.overview;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * What this node has seen of its own proxies. A service for which it has no request path is not verified.
 *
 * @param faults what Traefik's routers, the handshakes and Docker's health checks hold against a name
 * @param ofOwners the requests that other nodes have sent to their own containers in vain
 * @param routed the services whose routers were read back from Traefik
 * @param certificates describes the certificate that the proxy shows for each host
 * @param hops says how requests are passed on to each other node
 * @param labelled the services that come from Outrider's own labels
 */
public record LocalProxyObservations(
        List<PathObservation> paths,
        List<OverviewInput.OfName> faults,
        List<OverviewInput.OfName> ofOwners,
        Set<String> routed,
        Map<String, String> certificates,
        Map<NodeName, String> hops,
        Set<String> labelled) {

    LocalProxyObservations with(List<PathObservation> others) {
        return new LocalProxyObservations(others, faults, ofOwners, routed, certificates, hops, labelled);
    }

    /** Returns the evidence of a node that has seen these request paths, and nothing else. */
    public static LocalProxyObservations of(List<PathObservation> paths) {
        return new LocalProxyObservations(paths, List.of(), List.of(), Set.of(), Map.of(), Map.of(), Set.of());
    }
}
