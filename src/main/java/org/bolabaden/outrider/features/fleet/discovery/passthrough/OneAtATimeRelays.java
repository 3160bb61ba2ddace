package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The relays that this node's HAProxy is to have. Pure.
 *
 * @param reached true while this node's Traefik is known to reach its HAProxy
 * @param ownTest the inputs of the connection test to this node's own entry points
 */
public record OneAtATimeRelays(List<OneAtATimeRelay> all, boolean reached, PassthroughPortProber.Request ownTest) {
    /** The state of a node whose HAProxy is missing, or cannot end sessions. */
    public static final OneAtATimeRelays NONE =
            new OneAtATimeRelays(List.of(), false, new PassthroughPortProber.Request("", true, false));

    /**
     * Makes a relay for each held name whose copies stand in for each other. A name keeps it while its containers are
     * stopped.
     *
     * @param nodes all nodes that were heard, including this one
     * @param port that of the PROXY hop's listener
     */
    public static OneAtATimeRelays of(
            HolderOutcome holders,
            NodeName self,
            Map<NodeName, PassthroughPeers.Peer> nodes,
            int port,
            boolean reached) {
        PassthroughPeers.Peer own = nodes.get(self);
        if (own == null || own.edge().isEmpty()) {
            return NONE;
        }
        Set<String> taken = new HashSet<>();
        List<OneAtATimeRelay> all = new ArrayList<>();
        for (PassthroughName name : names(holders)) {
            List<OneAtATimeRelay.Link> links = new ArrayList<>();
            new TreeMap<>(nodes)
                    .forEach((node, peer) -> peer.entryPoint(name.port())
                            .ifPresent(entryPoint -> links.add(new OneAtATimeRelay.Link(
                                    node,
                                    node.equals(self),
                                    new Endpoint(freeAddress(name + " " + node, taken), port),
                                    entryPoint))));
            all.add(new OneAtATimeRelay(name, links, Optional.empty()));
        }
        return new OneAtATimeRelays(
                all, reached, new PassthroughPortProber.Request(own.settings(), own.quiet(), false));
    }

    private static List<PassthroughName> names(HolderOutcome holders) {
        return holders.byPlace().entrySet().stream()
                .filter(held -> held.getValue().copyPolicy().standsIn())
                .flatMap(held -> PassthroughName.of(held.getKey()).stream())
                .sorted()
                .toList();
    }

    /**
     * The address follows from the text, so that both proxies agree on it although they load their files at different
     * times.
     */
    private static String freeAddress(String text, Set<String> taken) {
        for (int hash = text.hashCode(); ; hash++) {
            String address = "127." + (64 + ((hash >> 16) & 63)) + "." + ((hash >> 8) & 255) + "." + (hash & 255);
            if (taken.add(address)) {
                return address;
            }
        }
    }

    Optional<OneAtATimeRelay> of(PassthroughName name) {
        return all.stream().filter(relay -> relay.name().equals(name)).findFirst();
    }

    /** Returns the addresses at which HAProxy should listen; none while Traefik does not reach it. */
    Set<Endpoint> binds() {
        return reached
                ? all.stream()
                        .flatMap(relay -> relay.links().stream())
                        .map(OneAtATimeRelay.Link::bind)
                        .collect(Collectors.toSet())
                : Set.of();
    }
}
