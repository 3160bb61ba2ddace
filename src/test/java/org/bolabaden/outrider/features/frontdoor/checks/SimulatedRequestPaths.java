package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * Gathers the evidence of a simulated node by the product's rules. It stands in for {@link RequestPathMonitor}'s clock,
 * queue and sockets.
 */
public final class SimulatedRequestPaths {
    private static final int SECONDS_TO_NOTICE = 15;

    private final Map<String, PathProbeHistory> records = new LinkedHashMap<>();
    private final Map<String, ClientRequestCounts> counts = new HashMap<>();
    private final TraefikRouterMatcher.Kept matched = new TraefikRouterMatcher.Kept();
    private final KeyedMemoizer<ServiceName, List<RequestPath>> byService = new KeyedMemoizer<>();
    private Instant now = Instant.EPOCH;

    /**
     * Returns the evidence after fifteen seconds with clients, in which nothing changes.
     *
     * @param labels Traefik's configuration apart from Outrider's
     * @param loaded all that Traefik routes by
     * @param responses true if the proxy serves that host and path, which are both empty for a port
     */
    public List<PathObservation> watch(
            PlanToApply update, TraefikConfig labels, TraefikConfig loaded, BiPredicate<String, String> responses) {
        List<RequestPath> ways = RequestPathFinder.of(
                update, Optional.of(traefik(update, labels, loaded, matched)), haproxy(update), byService);
        assertThat(ways)
                .as("the routes that were kept, against those found from nothing")
                .isEqualTo(RequestPathFinder.of(
                        update,
                        Optional.of(traefik(update, labels, loaded, new TraefikRouterMatcher.Kept())),
                        haproxy(update),
                        new KeyedMemoizer<>()));
        records.keySet().retainAll(ways.stream().map(RequestPath::key).toList());
        ways.forEach(path -> records.computeIfAbsent(path.key(), _ -> new PathProbeHistory(path, now))
                .follow(path, now));
        List<PathObservation> evidence = records.values().stream()
                .map(history -> watch(history, responses))
                .toList();
        now = now.plusSeconds(SECONDS_TO_NOTICE);
        return evidence;
    }

    private PathObservation watch(PathProbeHistory history, BiPredicate<String, String> responses) {
        RequestPath path = history.path();
        boolean served = path.is(RequestPath.Trait.DIRECT)
                || path.probe()
                        .or(path::atContainer)
                        .filter(probe -> responses.test(probe.host(), probe.path()))
                        .isPresent();
        for (int second = 0; second < SECONDS_TO_NOTICE; second++) {
            Instant then = now.plusSeconds(second);
            if (!path.counters().isEmpty()) {
                history.count(oneMoreClient(path, served), then);
            }
            history.next(then).ifPresent(probe -> history.take(answer(probe, served || probe.isDirect()), then));
            history.observation(then);
        }
        return history.observation(now.plusSeconds(SECONDS_TO_NOTICE));
    }

    private ClientRequestCounts oneMoreClient(RequestPath path, boolean served) {
        return counts.merge(
                path.key(),
                served ? new ClientRequestCounts(1, 0) : new ClientRequestCounts(0, 1),
                (sum, one) -> new ClientRequestCounts(sum.served() + one.served(), sum.failed() + one.failed()));
    }

    private static FrontDoorResult answer(FrontDoorProbe probe, boolean served) {
        return probe.scheme() == FrontDoorProbe.Scheme.TCP
                ? FrontDoorResult.without(served ? FrontDoorResult.Kind.ANSWERED : FrontDoorResult.Kind.SILENT, "")
                : FrontDoorResult.of(probe, served ? 200 : 503, _ -> Optional.empty(), "");
    }

    private static TraefikPathFinder traefik(
            PlanToApply update, TraefikConfig labels, TraefikConfig loaded, TraefikRouterMatcher.Kept kept) {
        TraefikRouterMatcher matcher =
                new TraefikRouterMatcher(loaded.http().routers().values(), labels, kept);
        Map<ServedHostName, TraefikRouterMatcher.Outcome> fates = new HashMap<>();
        ServedHostName.of(update.plan(), update.running().settings().traefik())
                .forEach(name -> fates.put(name, matcher.outcome(name)));
        Set<String> passingOn =
                PassthroughRouters.passingOn(loaded.tcp().routers().values());
        return new TraefikPathFinder(
                update.running(),
                labels,
                fates,
                PlannedRouting.of(update.plan()).passthrough().stream()
                        .map(passthrough -> passthrough.copies().name().toString())
                        .collect(Collectors.toMap(name -> name, passingOn::contains)),
                List.of());
    }

    private static Optional<HaproxyFrontends.Reading> haproxy(PlanToApply update) {
        Map<ServiceName, String> backends = update.plan().services().values().stream()
                .map(ServicePlan::service)
                .filter(service -> service.section() == RegistrySection.TCP)
                .collect(Collectors.toMap(
                        Service::name, service -> service.name().value()));
        return update.running()
                .settings()
                .haproxy()
                .socket()
                .map(_ -> new HaproxyFrontends.Reading(1, backends, Map.of()));
    }
}
