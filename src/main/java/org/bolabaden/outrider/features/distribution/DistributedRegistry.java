package org.bolabaden.outrider.features.distribution;

import jakarta.inject.Singleton;
import org.bolabaden.outrider.core.config.load.RegistryWatcher.SettleTime;
import org.bolabaden.outrider.core.config.running.RegistryChangeGuard;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RegistrySource;
import org.bolabaden.outrider.core.config.running.RegistrySyncStatus;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.distribution.git.GitPollingStage;
import org.bolabaden.outrider.features.distribution.replication.HarmfulRegistryEditGuard;
import org.bolabaden.outrider.features.distribution.replication.LocalRegistryVersion;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.RoutingFromSavedState;

/** The registry's files as distribution.yaml has them brought here. A change that would harm the fleet is held. */
@Singleton
record DistributedRegistry(LocalRegistryVersion version, PeerReportTracker peerTracker, GitPollingStage gitPolling)
        implements RegistrySource {
    @Override
    public RegistryReloader open(FirstLoad first) throws ConfigurationException {
        RegistryChangeGuard guard =
                new HarmfulRegistryEditGuard(version, gitPolling::isByPeers, peerTracker.membership()::known);
        RegistryReloader registry = gitPolling.explaining(() -> first.load(guard, RoutingFromSavedState::count));
        peerTracker.membership().configure(registry.running());
        return registry;
    }

    @Override
    public RegistrySyncStatus status() {
        return gitPolling.status();
    }

    @Override
    public void fetchNow() {
        gitPolling.fetchNow();
    }

    @Override
    public SettleTime settleTime() {
        return gitPolling.settleTime();
    }

    @Override
    public void reconsider() {
        gitPolling.reconsider();
    }
}
