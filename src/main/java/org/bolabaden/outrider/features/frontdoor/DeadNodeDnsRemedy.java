package org.bolabaden.outrider.features.frontdoor;

import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.stages.ProxyWatch;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;
import org.bolabaden.outrider.features.dns.update.DnsRecordsStage;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.Peer;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorStage;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * Says what the user has to do in DNS about a node that serves no clients. It is silent about records that go by
 * themselves.
 */
@Singleton
public record DeadNodeDnsRemedy(
        RunningConfiguration configuration,
        ProxyWatch proxyWatch,
        CurrentRouting currentRouting,
        PeerReportTracker peerTracker,
        DnsRecordsStage dnsRecords,
        FrontDoorStage frontDoor) {
    /** Returns the remedy for that node, or an empty text. */
    public String of(NodeName node) {
        Peers peers = peerTracker.fleet();
        Optional<DnsSettings.Withdrawal> withdrawal =
                configuration.settings().dns().map(DnsSettings::withdrawal);
        if (peers.of(node).filter(this::isDead).isPresent()) {
            boolean majority = 2 * (peers.alive().size() + 1) > peers.all().size() + 1;
            return remedy(
                    node,
                    majority
                            && withdrawal
                                    .flatMap(DnsSettings.Withdrawal::deadPeersAfter)
                                    .isPresent(),
                    true);
        }
        return hasDeadEdge(node, peers)
                ? remedy(node, withdrawal.flatMap(DnsSettings.Withdrawal::edge).isPresent(), false)
                : "";
    }

    /** A node whose Outrider alone has stopped still serves, which only a node with discovery can see. */
    private boolean isDead(Peer peer) {
        return peer.contact() == Peer.Contact.DOWN
                && (configuration.settings().discovery().isEmpty()
                        || currentRouting.dead().containsKey(peer.node()));
    }

    private boolean hasDeadEdge(NodeName node, Peers peers) {
        return node.equals(configuration.self())
                ? !peers.all().isEmpty() && proxyWatch.dead().containsKey(OverviewInput.TRAEFIK)
                : peers.of(node)
                        .filter(Peer::up)
                        .flatMap(Peer::lastReport)
                        .filter(report -> report.deadProxies().containsKey(OverviewInput.TRAEFIK))
                        .isPresent();
    }

    /**
     * Returns the remedy for a node that serves no clients.
     *
     * @param automatic whether the records with the node's mark go by themselves
     * @param silent whether the node's Outrider is silent, which would otherwise put a deleted record back
     */
    private String remedy(NodeName node, boolean automatic, boolean silent) {
        StaleDnsRecordRemedy dead = new StaleDnsRecordRemedy(
                addresses(node).collect(Collectors.toSet()),
                Stream.concat(Stream.of(configuration.self()), peerTracker.fleet().alive().stream())
                        .filter(other -> !other.equals(node))
                        .flatMap(this::addresses)
                        .collect(Collectors.toSet()));
        Optional<DnsStatus> zone = dnsRecords.status();
        if (zone.isEmpty()) {
            return dead.inAnswers(frontDoor.lookups().addresses());
        }
        List<ZoneRecord> records = zone.get().sets().stream()
                .flatMap(set -> set.observed().stream())
                .toList();
        String marked = records.stream()
                .filter(record -> record.mark().isOf(node.value()))
                .map(DeadNodeDnsRemedy::address)
                .distinct()
                .collect(Collectors.joining(", "));
        if (marked.isEmpty()) {
            return dead.inZone(byName(records));
        }
        if (automatic) {
            return "";
        }
        return "DNS still sends clients to that node: "
                + (silent ? "'outrider dns withdraw " + node + "'" : "draining the node") + " takes " + marked
                + " out.";
    }

    private static Map<String, List<String>> byName(List<ZoneRecord> records) {
        return records.stream()
                .collect(Collectors.groupingBy(
                        record -> record.key().name(),
                        Collectors.mapping(DeadNodeDnsRemedy::address, Collectors.toList())));
    }

    private static String address(ZoneRecord record) {
        return HostResolver.text(record.address());
    }

    /** Returns the addresses that the node has reported, and the one that services.yaml has for it. */
    private Stream<String> addresses(NodeName node) {
        List<String> reported = node.equals(configuration.self())
                ? frontDoor.ownAddresses()
                : peerTracker
                        .fleet()
                        .of(node)
                        .flatMap(Peer::lastReport)
                        .map(NodeReport::addresses)
                        .orElse(List.of());
        Optional<String> written = Optional.ofNullable(
                        configuration.services().nodes().get(node))
                .flatMap(Node::address)
                .filter(HostName::isAddress)
                .map(address -> HostResolver.text(InetAddress.ofLiteral(address)));
        return Stream.concat(reported.stream(), written.stream());
    }
}
