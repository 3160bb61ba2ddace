package org.bolabaden.outrider.features.distribution;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.distribution.GitPollingStage;
import org.bolabaden.outrider.config.distribution.RegistrySyncMetrics;
import org.bolabaden.outrider.config.distribution.replication.LocalRegistryVersion;
import org.bolabaden.outrider.config.distribution.replication.RegistryReplicationStage;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.running.RegistryReloader;
import org.bolabaden.outrider.config.registry.running.RunningConfiguration;
import org.bolabaden.outrider.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.peers.PeerSecretsFetcher;
import org.bolabaden.outrider.report.stages.Findings;
import org.bolabaden.outrider.sidecar.CoreListener;
import org.bolabaden.outrider.sidecar.Feature;
import org.bolabaden.outrider.sidecar.SidecarLaunchInputs;
import org.bolabaden.outrider.sidecar.StageContext;
import org.bolabaden.outrider.sidecar.StageLifecycle;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ReportSection;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Brings the registry's files from a git repository, or from the peer with the newest edition. */
@Singleton
public record DistributionFeature(
        RegistryReloader reloader, GitPollingStage gitPolling, RegistryReplicationStage replication)
        implements Feature, CoreListener {
    @Produces
    @Singleton
    static GitPollingStage git(StageContext context, SidecarLaunchInputs launch, Provider<StageLifecycle> lifecycle) {
        return new GitPollingStage(
                launch.directory,
                context.stateDirectory(),
                () -> lifecycle.get().reload(false),
                context.events(),
                context.clock());
    }

    @Produces
    @Singleton
    static LocalRegistryVersion localVersion(StageContext context, SidecarLaunchInputs launch) {
        return new LocalRegistryVersion(launch.directory, context.stateDirectory());
    }

    @Produces
    @Singleton
    static RegistryReplicationStage byPeers(
            StageContext context,
            SidecarLaunchInputs launch,
            LocalRegistryVersion version,
            RegistryReloader registry,
            GitPollingStage git,
            PeerReportTracker peers,
            RunningConfiguration running,
            Provider<StageLifecycle> lifecycle) {
        return new RegistryReplicationStage(
                launch.directory,
                version,
                registry,
                git::isByPeers,
                new PeerSecretsFetcher(context.vertx(), peers, running::settings),
                write -> lifecycle.get().reloadAfter(write),
                context.events());
    }

    @Override
    public List<Stage> stages() {
        return List.of(gitPolling, replication);
    }

    @Override
    public void onFilesChanged() {
        gitPolling.reconsider();
        replication.reconsider();
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        RegistrySyncMetrics.register(reloader, gitPolling, meters);
    }

    @Override
    public void addTo(Findings found) {
        // Without distribution.yaml no thread looks for them.
        gitPolling.checkConflicts();
    }

    @Override
    public Optional<ReportSection> reportSection() {
        return NodeReportSection.of(report -> report.withRegistryVersion(replication.version()));
    }
}
