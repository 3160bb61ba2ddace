package org.bolabaden.outrider.features.outputs;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.haproxy.HaproxyMetrics;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.report.api.json.StatusDetails;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.core.report.stages.Findings;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.core.sidecar.StageContext;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.bolabaden.outrider.features.outputs.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.features.outputs.render.OutputStatus;
import org.bolabaden.outrider.features.outputs.render.OutputUpdateLoop;
import org.bolabaden.outrider.features.outputs.render.RenderMetrics;
import org.bolabaden.outrider.features.outputs.traefik.LiveRouterPlanner;
import org.bolabaden.outrider.support.observe.Signal;

/** Renders the proxies' files from each plan, checks them, and has the proxies load them. */
@Singleton
public record OutputsFeature(
        MissingPrograms programs,
        RunningConfiguration configuration,
        LocalHaproxy localHaproxy,
        OutputUpdateLoop outputLoop,
        ServicesMissingFromProxies missingFromProxies)
        implements Feature, StatusDetails {
    @Produces
    @Singleton
    static OutputUpdateLoop loop(
            StageContext context,
            LocalHaproxy haproxy,
            HaproxyMetrics metrics,
            LiveRouterPlanner routers,
            ProxyFileWriter writer,
            PeerReportTracker peers) {
        Signal unfinished = new Signal();
        OutputUpdateLoop loop = new OutputUpdateLoop(
                OutputUpdaterFactory.outputs(
                        context.settings(),
                        haproxy.stage(),
                        unfinished::fire,
                        context.events(),
                        new RenderMetrics(context.meters()),
                        metrics,
                        routers),
                context.events(),
                writer::await,
                plan -> haproxy.stage().ifPresent(stage -> stage.reconcileLoop().filesWritten(plan)),
                routers);
        // HAProxy may have started with a file that was just being replaced.
        Stream.of(unfinished, routers.changes, peers.part(Peers::protectedSites), haproxy.firstContact())
                .forEach(trigger -> trigger.onChange(loop::renderSoon));
        return loop;
    }

    @Override
    public List<Stage> stages() {
        return List.of(outputLoop, programs);
    }

    @Override
    public void addTo(Findings findings) {
        outputLoop
                .statuses()
                .forEach(output ->
                        OutputFaults.of(output, () -> missingBecauseOf(output)).ifPresent(findings::failure));
    }

    private List<String> missingBecauseOf(OutputStatus output) {
        return missingFromProxies.of(
                output,
                configuration.settings().templates(),
                configuration.services(),
                localHaproxy
                        .actual()
                        .map(actual -> actual.backendStats().keySet())
                        .orElse(Set.of()));
    }

    @Override
    public List<StatusJson.Output> outputs() {
        return json(outputLoop.statuses());
    }

    /** Converts the states of the outputs to JSON. */
    public static List<StatusJson.Output> json(List<OutputStatus> outputs) {
        return outputs.stream()
                .map(output -> new StatusJson.Output(
                        output.template().output().toString(),
                        output.template().input(),
                        output.state().word(),
                        output.since(),
                        output.reason()))
                .toList();
    }
}
