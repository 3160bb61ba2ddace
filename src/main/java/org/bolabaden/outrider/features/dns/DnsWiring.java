package org.bolabaden.outrider.features.dns;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.report.stages.ProxyWatch;
import org.bolabaden.outrider.core.sidecar.StageContext;
import org.bolabaden.outrider.features.dns.update.DnsRecordsStage;
import org.bolabaden.outrider.features.dns.update.MissingCertificateCheck;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;

/** Makes the stage for public DNS records, with what it must know of the fleet. */
@Singleton
record DnsWiring(RunningConfiguration configuration, CurrentRouting currentRouting, PeerReportTracker peerTracker) {
    @Produces
    @Singleton
    DnsRecordsStage records(
            StageContext context, DrainManager drains, MissingCertificateCheck unserved, ProxyWatch proxies) {
        NodeName self = context.settings().node();
        return new DnsRecordsStage(
                new DnsRecordsStage.NodeInputs(
                        self.value(),
                        () -> drains.inForce()
                                .ofNode(name -> configuration.services().isSelf(name, self)),
                        this::dead,
                        () -> peerTracker.fleet().all().size() + 1),
                new DnsRecordsStage.HealthInputs(() -> membership(peerTracker), unserved, proxies::deadEdge),
                context.vertx(),
                System.getenv(),
                context.events(),
                context.clock(),
                context.meters());
    }

    /**
     * Returns the nodes that a majority has lost, and since when. A node whose Traefik still takes connections serves
     * its clients without its Outrider, and is not dead. Only a node with discovery knows the other nodes' Traefiks.
     */
    private Map<NodeName, Instant> dead() {
        Map<NodeName, Instant> lost = new HashMap<>(peerTracker.fleet().lost(configuration.self()));
        if (configuration.settings().discovery().isPresent()) {
            Map<NodeName, Instant> lastAlive = currentRouting.dead();
            lost.keySet().retainAll(lastAlive.keySet());
            lost.replaceAll((node, since) -> Collections.max(List.of(since, lastAlive.getOrDefault(node, since))));
        }
        return lost;
    }

    private static DnsRecordsStage.Membership membership(PeerReportTracker peers) {
        if (peers.awaitsFirstPolls()) {
            return DnsRecordsStage.Membership.UNKNOWN;
        }
        return peers.membership().isRemoved() ? DnsRecordsStage.Membership.REMOVED : DnsRecordsStage.Membership.MEMBER;
    }
}
