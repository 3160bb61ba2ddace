package org.bolabaden.outrider.sidecar;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.apply.dns.update.PublicRecords;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.peers.PeerStage;
import org.bolabaden.outrider.health.drain.DrainStage;
import org.bolabaden.outrider.health.sentinel.PrimaryStage;
import org.bolabaden.outrider.health.sentinel.SentinelConnector;
import org.bolabaden.outrider.support.observe.EventLog;

/** The stages that act together with other nodes: Redis primaries, peers, drains and public DNS records. */
record FleetStages(PrimaryStage primaries, PeerStage peers, DrainStage drains, PublicRecords records) {

    static FleetStages of(
            StageContext context,
            ConfigurationStages configuration,
            CheckStages checks,
            SentinelConnector sentinels,
            Runnable replan) {
        Path state = context.stateDirectory();
        EventLog events = context.events();
        Clock clock = context.clock();
        NodeName self = context.settings().node();
        PrimaryStage primaries = new PrimaryStage(sentinels, state, checks.addresses(), replan, events, clock);
        PeerStage peers = configuration.peers();
        checks.watch().connect(checks.engine(), () -> peers.fleet().healthyRoutes(), peers::publishSoon);
        DrainStage drains = configuration.drains();
        PublicRecords records = new PublicRecords(
                new PublicRecords.Seams(
                        self.value(),
                        () -> drains.inForce()
                                .ofNode(name -> configuration.services().isSelf(name, self)),
                        () -> dead(configuration, self),
                        () -> peers.fleet().members().size() + 1),
                context.vertx(),
                System.getenv(),
                events,
                clock,
                context.meters());
        records.watchMembership(() -> belonging(peers));
        return new FleetStages(primaries, peers, drains, records);
    }

    /**
     * Returns the nodes that a majority has lost, and since when. A node whose Traefik still takes connections serves its visitors
     * without its Outrider, and is not dead. Only a node with discovery knows the other nodes' Traefiks.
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

    private static PublicRecords.Belonging belonging(PeerStage peers) {
        if (peers.isAsking()) {
            return PublicRecords.Belonging.UNKNOWN;
        }
        return peers.membership().isRemoved() ? PublicRecords.Belonging.REMOVED : PublicRecords.Belonging.MEMBER;
    }
}
