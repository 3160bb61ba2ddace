package org.bolabaden.outrider.features.distribution.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.KnownNodes;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.running.RegistryChangeGuard;
import org.bolabaden.outrider.core.config.running.RegistryHistory;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.SuspiciousRegistryChange;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.health.verdicts.AllBackendsHealthSummary;
import org.bolabaden.outrider.features.distribution.replication.ListedFleet.Planted;
import org.bolabaden.outrider.features.fleet.peers.FleetMembershipManager;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.PeerAdmission;
import org.bolabaden.outrider.features.fleet.peers.PeerRequestSender;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.bolabaden.outrider.features.fleet.peers.ReplicationPeers;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.RecordedEvents;
import org.bolabaden.outrider.support.files.DirectoryListing;

/**
 * A node with real files, and with the product's stages for the registry, the replication and the membership. Calls
 * between two such nodes stand in for HTTP, and {@link #round} for the threads.
 */
final class ListedNode implements ReplicationPeers {
    final NodeName name;
    final RecordedEvents events = new RecordedEvents();
    final ConfigurationDirectory files;
    String address;

    /** The address from which its calls leave, if that is not the one at which it listens. */
    Optional<String> callsFrom = Optional.empty();

    private final ListedFleet fleet;
    private final Path etc;
    private final Path state;
    private boolean running;
    private Peers peers;
    private FleetMembershipManager membership;
    private RegistryReloader reloader;
    private RegistryReplicationStage replication;

    ListedNode(ListedFleet fleet, Path directory, String name, String address, String services) throws IOException {
        this.fleet = fleet;
        this.name = new NodeName(name);
        this.address = address;
        etc = Files.createDirectories(directory.resolve("etc"));
        state = Files.createDirectories(directory.resolve("state"));
        Files.writeString(etc.resolve("watcher.yaml"), "node: " + name + "\nstate_dir: " + state + "\n");
        files = new ConfigurationDirectory(etc, Map.of());
        save(services);
    }

    /** Starts Outrider, unless it has neither usable files nor an earlier registry. */
    void start() {
        try {
            NodeSettings settings = files.settings();
            events.forgetFaults();
            peers = Peers.NONE;
            membership = new FleetMembershipManager(
                    settings,
                    state,
                    new FleetMembershipManager.Inputs(() -> peers, () -> Set.of(address), Runnable::run, () -> {}),
                    events,
                    fleet::now);
            LocalRegistryVersion localVersion = new LocalRegistryVersion(files, state);
            RegistryChangeGuard guard = fleet.has(Planted.NOTHING_IS_HELD)
                    ? RegistryChangeGuard.NONE
                    : new HarmfulRegistryEditGuard(localVersion, () -> true, membership::known);
            reloader = new RegistryReloader(
                    files,
                    new RegistryHistory(files, state, events),
                    fleet::now,
                    events,
                    new RegistryReloader.Start(settings, Optional.empty(), false, guard, (_, _) -> 0),
                    Runnable::run);
            replication = new RegistryReplicationStage(
                    files, localVersion, reloader, () -> true, this, write -> reload(write.getAsBoolean()), events);
            running = true;
            configure(reloader.running());
        } catch (ConfigurationException nothingToRun) {
            running = false;
        }
    }

    void kill() {
        running = false;
    }

    void loseState() throws IOException {
        kill();
        DirectoryListing.delete(state);
        Files.createDirectories(state);
    }

    boolean isRunning() {
        return running;
    }

    void save(String text) throws IOException {
        Files.writeString(etc.resolve("services.yaml"), text);
        reload(false);
    }

    String text() throws IOException {
        return Files.readString(etc.resolve("services.yaml"));
    }

    void reload(boolean allowShrink) {
        if (running) {
            reloader.reload(allowShrink).ifPresent(this::configure);
        }
    }

    private void configure(Configuration now) {
        membership.configure(now);
        peers = peers.following(PeerList.of(now.settings(), now.registry()), Map.of(), false, fleet.now());
    }

    /** Polls each peer once, and gives the replication one iteration. */
    void round() throws InterruptedException {
        if (running) {
            List.copyOf(peers.all()).forEach(peer -> poll(peer.node(), peer.url()));
            membership.tidy();
            if (reloader.isHeld()) {
                reload(false);
            }
            replication.iterate();
        }
    }

