package org.bolabaden.outrider.core.operate;

import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.haproxy.sync.ManagedServices;
import org.bolabaden.outrider.core.health.drain.DrainRefusedException;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.Routing;

/** Finds out whether a drain can move clients in a HAProxy whose file the user wrote. */
@Singleton
record HaproxyDrainPrecheck(
        RunningConfiguration configuration,
        Routing routing,
        LatestPlan latestPlan,
        LocalHaproxy localHaproxy,
        DrainFollower follower) {
    private static final int MAX_NAMES = 5;
    private static final Set<String> LASTING = Set.of("down", "maint", "missing");

    /**
     * Warns of the services whose clients the drain cannot move on this node.
     *
     * @throws DrainRefusedException if the drain can move no client anywhere, and is not forced
     */
    void check(DrainTarget target, boolean forced, Consumer<String> warnings) throws DrainRefusedException {
        Set<ServiceName> covered = target.among(routing.drainable()).stream()
                .map(BackendId::service)
                .collect(Collectors.toSet());
        List<ServiceName> unmanaged = managedServices().unmanaged().stream()
                .map(Service::name)
                .filter(covered::contains)
                .toList();
        boolean cutOff = configuration.settings().templates().isEmpty()
                && localHaproxy
                        .stage()
                        .filter(HaproxySyncStage::takesNoCommands)
                        .isPresent();
        if (configuration.settings().haproxy().observed()) {
            warnings.accept("Outrider only observes HAProxy, so the drain moves no traffic on this node.");
        }
        if (unmanaged.isEmpty() && !cutOff) {
            return;
        }
        String why = cutOff
                ? "Outrider cannot use HAProxy's socket, so the drain moves no traffic on this node."
                        + " 'outrider status' says why."
                : "Outrider has found no backend in HAProxy for " + names(unmanaged)
                        + ", so the drain does not move that traffic on this node. "
                        + ManagedServices.remedy(unmanaged.getFirst());
        if ((cutOff || unmanaged.size() == covered.size()) && !forced && !actsElsewhere(target)) {
            throw new DrainRefusedException(
                    target, why + " With --force the drain is saved anyway.", DrainRefusedException.Consent.FORCE);
        }
        warnings.accept(why);
    }

    private static String names(List<ServiceName> services) {
        return services.stream().limit(MAX_NAMES).map(ServiceName::value).collect(Collectors.joining(", "))
                + (services.size() > MAX_NAMES ? " and " + (services.size() - MAX_NAMES) + " more" : "");
    }

    /** Returns true if a peer, an agent-check or public DNS can follow the drain. */
    private boolean actsElsewhere(DrainTarget target) {
        return follower.reachesPeers()
                || configuration.settings().api().agentCheck().isPresent()
                || (target instanceof DrainTarget.OfNode
                        && configuration.settings().dns().isPresent());
    }

    /** Returns the backends of the target's services that cannot take over a drained backend's clients, because HAProxy keeps them out. */
    Set<BackendId> keptOut(DrainTarget target) {
        Set<String> managed = managedServices().backends().keySet();
        BackendsReceivingTraffic proxies = localHaproxy.proxies();
        Set<BackendId> out = new HashSet<>();
        latestPlan.expected().services().forEach((name, service) -> {
            if (target.mayInclude(service.service()) && managed.contains(name.value())) {
                proxies.served(service)
                        .servers()
                        .forEach((backend, server) -> server.out()
                                .filter(why -> LASTING.contains(why.state()))
                                .ifPresent(why -> out.add(backend)));
            }
        });
        return out;
    }

    private ManagedServices managedServices() {
        return localHaproxy.stage().map(HaproxySyncStage::managed).orElse(ManagedServices.NONE);
    }
}
