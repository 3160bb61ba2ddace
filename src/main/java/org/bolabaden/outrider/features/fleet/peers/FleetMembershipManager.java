package org.bolabaden.outrider.features.fleet.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.KnownNodes;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.observe.Trigger;

/**
 * Keeps the {@link MemberList} and the calls of other nodes. It decides who is admitted, and whether this node itself
 * was removed. Thread-safe. It never blocks, except to read the machine's addresses.
 */
public final class FleetMembershipManager {
    private static final Duration MIN_SILENCE = Duration.ofSeconds(10);
    private static final int POLLS_MISSED = 3;
    // 'outrider node remove' takes a node out of the list first, and uninstalls it once the other nodes have followed.
    private static final Duration LEAVING = Duration.ofMinutes(5);

    private final Inputs inputs;
    private final EventSink events;
    private final Faults removal;
    private final InstantSource clock;
    private final MemberListFile file;
    private final FailureReportingStateWriter stateWriter;
    private final LastIncomingPolls calls = new LastIncomingPolls();
    // The nodes that still answered when they left the list, each with the time until which it may call unremarked.
    private final Map<NodeName, Instant> leaving = new ConcurrentHashMap<>();
    private final ObservableValue<Map<NodeName, RegistryVersion>> versions = new ObservableValue<>(Map.of());
    private volatile MemberList members;
    private volatile NodeSettings settings;
    private volatile NodeName self;
    private volatile Set<String> ownAddresses;

    /**
     * What the membership reads and uses.
     *
     * @param machine reads the addresses of this machine, in the spelling of {@link KnownNodes#plain}
     * @param disk runs the writes of the state file, one after the other
     * @param changed is run when the member list has changed, and must not block
     */
    public record Inputs(Supplier<Peers> peers, Supplier<Set<String>> machine, Executor disk, Runnable changed) {}

    /** Starts with what an earlier process knew. */
    public FleetMembershipManager(
            NodeSettings settings, Path stateDirectory, Inputs inputs, EventSink events, InstantSource clock) {
        this.inputs = inputs;
        this.events = events;
        this.clock = clock;
        this.file = new MemberListFile(stateDirectory);
        this.stateWriter =
                new FailureReportingStateWriter(events, "after a restart, the removed nodes would not be known");
        this.settings = settings;
        this.ownAddresses = inputs.machine().get();
        this.members = read();
        this.self = members.self().orElse(settings.node());
        this.removal = new Faults(events);
        removal.set(MembershipDiagnostics.removal(members));
    }

