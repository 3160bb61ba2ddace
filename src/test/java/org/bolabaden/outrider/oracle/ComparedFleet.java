package org.bolabaden.outrider.oracle;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Source;

/** Three nodes, and beside them the one Traefik that has all their containers. It takes batches of set-ups in turn. */
final class ComparedFleet implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("outrider.oracle.patience", 240));

    private static final Pattern ERROR = Pattern.compile(" ERR |\"level\":\"error\"");

    private static final List<Integer> NODES = List.of(1, 2, 3);

    /** Ids from here on are for markers and copies; generated set-ups have lower ones. */
    private static final int FIRST_SPARE_ID = 50_000;

    private final Installation installation;
    private final Fleet fleet;
    private final FleetNode one;
    private final RouterLog routerLog;
    private final HarmJudge harmJudge;
    private final PatternFiles patternFiles;
    private final AtomicInteger ids = new AtomicInteger(FIRST_SPARE_ID);

    ComparedFleet(Path directory, Installation installation) throws IOException {
        this.installation = installation;
        NodeTraefik.program(installation.line());
        fleet = new Fleet(Files.createTempDirectory(directory, "fleet"), 3);
        try {
            fleet.certify(Stream.concat(
                            Stream.of("*.example.org"),
                            NODES.stream()
                                    .flatMap(node -> Stream.of(
                                            "*" + domainOf(node), namesOf(node).getFirst())))
                    .toArray(String[]::new));
            if (installation.has(Trait.INSTALLER)) {
                fleet.install(new Installer());
            }
            one = fleet.outsider("one");
            routerLog = new RouterLog(one);
            setUp(one, 1, routerLog.settings());
            NODES.forEach(this::setUpNode);
            patternFiles = new PatternFiles(fleet, one);
            harmJudge = new HarmJudge(fleet, installation);
        } catch (IOException | RuntimeException | AssertionError failed) {
            fleet.close();
            throw failed;
        }
    }

    /** How the host names end that belong to that node. */
    static String domainOf(int node) {
        return "." + namesOf(node).getLast();
    }

    /** The node's name as Outrider has it, and the same in the fleet's domain. */
    static List<String> namesOf(int node) {
        String name = List.of("alder", "birch", "cedar").get(node - 1);
        return List.of(name, name + ".example.org");
    }

    private void setUpNode(int number) {
        FleetNode node = fleet.node(number);
        setUp(node, number, "");
        new OwnContainers(installation, number).writeFileTo(node);
        // No container dies here, and at the default interval the checks take half of two cores.
        node.outrider().set("health_checks", "{interval: 20s, timeout: 3s}");
        if (installation.hop().hasHaproxy(number)) {
            node.outrider().withHaproxy();
        }
    }

    private void setUp(FleetNode host, int number, String settings) {
        new StaticConfiguration(installation, number, host).apply(settings);
        host.label("shared", SharedFile.of(installation, host));
        String options = PassthroughSites.tlsOptions(fleet);
        Path authority = fleet.pki().ca();
        host.label(
                "visitors",
                host.isInstalled()
                        ? options.replace(authority.toString(), host.installed().giveTraefik(authority))
                        : options);
    }

    /**
     * Replaces all containers by those of the batch, and waits until every node has heard of them. Returns what it
     * waited for in vain.
     */
    List<String> deploy(List<SetUp> batch) {
        Markers markers = Markers.of(spareId());
        patternFiles.deploy(batch);
        replaceContainers(Stream.concat(batch.stream(), Stream.of(markers.setUp()))
                .flatMap(setUp -> setUp.containers().valueStream())
                .toList());
        boolean first = !one.traefik().isRunning();
        if (first) {
            one.traefik().start();
            fleet.nodes().forEach(node -> node.traefik().start());
        }
        return awaitMarkers(markers, first);
    }

    private void replaceContainers(List<JsonNode> all) {
        new Labels(all.stream(), one).deploy();
        for (int number : NODES) {
            Stream<JsonNode> its = all.stream().filter(container -> SetUp.runsOn(container, number));
            Stream<JsonNode> own = new OwnContainers(installation, number).containers();
            new Labels(Stream.concat(its, own), fleet.node(number)).deploy();
        }
    }

    private List<String> awaitMarkers(Markers markers, boolean first) {
        Instant deadline = Instant.now().plus(TIMEOUT);
        List<String> missing = new ArrayList<>();
        BiConsumer<String, BooleanSupplier> expect = (what, condition) -> {
            if (!comesTrue(deadline, condition)) {
                missing.add(what);
            }
        };
        try (FleetClient cdn = fleet.newClient(Source.CDN)) {
            if (!comesTrue(deadline, () -> NODES.stream().allMatch(owner -> isServedAtHome(markers, owner, cdn)))) {
                throw new AssertionError("a Traefik does not serve its own markers:\n" + errors());
            }
            if (first) {
                harmJudge.noteAnswers();
                startOutriders(expect);
            }
            forEachPair((node, owner) -> expect.accept(
                    "node %d does not serve the open container of node %d".formatted(node, owner),
                    () -> installation.hasProxyHop(node, owner, true)
                            ? markers.isServedByProxyHop(fleet.node(node), owner, cdn)
                            : markers.isServedBy(fleet.node(node), owner, cdn)
                                    || markers.isRefusedBy(fleet.node(node), owner, cdn)));
            return missing;
        }
    }

    private boolean isServedAtHome(Markers markers, int owner, FleetClient cdn) {
        return markers.isServedBy(one, owner, cdn) && markers.isServedBy(fleet.node(owner), owner, cdn);
    }

    private void startOutriders(BiConsumer<String, BooleanSupplier> expect) {
        Hop hop = installation.hop();
        fleet.nodes().forEach(node -> node.outrider().start());
        NODES.stream()
                .filter(hop::hasHaproxy)
                .forEach(node -> fleet.node(node).haproxy().start());
        forEachPair((node, owner) -> installation
                .schemesToProve(node, owner)
                .forEach(scheme -> expect.accept(
                        "node %d has not proven the PROXY hop to node %d for %s".formatted(node, owner, scheme),
                        () -> Discovered.at(fleet.node(node)).goesByProxy(fleet.node(owner), scheme))));
        NODES.stream().filter(hop::losesHaproxy).map(fleet::node).forEach(node -> {
            node.haproxy().kill();
            expect.accept(
                    node + " has not noticed that its HAProxy is dead",
                    () -> fleet.nodes().stream()
                            .noneMatch(owner -> Discovered.at(node).goesByProxy(owner, "https")));
        });
    }

    /** A text for each response for a node's own containers that is not what it was before Outrider started. */
    List<String> harm() {
        return harmJudge.harm();
    }

    private static void forEachPair(BiConsumer<Integer, Integer> action) {
        NODES.forEach(node -> NODES.forEach(owner -> action.accept(node, owner)));
    }

    /** Asks at least once, also after the deadline. */
    static boolean comesTrue(Instant deadline, BooleanSupplier condition) {
        return await().forever()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(400))
                .pollInSameThread()
                .until(condition::getAsBoolean, met -> met || Instant.now().isAfter(deadline));
    }

    /** The last errors of the one Traefik and of each node's programs. */
    String errors() {
        return Stream.concat(Stream.of(one), fleet.nodes().stream())
                .flatMap(host -> Stream.of(host.traefik(), host.outrider()))
                .map(program ->
                        program.log().lines().filter(ERROR.asPredicate()).toList())
                .flatMap(lines -> lines.reversed().stream().limit(2))
                .collect(Collectors.joining("\n"));
    }

    String spareId() {
        return SetUp.id(ids.getAndIncrement());
    }

    Installation installation() {
        return installation;
    }

    Fleet fleet() {
        return fleet;
    }

    FleetNode one() {
        return one;
    }

    RouterLog routerLog() {
        return routerLog;
    }

    @Override
    public void close() throws IOException {
        try (fleet) {
            harmJudge.close();
        }
    }
}
