package org.bolabaden.outrider.sidecar;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.apply.dns.update.DnsRecordsStage;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.health.drain.DrainManager;

/** Makes the stage for public DNS records, with what it must know of the fleet. */
final class DnsWiring {
    private DnsWiring() {}

    static DnsRecordsStage records(
            StageContext context,
            ConfigurationStages configuration,
            CertificateStages certificates,
            Supplier<Optional<String>> deadEdge) {
        NodeName self = context.settings().node();
        PeerReportTracker peers = configuration.peers();
        DrainManager drains = configuration.drains();
        return new DnsRecordsStage(
                new DnsRecordsStage.NodeInputs(
                        self.value(),
                        () -> drains.inForce()
                                .ofNode(name -> configuration.services().isSelf(name, self)),
                        () -> dead(configuration, self),
                        () -> peers.fleet().all().size() + 1),
                new DnsRecordsStage.HealthInputs(
                        () -> membership(peers), certificates.served()::unservedRecords, deadEdge),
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
    private static Map<NodeName, Instant> dead(ConfigurationStages configuration, NodeName self) {
        Map<NodeName, Instant> lost = new HashMap<>(
                configuration.peers().fleet().lost(configuration.services().nameOf(self)));
        if (configuration.settings().discovery().isPresent()) {
            Map<NodeName, Instant> lastAlive = configuration.discovery().links().dead();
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
