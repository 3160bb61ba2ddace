package org.bolabaden.outrider.features.distribution;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.bolabaden.outrider.core.config.KnownNodes;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.report.stages.Findings;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.core.sidecar.SidecarLaunchInputs;
import org.bolabaden.outrider.core.sidecar.StageContext;
import org.bolabaden.outrider.core.sidecar.StageLifecycle;
import org.bolabaden.outrider.features.distribution.git.GitPollingStage;
import org.bolabaden.outrider.features.distribution.git.RegistrySyncMetrics;
import org.bolabaden.outrider.features.distribution.replication.LocalRegistryVersion;
import org.bolabaden.outrider.features.distribution.replication.RegistryReplicationStage;
import org.bolabaden.outrider.features.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.PeerSecretsFetcher;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Brings the registry's files from a git repository, or from the peer with the newest edition. */
@Singleton
public record DistributionFeature(
        RegistryReloader reloader, GitPollingStage gitPolling, RegistryReplicationStage replication)
        implements Feature {
    @Produces
    @Singleton
    static GitPollingStage git(StageContext context, SidecarLaunchInputs launch) {
        return new GitPollingStage(launch.directory, context.stateDirectory(), context.events(), context.clock());
    }

    @Produces
    @Singleton
    static PeerReportTracker.OfferedRegistry offered(GitPollingStage git, LocalRegistryVersion local) {
        return () -> git.isByPeers() ? local.current() : Optional.empty();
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
            StageLifecycle lifecycle) {
        RegistryReplicationStage replication = new RegistryReplicationStage(
                launch.directory,
                version,
                registry,
                git::isByPeers,
                new PeerSecretsFetcher(context.vertx(), peers, running::settings),
                lifecycle::reloadAfter,
                context.events());
        replication.reads(peers.membership().versionChanges());
        git.reconsidered.onChange(replication::reconsider);
        git.fetched.onChange(() -> lifecycle.reload(false));
        // Held files are judged again when more is known of the nodes, such as a new address of one.
        AtomicReference<KnownNodes> judgedBy = new AtomicReference<>(KnownNodes.NONE);
        peers.ticks().onChange(() -> {
            if (registry.isHeld()) {
                KnownNodes known = peers.membership().known();
                if (!known.equals(judgedBy.getAndSet(known))) {
                    lifecycle.reload(false);
                }
            }
        });
        return replication;
    }

    @Override
    public List<Stage> stages() {
        return List.of(gitPolling, replication);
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

    @Produces
    @Singleton
    static NodeReportSection section(PeerReportTracker.OfferedRegistry offered) {
        return report -> report.withRegistryVersion(offered.version());
    }
}
