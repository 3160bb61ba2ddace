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
                new DnsRecordsStage.Seams(
                        self.value(),
                        () -> drains.inForce()
                                .ofNode(name -> configuration.services().isSelf(name, self)),
                        () -> dead(configuration, self),
                        () -> peers.fleet().members().size() + 1),
                new DnsRecordsStage.Fitness(() -> belonging(peers), certificates.served()::unservedRecords, deadEdge),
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

    private static DnsRecordsStage.Belonging belonging(PeerReportTracker peers) {
        if (peers.isAsking()) {
            return DnsRecordsStage.Belonging.UNKNOWN;
        }
        return peers.membership().isRemoved() ? DnsRecordsStage.Belonging.REMOVED : DnsRecordsStage.Belonging.MEMBER;
    }
}
