package org.bolabaden.outrider.core.haproxy.sync;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/**
 * Says which services Outrider manages in a haproxy.cfg that the user wrote, and which it cannot manage. Pure.
 *
 * @param backends HAProxy's backend of each managed service, by the service's name
 * @param unmanaged the services that have no backend in HAProxy, and that no template gives to a proxy
 */
public record ManagedServices(Map<String, String> backends, List<Service> unmanaged) {
    /** The result if there is no HAProxy, or it does not answer. */
    public static final ManagedServices NONE = new ManagedServices(Map.of(), List.of());

    /**
     * Finds the managed services.
     *
     * @param unrendered the sections whose services reach no proxy by a template
     */
    public static ManagedServices of(ReconcileSnapshot snapshot, Set<RegistrySection> unrendered) {
        Set<ServiceName> handWritten = snapshot.handWritten()
                .map(pool -> pool.servers().getFirst().backend().service())
                .collect(Collectors.toSet());
        Map<String, String> backends = new LinkedHashMap<>();
        List<Service> unmanaged = new ArrayList<>();
        snapshot.plan().services().forEach((name, planned) -> {
            String backend = snapshot.mapping().backends().get(name);
            Service service = planned.service();
            boolean bySocketAlone =
                    unrendered.contains(service.section()) && service.route().isEmpty();
            if (backend != null && (bySocketAlone || handWritten.contains(name))) {
                backends.put(name.value(), backend);
            } else if (backend == null && bySocketAlone && !service.isFollowed() && isChecked(planned)) {
                unmanaged.add(service);
            }
        });
        return new ManagedServices(backends, unmanaged);
    }

    /** Before its first check a backend has no address by which its server could be found. */
    private static boolean isChecked(ServicePlan service) {
        return service.servers().stream().noneMatch(server -> server.is(Order.AWAIT_CHECK));
    }

    /** Returns the sections whose services none of these templates can give to a proxy. */
    public static Set<RegistrySection> unrendered(List<NodeSettings.Template> templates) {
        if (templates.isEmpty()) {
            return Set.of(RegistrySection.HTTP, RegistrySection.TCP);
        }
        return templates.stream().allMatch(one -> one.input().equals("builtin:traefik-http"))
                ? Set.of(RegistrySection.TCP)
                : Set.of();
    }

    /** Returns what to write so that Outrider finds the service's backend. */
    public static String remedy(ServiceName service) {
        return "Name its backend '" + service
                + "' in haproxy.cfg, or give the service that backend's name in services.yaml.";
    }

    public Stream<Cause> causes() {
        return unmanaged.stream()
                .map(Service::name)
                .map(name -> Cause.ofService(
                        CauseKind.NOT_STEERED,
                        name.value(),
                        name + " is not managed in HAProxy",
                        "No backend of HAProxy has its name, and its addresses do not match exactly one backend."
                                + " Outrider's checks, weights and drains have no effect on its traffic.",
                        remedy(name)));
    }
}