    private void poll(NodeName peer, URI url) {
        Optional<ListedNode> asked = fleet.reached(this, url.getHost());
        PeerAdmission admission = asked.map(this::admissionAt).orElse(PeerAdmission.UNLISTED);
        if (asked.isEmpty() || !asked.get().name.couldBe(peer)) {
            peers = peers.failed(peer, "no answer", fleet.now());
        } else if (admission == PeerAdmission.REMOVED) {
            membership.reportedRemoved(peer);
            peers = peers.failed(peer, admission.refusal(), fleet.now());
        } else {
            NodeReport report = asked.get().report();
            peers = peers.answered(peer, Optional.of(report), fleet.now());
            membership.answered(peer, report);
        }
    }

    private PeerAdmission admissionAt(ListedNode asked) {
        PeerAdmission admission = asked.membership.admit(
                PeerRequestSender.read(membership.header(replication.version(), true), callsFrom.orElse(address)));
        return fleet.has(Planted.EVERY_CALLER_IS_ADMITTED) ? PeerAdmission.LISTED : admission;
    }

    private NodeReport report() {
        return NodeReport.of(
                        name,
                        "1",
                        inForce(),
                        fleet.now(),
                        Optional.empty(),
                        AllBackendsHealthSummary.of(inForce(), Map.of()),
                        LocalDrains.NONE,
                        Map.of(),
                        peers)
                .withInterfaces(membership.ownAddresses())
                .withRegistryVersion(replication.version());
    }

    @Override
    public Map<NodeName, RegistryVersion> versions() {
        Map<NodeName, RegistryVersion> all = new TreeMap<>(membership.versions());
        if (fleet.has(Planted.ONLY_POLLED_PEERS_ARE_HEARD)) {
            all.keySet().removeAll(membership.fetchable().keySet());
        }
        return all;
    }

    @Override
    public boolean isListed(NodeName node) {
        return membership.isListed(node) || fleet.has(Planted.REMOVED_NODES_ARE_BELIEVED);
    }

    @Override
    public KnownNodes known() {
        return membership.known();
    }

    @Override
    public String fetchVersion(NodeName peer) throws IOException {
        PeerRequestSender sender = membership.fetchable().get(peer);
        ListedNode asked = fleet.reached(
                        this,
                        sender == null ? peers.of(peer).orElseThrow().url().getHost() : sender.source())
                .orElseThrow(() -> new IOException("no answer"));
        PeerAdmission admission = admissionAt(asked);
        if (admission != PeerAdmission.LISTED) {
            throw new IOException(admission.refusal());
        }
        fleet.fetched(this, asked);
        return asked.replication.textForPeer();
    }

    Registry inForce() {
        return reloader.running().registry();
    }

    /** The address of each node in the registry in force, by name. */
    Map<String, String> list() {
        Map<String, String> list = new HashMap<>();
        inForce()
                .nodes()
                .forEach((node, entry) -> list.put(node.value(), entry.address().orElse("")));
        return list;
    }

    boolean lists(ListedNode other) {
        return list().containsKey(other.name.value()) || list().containsValue(other.address);
    }

    /** Whether the files are those of the registry in force. */
    boolean isInStep() {
        return reloader.error().isEmpty();
    }

    Optional<String> held() {
        return reloader.heldChange().map(SuspiciousRegistryChange::why);
    }

    Optional<String> fault() {
        return events.causes().stream()
                .filter(cause -> cause.kind() == CauseKind.EDITION)
                .map(Cause::why)
                .findFirst();
    }

    FleetMembershipManager membership() {
        return membership;
    }

    List<String> causes() {
        return Stream.concat(
                        membership.causes(fleet.now()).stream(),
                        events.causes().stream().filter(cause -> cause.kind() == CauseKind.REMOVED))
                .map(Cause::title)
                .toList();
    }

    List<String> eventNames() {
        return events.stream().map(Event::name).toList();
    }

    @Override
    public String toString() {
        try {
            return name
                    + (running
                            ? " runs " + new TreeMap<>(list()) + " as " + replication.version() + " " + held() + fault()
                                    + causes()
                            : " is dead")
                    + ", file: " + text().replace('\n', '|');
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
