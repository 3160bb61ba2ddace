package org.bolabaden.outrider.simulation.holders;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.features.fleet.routing.SimulatedDecisions;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.simulation.disk.Disk;
import org.bolabaden.outrider.simulation.disk.DiskSystem;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.names.Endpoint;

/** One node with its containers, its disk, its HAProxy and a client that keeps its connections. */
final class DatabaseHost {
    final String address;
    final List<Database> containers = new ArrayList<>();

    NodeName name;
    Configuration files;
    boolean on = true;
    Duration clockError = Duration.ZERO;
    SavedRouting saved = SavedRouting.NONE;
    boolean lostState;
    /** The drains that were typed on each node, as far as this one has heard. */
    final Map<DatabaseHost, Drains> drainsBy = new HashMap<>();

    Optional<HostOutrider> outrider = Optional.empty();
    final List<Event> events = new ArrayList<>();

    private final DatabaseFleet fleet;
    private final Map<Integer, Endpoint> sessions = new HashMap<>();
    private List<ServicePlan> inHaproxy = List.of();
    private Instant haproxyWaitsUntil = Instant.MIN;

    DatabaseHost(DatabaseFleet fleet, int number) {
        this.fleet = fleet;
        this.name = new NodeName("node" + number);
        this.address = "10.8.0." + number;
    }

    static Path root(Disk disk) {
        return new DiskSystem(disk, () -> true, () -> {}).getPath("/");
    }

    /** Reads the user's files, with the names that the nodes have now. */
    void readFiles() {
        readFiles(name);
    }

    /** Reads the user's files, of which watcher.yaml calls this node so. */
    void readFiles(NodeName own) {
        Disk disk = new Disk(new Random(0));
        disk.put(
                "/etc/watcher.yaml",
                "node: " + own + "\npublic: false\napi: {listen: '" + address
                        + ":9180'}\ndiscovery: {docker: /run/docker.sock}\n");
        disk.put(
                "/etc/services.yaml",
                fleet.hosts.stream()
                        .map(host -> "  %s: {address: %s}\n".formatted(host.name, host.address))
                        .collect(Collectors.joining("", "version: 1\nnodes:\n", "")));
        ConfigurationDirectory read = new ConfigurationDirectory(root(disk).resolve("etc"), Map.of());
        try {
            files = new Configuration(read.settings(), read.registry(read.settings()), Instant.EPOCH);
        } catch (ConfigurationException refused) {
            throw new IllegalStateException(refused);
        }
    }

    Instant now() {
        return fleet.now.plus(clockError);
    }

    void startOutrider() {
        if (on) {
            outrider = Optional.of(new HostOutrider(this, fleet));
        }
    }

    void loseState() {
        saved = SavedRouting.NONE;
        lostState = true;
        startOutrider();
    }

    void powerOff() {
        on = false;
        outrider = Optional.empty();
        sessions.clear();

        if (fleet.planted != HolderFault.TAKES_A_BOOT_FOR_A_RESTART) {
            saved = HostOutrider.withHolders(saved, saved.holders().afterBoot());
        }
    }

    /** Types {@code outrider drain} for that node here. */
    void drain(DatabaseHost target, boolean forced) {
        Drain drain =
                new Drain(new DrainTarget.OfNode(target.name), Optional.empty(), now(), Optional.empty(), forced, name);
        drainsBy.put(this, ownDrains().with(drain));
    }

    Drains ownDrains() {
        return drainsBy.getOrDefault(this, Drains.NONE);
    }

    Drains drains() {
        return drainsBy.values().stream().reduce(Drains.NONE, Drains::and);
    }

    void bootWithoutOutrider() {
        if (!on && fleet.planted != HolderFault.BOOTS_WITH_THE_OLD_COPY) {
            haproxyWaitsUntil = fleet.now.plusSeconds(30);
        }
        on = true;
    }

    void powerOn() {
        bootWithoutOutrider();
        startOutrider();
    }

    /**
     * HAProxy ends the sessions of a server in maintenance, and in an exclusive service also those of a server that has
     * left it.
     */
    void apply(Plan plan) {
        haproxyWaitsUntil = Instant.MIN;
        inHaproxy = List.copyOf(plan.services().values());
        if (fleet.planted != HolderFault.CUTS_NO_SESSIONS) {
            sessions.entrySet()
                    .removeIf(session -> at(session.getKey())
                            .anyMatch(service -> service.servers().stream()
                                    .filter(server -> server.backend().address().equals(session.getValue()))
                                    .findFirst()
                                    .map(server -> server.admin() == ServerPlan.Admin.MAINT)
                                    .orElse(service.singlePrimary())));
        }
    }

    private Stream<ServicePlan> at(int port) {
        return inHaproxy.stream().filter(service -> service.service().port().orElse(Database.SITE) == port);
    }

    /** Returns the containers that take a write of this node's client, over its kept connection and over new ones. */
    Set<Database> write(int port) {
        List<Endpoint> servers = at(port).filter(service -> !(fleet.now.isBefore(haproxyWaitsUntil)
                        && service.service().isAskedAfterBoot()))
                .flatMap(service -> service.servers().stream())
                .filter(ServerPlan::serving)
                .map(server -> server.backend().address())
                .filter(server -> fleet.answering(this, server).isPresent())
                .toList();
        sessions.values().removeIf(server -> fleet.answering(this, server).isEmpty());
        if (port != Database.SITE) {
            servers.forEach(server -> sessions.putIfAbsent(port, server));
        }
        return Stream.concat(Stream.ofNullable(sessions.get(port)), servers.stream())
                .flatMap(server -> fleet.answering(this, server).stream())
                .collect(Collectors.toSet());
    }

    RoutingDecision decided() {
        return outrider.orElseThrow().last;
    }

    List<Cause> causes() {
        return SimulatedDecisions.causes(decided(), now());
    }

    boolean reports(CauseKind kind) {
        return causes().stream().anyMatch(cause -> cause.kind() == kind);
    }

    void forget(String service) {
        outrider.orElseThrow().forget(service);
    }
}