    private MemberList read() {
        try {
            return file.read();
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage() + "; the nodes that were removed are forgotten"));
            return MemberList.NONE;
        }
    }

    /** Takes the list of nodes from the configuration. */
    public void configure(Configuration running) {
        Registry registry = running.registry();
        MemberList before = members;
        settings = running.settings();
        self = registry.nameOf(settings.node());
        Map<NodeName, String> listed = new TreeMap<>();
        registry.nodes().values().forEach(node -> listed.put(node.name(), host(node)));
        // A node that is being renamed has its address under a name that watcher.yaml lacks so far.
        Optional<String> own = Optional.ofNullable(listed.remove(self))
                .or(() -> before.ownEntry().filter(listed::containsValue))
                .or(() ->
                        listed.values().stream().filter(ownAddresses::contains).findFirst());
        settings.peers().list().stream()
                .filter(peer -> !peer.node().couldBe(self))
                .forEach(peer -> listed.putIfAbsent(
                        peer.node(), KnownNodes.plain(Endpoint.of(peer.url()).host())));
        if (!listed.equals(before.listed()) || !own.equals(before.ownEntry())) {
            readAddresses();
        }
        leaving.keySet().removeAll(listed.keySet());
        before.listed().keySet().stream()
                .filter(node -> !listed.containsKey(node)
                        && inputs.peers()
                                .get()
                                .of(node)
                                .filter(Peer::answersDirectly)
                                .isPresent())
                .forEach(node -> leaving.put(node, clock.instant().plus(LEAVING)));
        change(now -> now.following(self, listed, own, clock.instant()));
    }

    private static String host(Node node) {
        return KnownNodes.plain(node.address().orElse(node.name().value()));
    }

    /** Reads this machine's addresses again. */
    public void readAddresses() {
        ownAddresses = inputs.machine().get();
    }

    /** Returns this machine's addresses, as they were last read. */
    public Set<String> ownAddresses() {
        return ownAddresses;
    }

    /** Takes note of a peer's report. */
    public void answered(NodeName peer, NodeReport report) {
        change(now -> now.answered(peer, report.interfaces(), lists(report)));
    }

    /** Returns the peers that have answered this process or an earlier one. */
    Set<NodeName> everAnswered() {
        return members.addresses().keySet();
    }

    private boolean lists(NodeReport report) {
        return report.sees().keySet().stream().anyMatch(self::couldBe);
    }

    /**
     * Takes note of a peer's word that this node is removed. It does not count while another peer lists this node,
     * since one of the two has an old registry and is about to fetch the other's.
     */
    public void reportedRemoved(NodeName peer) {
        boolean listed = inputs.peers().get().all().stream()
                .anyMatch(other -> !other.node().equals(peer)
                        && other.answersDirectly()
                        && other.lastReport().filter(this::lists).isPresent());
        if (!listed) {
            change(now -> now.reportedRemoved(peer));
        }
    }

    /** Returns true if this node was taken out of the fleet. */
    public boolean isRemoved() {
        return members.isRemoved();
    }

    /** Returns the value of {@link PeerRequestSender#HEADER} for this node's requests. */
    public String header(Optional<RegistryVersion> version, boolean withdrawn) {
        return PeerRequestSender.header(self, settings.api().listen().port(), version, withdrawn && isRemoved());
    }

    /** Decides how a caller that knows the token is treated, and takes note of the call. */
    public PeerAdmission admit(PeerRequestSender sender) {
        PeerAdmission admission = judge(sender);
        publishVersions();
        return admission;
    }

    private PeerAdmission judge(PeerRequestSender sender) {
        Peers peers = inputs.peers().get();
        Optional<MemberList.Former> former = members.formerAs(
                sender, node -> peers.of(node).filter(Peer::answersDirectly).isPresent());
        if (former.isPresent()) {
            noteRemoved(former.get().node(), sender);
            if (sender.withdrawn()) {
                change(now -> now.withdrawn(sender.source()));
            }
            return PeerAdmission.REMOVED;
        }
        PeerAdmission admission = members.listedAs(sender).isPresent() ? PeerAdmission.LISTED : PeerAdmission.UNLISTED;
        sender.node().ifPresent(name -> calls.note(members.nameOf(name), sender, admission, clock.instant()));
        return admission;
    }

    private void noteRemoved(NodeName node, PeerRequestSender sender) {
        Instant now = clock.instant();
        boolean begins = calls.note(node, sender, PeerAdmission.REMOVED, now);
        Instant until = leaving.get(node);
        if (until == null ? begins : now.isAfter(until) && leaving.remove(node, until)) {
            events.emit(MembershipDiagnostics.returned(node, sender));
        }
    }

    /**
     * Forgets the callers that have stopped, and writes the state file again if that has failed. Call it every few
     * seconds.
     */
    public void tidy() {
        calls.expire(
                Collections.max(List.of(MIN_SILENCE, settings.peers().interval().multipliedBy(POLLS_MISSED))),
                clock.instant());
    }

    /** Returns the registry version of each node that answers this one or polls it. */
    public Map<NodeName, RegistryVersion> versions() {
        publishVersions();
        return versions.get();
    }

    synchronized void publishVersions() {
        Map<NodeName, RegistryVersion> all = new TreeMap<>();
        fetchable().forEach((node, sender) -> sender.version().ifPresent(version -> all.put(node, version)));
        inputs.peers().get().all().stream()
                .filter(Peer::answersDirectly)
                .forEach(peer -> peer.lastReport()
                        .flatMap(NodeReport::registryVersion)
                        .ifPresent(version -> all.put(peer.node(), version)));
        versions.set(all);
    }

    /** Returns the last call of each node that polls this one, and does not answer where this node polls it. */
    public Map<NodeName, PeerRequestSender> fetchable() {
        Peers peers = inputs.peers().get();
        Map<NodeName, PeerRequestSender> all = new TreeMap<>();
        calls.all().stream()
                .filter(call -> call.admission() != PeerAdmission.REMOVED
                        || !members.listed().containsKey(call.node()))
                .filter(call ->
                        peers.of(call.node()).filter(Peer::answersDirectly).isEmpty())
                .forEach(call -> all.put(call.node(), call.sender()));
        return all;
    }

    /** Returns true if this node lists that one, by its name or by the address that it calls from. */
    public boolean isListed(NodeName node) {
        return members.listed().containsKey(node)
                || Optional.ofNullable(fetchable().get(node))
                        .flatMap(members::listedAs)
                        .isPresent();
    }

    /** Returns what is known of the fleet's machines. It reads this machine's addresses anew. */
    public KnownNodes known() {
        readAddresses();
        MemberList now = members;
        Map<NodeName, Set<String>> addresses = new HashMap<>(now.addresses());
        addresses.put(self, ownAddresses);
        Map<NodeName, String> callers = new HashMap<>();
        calls.all().stream()
                .filter(call -> call.admission() == PeerAdmission.LISTED)
                .forEach(call -> callers.put(call.node(), call.sender().source()));
        Set<NodeName> alive = new HashSet<>(inputs.peers().get().alive());
        alive.addAll(callers.keySet());
        alive.add(self);
        return new KnownNodes(addresses, callers, alive, now.removed());
    }

    /** Returns the addresses of former nodes whose Traefik may still pass strangers' connections to this node. */
    public Set<String> closedAddresses() {
        return members.closedAddresses(clock.instant());
    }

    /** Returns what is wrong with who is in the fleet. */
    public List<Cause> causes(Instant now) {
        return new MembershipDiagnostics(members, inputs.peers().get(), now)
                .of(calls.all().stream()
                        .filter(call -> !leaving.containsKey(call.node()))
                        .toList());
    }

    private synchronized void change(UnaryOperator<MemberList> step) {
        MemberList before = members;
        MemberList after = step.apply(before);
        if (after.equals(before)) {
            return;
        }
        members = after;
        removal.set(MembershipDiagnostics.removal(after));
        // A node that has never had a peer has nothing to remember.
        if (!before.addresses().isEmpty()
                || !after.addresses().isEmpty()
                || before.isRemoved()
                || after.isRemoved()
                || !before.former().equals(after.former())) {
            keep();
        }
        inputs.changed().run();
    }

    private void keep() {
        inputs.disk().execute(() -> stateWriter.keep(() -> file.write(members)));
    }

    public Trigger versionChanges() {
        return versions;
    }
}
