package org.bolabaden.outrider.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.health.outliers.Rotation;
import org.bolabaden.outrider.support.observe.LabelSet;

/**
 * The desired state of one service's servers.
 *
 * @param servers one for each backend, in the registry's order
 * @param panic why its verdicts are not believed; empty if they are
 * @param muted the reason for each backend whose events are muted
 * @param exclusive whether at most one server may have sessions, so that those of all others are cut
 */
public record ServicePlan(
        Service service,
        List<ServerPlan> servers,
        Optional<String> panic,
        Map<BackendId, String> muted,
        boolean exclusive)
        implements Rotation.Members {
    public ServicePlan {
        servers = List.copyOf(servers);
        muted = Map.copyOf(muted);
    }

    /** Returns a copy with these servers. */
    public ServicePlan with(List<ServerPlan> others) {
        return new ServicePlan(service, others, panic, muted, exclusive);
    }

    /** Returns true if Traefik shall count the requests of each server apart. */
    public boolean countedApart() {
        return has(ServerPlan.Caveat.COUNTED_APART);
    }

    /** Returns true if the service's local servers are to get no more visitors than the others. */
    public boolean isShared() {
        return has(ServerPlan.Caveat.SHARED);
    }

    /** Returns true if one of the servers has that caveat. */
    public boolean has(ServerPlan.Caveat caveat) {
        return servers.stream().anyMatch(server -> server.caveats().contains(caveat));
    }

    public boolean hasLoweredWeight() {
        return servers.stream().anyMatch(server -> server.share().isPresent());
    }

    ServicePlan atFullWeights() {
        return hasLoweredWeight()
                ? with(servers.stream()
                        .map(server -> server.weight().value() > 0
                                ? server.weighing(server.backend().weight())
                                : server)
                        .toList())
                : this;
    }

    /** Why the backend's events are muted; empty: they are not. */
    public Optional<String> muted(BackendId backend) {
        return Optional.ofNullable(muted.get(backend));
    }

    @Override
    public Stream<Backend> ready() {
        return servers.stream()
                .filter(server -> server.admin() == ServerPlan.Admin.READY)
                .map(ServerPlan::backend);
    }

    @Override
    public Stream<Backend> readyOrHeld() {
        return servers.stream()
                .filter(server -> server.admin() == ServerPlan.Admin.READY
                        || server.caveats().contains(ServerPlan.Caveat.HELD))
                .map(ServerPlan::backend);
    }

    @Override
    public Optional<String> allMuted() {
        return !servers.isEmpty() && muted.size() == servers.size()
                ? muted(servers.getFirst().backend().id())
                : Optional.empty();
    }

    /** Returns the labels of this service's metrics. */
    public LabelSet labels() {
        return LabelSet.ofService(service.name().value());
    }
}
