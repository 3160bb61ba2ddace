package org.bolabaden.outrider.report.stages;

import java.time.Instant;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.plan.ServerPlan;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.report.history.HistoryStage;
import org.bolabaden.outrider.report.verdict.NodeState;
import org.bolabaden.outrider.report.verdict.Verdict;

/** A state of the node, and the verdict that was published for it. */
public record JudgedState(NodeState state, Verdict overview) {

    /** Returns the sample for the history. Uptime goes by the checks where a service is not verified. */
    HistoryStage.Sample sample() {
        Map<String, Optional<Instant>> unproven = new HashMap<>();
        state.health().forEach((backend, known) -> {
            BackendVerdict verdict = known.verdict();
            if (verdict.status() == BackendVerdict.Status.DOWN) {
                unproven.put(backend.toString(), Optional.of(verdict.since()));
            } else if (verdict.status() == BackendVerdict.Status.UNVERIFIED || verdict.adopted()) {
                unproven.put(backend.toString(), Optional.empty());
            }
        });
        Map<String, Integer> micros = new HashMap<>();
        state.plan().services().forEach((name, service) -> micros.put(name.value(), micros(service)));
        return new HistoryStage.Sample(
                overview.byChecks(),
                name -> micros.getOrDefault(name, 0),
                unproven,
                state.health().size());
    }

    private int micros(ServicePlan service) {
        LongSummaryStatistics nanos = new LongSummaryStatistics();
        for (ServerPlan server : service.servers()) {
            Optional.ofNullable(
                            server.serving()
                                    ? state.health().get(server.backend().id())
                                    : null)
                    .flatMap(BackendHealth::last)
                    .filter(ProbeResult::passed)
                    .ifPresent(result -> nanos.accept(result.timings().total()));
        }
        return (int) (nanos.getAverage() / 1_000);
    }
}
