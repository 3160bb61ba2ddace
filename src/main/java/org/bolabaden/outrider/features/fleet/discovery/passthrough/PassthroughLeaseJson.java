package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.names.HostName;

/** A {@link PassthroughLease} as JSON. A lease with an invalid name, port or node is left out of its list. */
@RegisterForReflection
record PassthroughLeaseJson(String host, int port, String node, long id, long depth) implements SkipIfInvalidRecord {
    private static final int MAX = 50_000;
    private static final int HIGHEST_PORT = 65_535;

    static List<PassthroughLeaseJson> of(List<PassthroughLease> leases) {
        return leases.stream()
                .map(lease -> new PassthroughLeaseJson(
                        lease.name().host(), lease.name().port(), lease.node().value(), lease.id(), lease.depth()))
                .toList();
    }

    static List<PassthroughLease> toLeases(List<PassthroughLeaseJson> list) {
        return list.stream()
                .filter(one -> TcpRuleExtraMatchers.isHost(one.host) && one.port > 0 && one.port <= HIGHEST_PORT)
                .limit(MAX)
                .filter(one -> HostName.isValid(one.node))
                .map(one -> new PassthroughLease(
                        new PassthroughName(one.host, one.port),
                        new NodeName(one.node),
                        one.id,
                        Math.clamp(one.depth, 0, 2)))
                .toList();
    }
}
