package org.bolabaden.outrider.fleet.ownership;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.DiscoveryRules;
import org.bolabaden.outrider.config.registry.values.AddressRange;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.support.names.PrivateNames;

/**
 * Decides which copies on other nodes this node gives only to private clients. Pure.
 *
 * <p>The node that a client reaches first decides, because only it sees the client's address whatever the hop is. A
 * public node withholds the copies of private nodes. A private node withholds none, since a router or a tunnel in front
 * of it is its owner's choice. Every node withholds the names that public DNS cannot have.
 *
 * @param byNode what each node has reported; a peer that answers without saying it is no private node, so that an upgrade closes no site of a
 *     node before that node can say that it is public
 * @param nodeAddresses the addresses of all nodes, which count as private clients
 */
public record FleetExposure(
        NodeName self, Map<NodeName, NodeExposure> byNode, List<String> nodeAddresses, boolean hasPeers) {

    public boolean isPublic(NodeName node) {
        return of(node).filter(NodeExposure::isPublic).isPresent();
    }

    public Optional<NodeExposure> own() {
        return of(self);
    }

    public boolean isPrivate(NodeName node) {
        return of(node).isPresent() && !isPublic(node);
    }

    /** Returns true if only private clients of this node may reach the owner's copy of the host. */
    public boolean withholds(NodeName owner, String host) {
        return !owner.equals(self)
                && ((PrivateNames.isPrivateName(host) && hasPeers)
                        || (isPublic(self)
                                && of(owner)
                                        .filter(its -> its.keepsPrivate(host))
                                        .isPresent()));
    }

    /**
     * Returns true if only private clients of this node may reach the host at a further entry point. The owner's
     * firewall may close that port, even on a public node.
     */
    public boolean isFurtherPortClosed(NodeName owner, String host, DiscoveryRules rules) {
        return isPublic(self)
                && !rules.lists(host)
                && of(owner).filter(its -> !its.published().contains(host)).isPresent();
    }

    /** Returns the same fleet as another node sees it. */
    public FleetExposure at(NodeName other) {
        return new FleetExposure(other, byNode, nodeAddresses, hasPeers);
    }

    /** Returns the address ranges of private clients. */
    public List<String> privateClients() {
        return Stream.concat(
                        AddressRange.PRIVATE.stream(),
                        nodeAddresses.stream()
                                .filter(node ->
                                        !AddressRange.areWith(InetAddress.ofLiteral(node), AddressRange.PRIVATE)))
                .toList();
    }

    private Optional<NodeExposure> of(NodeName node) {
        return Optional.ofNullable(byNode.get(node));
    }
}
