package org.bolabaden.outrider.core.config.load.warnings;

import java.util.Optional;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.events.ClosedByDefault;

/** Says what a node refuses because watcher.yaml names no token. Pure. */
public final class MissingTokenRules {
    public static final String PEERS = "peers.token_file";

    private MissingTokenRules() {}

    /** A store and TLS authenticate the peers too. A node that listens on the loopback is part of no such fleet yet. */
    public static Optional<ClosedByDefault> ofPeers(NodeSettings settings, Registry registry) {
        boolean unproven = settings.peers().tokenFile().isEmpty()
                && settings.peers().store().isEmpty()
                && !ApiListenAddressWarning.isLoopback(settings.api().listen().host())
                && PeerList.of(settings, registry).values().stream().anyMatch(url -> "http".equals(url.getScheme()));
        return unproven
                ? Optional.of(new ClosedByDefault(
                        PEERS,
                        "the nodes do not share " + (settings.discovery().isPresent() ? "containers and " : "")
                                + "drains",
                        "without peers.token_file, this node cannot tell a peer from another program at its address",
                        "Put the same token from 'openssl rand -hex 32' into a file on each node, and write"
                                + " 'peers: {token_file: FILE}' in each watcher.yaml."))
                : Optional.empty();
    }

    static Optional<ClosedByDefault> ofChanges(NodeSettings.Api api) {
        return api.tokenFile().isEmpty() && !api.hosts().isEmpty()
                ? Optional.of(new ClosedByDefault(
                        "api.token_file",
                        "the page and the API take no changes",
                        "with api.hosts, only a token tells an operator from a reverse proxy's other clients",
                        "Write 'api: {token_file: FILE}' in watcher.yaml. The commands on this node work without it."))
                : Optional.empty();
    }
}
