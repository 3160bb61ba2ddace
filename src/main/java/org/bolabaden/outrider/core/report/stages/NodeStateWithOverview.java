package org.bolabaden.outrider.core.report.stages;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.core.report.history.LatencyWeightSeries;
import org.bolabaden.outrider.core.report.overview.NodeState;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/** A state of the node, and the overview that was published for it. */
public record NodeStateWithOverview(NodeState state, Overview overview) {

    /** Returns the sample for the history. Uptime goes by the checks where a service is not verified. */
    public History.Sample sample(
            Function<BackendId, Optional<Integer>> responseMicros, Function<BackendId, ResponseTimes> totals) {
        Map<String, Optional<Instant>> unproven = new HashMap<>();
        state.health().forEach((backend, health) -> {
            BackendVerdict verdict = health.verdict();
            if (verdict.status() == BackendVerdict.Status.DOWN) {
                unproven.put(backend.toString(), Optional.of(verdict.since()));
            } else if (verdict.status() == BackendVerdict.Status.UNVERIFIED || verdict.adopted()) {
                unproven.put(backend.toString(), Optional.empty());
            }
        });
        Map<String, Integer> micros = new HashMap<>();
        state.plan().services().forEach((name, service) -> micros.put(name.value(), micros(service, responseMicros)));
        return new History.Sample(
                overview.byChecks(),
                name -> micros.getOrDefault(name, 0),
                unproven,
                state.health().size(),
                readings(totals));
    }

    private Map<BackendId, LatencyWeightSeries.Reading> readings(Function<BackendId, ResponseTimes> totals) {
        Map<BackendId, LatencyWeightSeries.Reading> readings = new HashMap<>();
        state.plan()
                .services()
                .values()
                .forEach(service -> service.servers().forEach(server -> {
                    int weight = server.serving()
                            ? server.share()
                                    .map(share -> share.percent().points())
                                    .orElse(100)
                            : 0;
                    LatencyWeightSeries.Reading reading = new LatencyWeightSeries.Reading(
                            weight, totals.apply(server.backend().id()));
                    if (!reading.equals(LatencyWeightSeries.Reading.IDLE)) {
                        readings.put(server.backend().id(), reading);
                    }
                }));
        return readings;
    }

    /**
     * The check of a container behind Traefik mostly asks only a port or its node, so its time is not the
     * application's.
     */
    private int micros(ServicePlan service, Function<BackendId, Optional<Integer>> responseMicros) {
        return (int) mean(service, responseMicros)
                .orElseGet(() -> service.service().route().isPresent()
                        ? 0
                        : mean(service, this::checkMicros).orElse(0));
    }

    private static OptionalDouble mean(ServicePlan service, Function<BackendId, Optional<Integer>> micros) {
        return service.servers().stream()
                .filter(ServerPlan::serving)
                .flatMap(server -> micros.apply(server.backend().id()).stream())
                .mapToInt(Integer::intValue)
                .average();
    }

    private Optional<Integer> checkMicros(BackendId backend) {
        return Optional.ofNullable(state.health().get(backend))
                .flatMap(BackendHealth::last)
                .filter(ProbeResult::passed)
                .map(result -> (int) (result.timings().total() / 1_000));
    }
}
