package org.bolabaden.outrider.plan;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.support.observe.Event;

/** Reports the weights that change because a backend answers slowly, or no longer does. Pure. */
final class WeightEvents {
    private WeightEvents() {}

    static List<Event> between(ServicePlan before, ServicePlan after) {
        if (!hasSlowServer(before) && !hasSlowServer(after)) {
            return List.of();
        }
        Map<BackendId, ServerPlan> earlier = ready(before)
                .collect(Collectors.toMap(server -> server.backend().id(), server -> server));
        return ready(after)
                .flatMap(now -> change(earlier.getOrDefault(now.backend().id(), now), now))
                .toList();
    }

    private static Stream<Event> change(ServerPlan was, ServerPlan now) {
        if (was.weight().equals(now.weight()) || !(isSlow(was) || isSlow(now))) {
            return Stream.empty();
        }
        return Stream.of(Event.info("weight_changed")
                .service(now.backend().id().service())
                .backend(now.backend().id().endpoint())
                .change(was.weight().value(), now.weight().value())
                .reason(isSlow(now) ? now.reason() : "it is no longer slower than the other backends"));
    }

    /** A server that goes out or comes back has an event of its own. */
    private static Stream<ServerPlan> ready(ServicePlan service) {
        return service.servers().stream().filter(server -> server.admin() == ServerPlan.Admin.READY);
    }

    private static boolean hasSlowServer(ServicePlan service) {
        return service.servers().stream().anyMatch(WeightEvents::isSlow);
    }

    private static boolean isSlow(ServerPlan server) {
        return server.caveats().contains(ServerPlan.Caveat.SLOW);
    }
}
