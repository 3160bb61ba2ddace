package org.bolabaden.outrider.features.fleet.routing;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.features.fleet.discovery.TraefikPollResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughObservedState;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.holders.TurnEligibility;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;

/**
 * Everything that the routing of this node depends on, at one moment. Immutable. A source only replaces its part.
 *
 * @param configured the configuration in the user's files
 * @param drains the drains in force, from all nodes
 * @param recovering true during a {@link StateDirectoryLossRecovery}
 * @param checked what this node's checks say of the copies that take turns
 */
public record FleetRoutingInput(
        Configuration configured,
        OwnNode own,
        LatestPeerReports peers,
        Connectivity connectivity,
        PassthroughObservedState passthrough,
        Drains drains,
        Instant now,
        boolean recovering,
        Map<TurnEligibility.Of, TurnEligibility> checked) {

    /** Creates the input of a node that has its state, or has never had any. */
    public FleetRoutingInput(
            Configuration configured,
            OwnNode own,
            LatestPeerReports peers,
            Connectivity connectivity,
            PassthroughObservedState passthrough,
            Drains drains,
            Instant now) {
        this(configured, own, peers, connectivity, passthrough, drains, now, false, Map.of());
    }

    /** Returns this input without the containers whose ports are wrong on a node that the internet may reach. */
    FleetRoutingInput withoutOpenPorts() {
        Optional<LocalPublishedServices> docker =
                own.docker.map(all -> configured.settings().declaredPublic().orElse(true) ? all.onPublicNode() : all);
        OwnNode left = new OwnNode(
                own.traefik,
                docker,
                own.freePorts,
                own.caCertificates,
                own.caCertificatesCopied,
                own.relayPort,
                own.filtered);
        return new FleetRoutingInput(
                configured, left, peers, connectivity, passthrough, drains, now, recovering, checked);
    }

    /**
     * What runs on this node.
     *
     * @param traefik the last reading of its Traefik; empty if this process has none
     * @param docker its containers with Outrider's own labels; empty if Docker has not answered this process
     * @param freePorts the ports that such labels ask for, and at which no program listens where HAProxy would
     * @param caCertificates the certificates of {@code discovery.ca_file} as PEM text
     * @param caCertificatesCopied false while HAProxy's copy of these certificates cannot be written
     * @param relayPort the port at which this node answers the other nodes' HTTP-01 challenges; empty if it does not
     * @param filtered whether Traefik is behind the installer's Docker filter, which keeps refused containers from it
     */
    public record OwnNode(
            Optional<TraefikPollResult> traefik,
            Optional<LocalPublishedServices> docker,
            Set<Integer> freePorts,
            String caCertificates,
            boolean caCertificatesCopied,
            OptionalInt relayPort,
            boolean filtered) {

        /** Creates the input of a node whose Traefik reads Docker directly. */
        public OwnNode(
                Optional<TraefikPollResult> traefik,
                Optional<LocalPublishedServices> docker,
                Set<Integer> freePorts,
                String caCertificates,
                boolean caCertificatesCopied,
                OptionalInt relayPort) {
            this(traefik, docker, freePorts, caCertificates, caCertificatesCopied, relayPort, false);
        }

        /** Returns the input of a node on which nothing was read yet. */
        public static OwnNode unread(String caCertificates) {
            return new OwnNode(Optional.empty(), Optional.empty(), Set.of(), caCertificates, true, OptionalInt.empty());
        }
    }

    /**
     * What this node's own connections show of the other nodes.
     *
     * @param hops the nodes' addresses, and the results of the hop tests
     * @param links the nodes that are not reached directly
     * @param dead the dead nodes, each with the time at which it was last known to be alive
     */
    public record Connectivity(HopProbeSnapshot hops, NodeLinkReport links, Map<NodeName, Instant> dead) {}
}
