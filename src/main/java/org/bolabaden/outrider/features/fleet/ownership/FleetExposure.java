package org.bolabaden.outrider.features.fleet.ownership;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.WithheldSite;
import org.bolabaden.outrider.core.config.load.warnings.PublicLine;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.bolabaden.outrider.support.names.PrivateNames;

/**
 * Decides which copies on other nodes this node does not use. No client's address counts: a node that the internet may
 * reach serves no other node's private site, and a private node serves all sites. Pure.
 *
 * @param byNode what each node has said; a machine that is missing is no node, and its backends count as published
 * @param unheard the peers that have never answered
 */
public record FleetExposure(
        NodeName self, Map<NodeName, NodeExposure> byNode, Set<NodeName> unheard, boolean hasPeers) {

    public NodeExposure of(NodeName node) {
        return byNode.getOrDefault(node, NodeExposure.UNSAID);
    }

    /** Returns true if the owner's copy of the host is not meant for the internet. */
    public boolean isPrivate(NodeName owner, String host) {
        return (hasPeers && PrivateNames.isPrivateName(host))
                || (byNode.containsKey(owner) && !of(owner).saysPublic() && !publishes(owner, host));
    }

    /** The key {@code public} of a listed service publishes all its backends, but no private name. */
    public boolean isPrivate(NodeName owner, Service site) {
        return site.section() == RegistrySection.HTTP
                && !site.isFollowed()
                && site.siteHosts()
                        .allMatch(host ->
                                isPrivate(owner, host) && (!site.hasPublicPort() || PrivateNames.isPrivateName(host)));
    }

    /** Returns true if a published site would be down at the other nodes that are public, while these backends serve. */
    public boolean isLostToPublicNodes(Service site, List<Backend> serving) {
        return of(self).saysPrivate()
                && byNode.values().stream().anyMatch(NodeExposure::saysPublic)
                && site.backends().stream().anyMatch(backend -> !isPrivate(nodeOf(backend), site))
                && !serving.isEmpty()
                && serving.stream().allMatch(backend -> isPrivate(nodeOf(backend), site));
    }

    public NodeName nodeOf(Backend backend) {
        return backend.local() ? self : backend.node();
    }

    private boolean publishes(NodeName owner, String host) {
        return of(owner).published().contains(host);
    }

    /**
     * Returns true if clients on the internet may ask this node for the host.
     *
     * @param hasCopy whether other nodes send the host's clients here, which this node would pass on if its copy failed
     */
    public boolean takesStrangers(String host, boolean hasCopy) {
        return !of(self).saysPrivate() || (hasCopy && !isPrivate(self, host));
    }

    /** Returns true if this node must not use the owner's copy of the host. */
    public boolean withholds(NodeName owner, String host, boolean hasCopy) {
        return !owner.equals(self) && takesStrangers(host, hasCopy) && isPrivate(owner, host);
    }

    /**
     * Returns true if a router on that node may have access control which its listed backend's port would bypass. The
     * node's first report tells.
     */
    public boolean mayHideALogin(NodeName owner, Service site) {
        return unheard.contains(owner)
                && site.isListedSite()
                && !(site.isFollowed() || site.hasPublicPort() || site.isDeclaredOpen() || site.hasAuthentication())
                && site.backends().stream()
                        .anyMatch(backend ->
                                backend.node().equals(owner) && backend.url().isEmpty());
    }

    /** Returns the note on a node that has not said whether it is public. */
    public ClosedByDefault unsaid(NodeName node) {
        return unheard.contains(node)
                ? new ClosedByDefault(
                        "public on " + node,
                        "the Outrider of " + node + " has never answered",
                        "until it does, its listed backends are left out, since a router there may have access control",
                        "Start it with 'public: true' or 'public: false' in its watcher.yaml, or give its sites 'public:"
                                + " true' in services.yaml.")
                : PublicLine.missingAt(node);
    }

    /** Returns true if the host is private at a further entry point, which the firewall of any node may close. */
    public boolean isPrivateAtFurtherPort(NodeName owner, String host, DiscoveryRules rules) {
        return byNode.containsKey(owner) && !rules.lists(host) && !publishes(owner, host);
    }

    /** Returns why this node does not use a copy that it {@link #withholds}, with the line that would change that. */
    public WithheldSite why(NodeName owner, String host) {
        boolean byName = PrivateNames.isPrivateName(host);
        NodeName silent = !unheard.contains(owner) && (byName || of(owner).declared()) ? self : owner;
        if (!of(silent).declared()) {
            return new WithheldSite(unsaid(silent), WithheldSite.Effect.DOWN);
        }
        ClosedByDefault why = new ClosedByDefault(
                "private on " + owner,
                byName ? "the name is private" : "the copy on " + owner + " is private",
                "a public node serves no other node's private site",
                byName
                        ? "Ask its own node, or a private one."
                        : "To publish it, give its container the label 'outrider.public: true', or its entry in"
                                + " services.yaml 'public: true'.");
        return new WithheldSite(why, WithheldSite.Effect.PRIVATE);
    }
}
