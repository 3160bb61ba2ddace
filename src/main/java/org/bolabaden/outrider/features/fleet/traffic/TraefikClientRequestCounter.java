package org.bolabaden.outrider.features.fleet.traffic;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange.Checked;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricKey;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.RequestCounts;

/**
 * Finds, among all that this node's Traefik counts, the clients' requests that no other node counts. Pure; not
 * thread-safe.
 */
final class TraefikClientRequestCounter {
    // So many checks of one container may a node make before it has told of them.
    private static final int HELD_FOR_A_NODE = 5;

    private final MemoizedResult<TraefikMetricToServiceMapper> mapping = new MemoizedResult<>();
    private final Map<Checked, ContainerProbeCountSubtractor> held = new HashMap<>();

    // The last requests of a container are read after its router has gone, so the mapping before is asked too.
    private Optional<TraefikMetricToServiceMapper> earlier = Optional.empty();

    /**
     * What has happened since the last time.
     *
     * @param grown the growth of Traefik's counters; empty if they were not read
     * @param grownAt when the last of that growth was read, in nanoseconds
     * @param checks the checks of this node's containers that have become known
     * @param unserved true for a discovered service whose requests reach no other node's router
     * @param now in nanoseconds
     */
    record Input(
            Registry registry,
            Optional<TraefikConfig> traefik,
            Optional<Map<TraefikMetricKey, RequestCounts>> grown,
            long grownAt,
            Map<Checked, RequestCounts> checks,
            Predicate<ServiceName> unserved,
            long now) {}

    /** Returns the requests that count from now on. */
    Map<ServiceName, RequestCounts> next(Input input) {
        Supplier<TraefikMetricToServiceMapper> routers = () -> mapping.of(
                List.of(input.registry(), input.traefik()),
                () -> new TraefikMetricToServiceMapper(input.registry(), input.traefik()));
        Map<ServiceName, RequestCounts> clients = new HashMap<>();
        input.grown().ifPresent(grown -> read(input, grown, routers, clients));
        input.checks()
                .forEach(
                        (check, counts) -> hold(new Checked(routers.get().countedWith(check.service()), check.failed()))
                                .cancel(counts));
        int max = HELD_FOR_A_NODE * Math.max(1, input.registry().nodes().size());
        held.forEach((key, requests) ->
                clients.merge(key.service(), requests.release(input.now(), max), RequestCounts::plus));
        held.values().removeIf(ContainerProbeCountSubtractor::isEmpty);
        clients.values().removeIf(RequestCounts.NONE::equals);
        return clients;
    }

    private void read(
            Input input,
            Map<TraefikMetricKey, RequestCounts> grown,
            Supplier<TraefikMetricToServiceMapper> routers,
            Map<ServiceName, RequestCounts> clients) {
        Map<Checked, RequestCounts> ofContainers = new HashMap<>();
        grown.forEach((series, counts) -> counted(series, routers.get()).ifPresent(found -> {
            RequestCounts atOnce = switch (found.role()) {
                case BACKENDS -> counts;
                case HOP -> series.failed() && input.unserved().test(found.service()) ? counts : RequestCounts.NONE;
                case CONTAINER -> {
                    ofContainers.merge(new Checked(found.service(), series.failed()), counts, RequestCounts::plus);
                    yield streams(counts, series.failed());
                }
            };
            clients.merge(found.service(), atOnce, RequestCounts::plus);
        }));
        ofContainers.keySet().forEach(this::hold);
        held.forEach(
                (key, requests) -> requests.read(ofContainers.getOrDefault(key, RequestCounts.NONE), input.grownAt()));
        if (!grown.isEmpty()) {
            earlier = Optional.of(routers.get());
        }
    }

    private Optional<TraefikMetricToServiceMapper.Counted> counted(
            TraefikMetricKey series, TraefikMetricToServiceMapper routers) {
        return routers.ofUsersRouter(series)
                .or(() -> routers.ofOwnRouter(series))
                .or(() -> earlier.flatMap(before -> before.ofUsersRouter(series)));
    }

    /** Returns the WebSockets and event streams among the requests. No check is one. */
    private static RequestCounts streams(RequestCounts counts, boolean failed) {
        long streams = counts.requests() - counts.timed();
        return new RequestCounts(streams, 0, 0, failed ? streams : 0, RequestCounts.Faults.NONE);
    }

    private ContainerProbeCountSubtractor hold(Checked key) {
        return held.computeIfAbsent(key, _ -> new ContainerProbeCountSubtractor(key.failed()));
    }
}
