package org.bolabaden.outrider.core.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Event;
import org.jspecify.annotations.Nullable;

/**
 * Reports a weight when it is lowered and when it is whole again, with the numbers that the proxy really has. In
 * between it can move several times a second, so only a half or a double is an event. Time is an argument.
 */
final class WeightChangeEvents {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private Map<BackendId, Reported> reported = Map.of();

    private record Reported(int weight, int lowest, Instant at) {
        boolean isOutdatedBy(int now, Instant time) {
            boolean rested = Duration.between(at, time).abs().compareTo(PAUSE) >= 0;
            return now != weight && (2 * now <= lowest || (rested && (2 * now <= weight || now >= 2 * weight)));
        }
    }

    /** Returns the events for a plan that is in force. A server that goes out has an event of its own. */
    List<Event> after(Plan plan, Supplier<BackendsReceivingTraffic> proxies, Instant now) {
        Set<ServiceName> open =
                reported.keySet().stream().map(BackendId::service).collect(Collectors.toSet());
        List<ServicePlan> pools = plan.services().values().stream()
                .filter(pool ->
                        pool.hasLoweredWeight() || open.contains(pool.service().name()))
                .toList();
        BackendsReceivingTraffic real = pools.isEmpty() ? BackendsReceivingTraffic.SILENT : proxies.get();
        Map<BackendId, Reported> before = reported;
        reported = new HashMap<>();
        List<Event> events = new ArrayList<>();
        for (ServicePlan pool : pools) {
            BackendsReceivingTraffic.Served served = real.served(pool);
            List<ServerPlan> ready = pool.servers().stream()
                    .filter(server -> server.admin() == ServerPlan.Admin.READY)
                    .toList();
            int others = ready.stream()
                    .mapToInt(server -> served.weights(server).now())
                    .max()
                    .orElse(0);
            for (ServerPlan server : ready) {
                follow(
                                server,
                                served.weights(server),
                                others,
                                before.get(server.backend().id()),
                                now)
                        .ifPresent(events::add);
            }
        }
        return events;
    }

    private Optional<Event> follow(
            ServerPlan server,
            BackendsReceivingTraffic.Weights weights,
            int others,
            @Nullable Reported last,
            Instant now) {
        BackendId id = server.backend().id();
        if (server.share().isEmpty()) {
            return Optional.ofNullable(last)
                    .map(was -> event(id, was.weight(), weights.now(), "it has its full weight again"));
        }
        if (last != null && !last.isOutdatedBy(weights.now(), now)) {
            reported.put(id, last);
            return Optional.empty();
        }
        if (last == null && weights.now() == weights.written()) {
            return Optional.empty();
        }
        reported.put(
                id,
                new Reported(
                        weights.now(), last == null ? weights.now() : Math.min(last.lowest(), weights.now()), now));
        String scale = others > weights.written() ? "; the pool's highest weight is " + others : "";
        return Optional.of(event(
                id,
                last == null ? weights.written() : last.weight(),
                weights.now(),
                server.share().get().why() + scale));
    }

    private static Event event(BackendId id, int from, int to, String why) {
        return Event.info("weight_changed")
                .service(id.service())
                .backend(id.endpoint())
                .change(from, to)
                .reason(why);
    }
}
