package org.bolabaden.outrider.core.haproxy.sync;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.AuxiliaryBackendNames;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.TrafficTotals;

/**
 * HAProxy's counters from one reading, with the services and backends that they belong to. Pure.
 *
 * @param mapping maps the registry's services and backends to HAProxy's names
 * @param readAt the {@link System#nanoTime()} of the reading
 */
public record HaproxyStats(ActualState state, ServiceToHaproxyMapping mapping, long readAt) {
    /** Returns the totals of the backends that take the service's clients; empty if HAProxy has none. */
    public Optional<TrafficTotals> of(ServiceName service) {
        String own = mapping.backends().get(service);
        return own == null
                ? Optional.empty()
                : TrafficTotals.sum(rows(AuxiliaryBackendNames.forClients(own)
                        .map(name -> state.backendStats().get(name))));
    }

    /**
     * Returns the totals of a backend's server, plus its server in the {@code :local} backend that peers use. Empty if
     * HAProxy had neither at the last reading.
     */
    public Optional<TrafficTotals> of(Backend backend) {
        List<ServerRef> servers = new ArrayList<>(2);
        ServerRef bound = mapping.servers().get(backend.id());
        if (bound != null) {
            servers.add(bound);
        }
        String own = mapping.backends().get(backend.id().service());
        if (own != null && backend.local()) {
            servers.add(
                    new ServerRef(AuxiliaryBackendNames.local(own), backend.id().serverName()));
        }
        return TrafficTotals.sum(
                rows(servers.stream().map(server -> state.serverStats().get(server))));
    }

    /** Returns numbers that change with the worker and with the traffic of any service. */
    List<Long> activity() {
        long counted = 0;
        for (String backend : mapping.backends().values()) {
            ProxyStats row = state.backendStats().get(backend);
            // The backends of the hop count Outrider's own pings.
            if (row != null && !HopBackendNames.isOne(backend)) {
                counted += row.traffic().requests() + row.traffic().bytesOut();
            }
        }
        return List.of(state.worker().pid(), counted);
    }

    private static List<ProxyStats> rows(Stream<ProxyStats> found) {
        return found.filter(Objects::nonNull).toList();
    }
}
