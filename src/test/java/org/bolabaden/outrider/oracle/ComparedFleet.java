package org.bolabaden.outrider.oracle;

import static org.awaitility.Awaitility.await;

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
import org.bolabaden.outrider.fleet.Fleet;
import org.bolabaden.outrider.fleet.FleetNode;
import org.bolabaden.outrider.fleet.NodeTraefik;
import org.bolabaden.outrider.fleet.PassedSites;
import org.bolabaden.outrider.fleet.Source;
import org.bolabaden.outrider.fleet.Visitor;

/** Three nodes, and beside them the one Traefik that has all their containers. It takes batches of set-ups in turn. */
final class ComparedFleet implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("outrider.oracle.patience", 120));

    private static final Pattern ERROR = Pattern.compile(" ERR |\"level\":\"error\"");

    private static final List<Integer> NODES = List.of(1, 2, 3);

    /** Ids from here on are for markers and copies; generated set-ups have lower ones. */
    private static final int FIRST_SPARE_ID = 50_000;

    private final Installation installation;
    private final Fleet fleet;
    private final FleetNode one;
    private final RouterLog routerLog;
    private final AtomicInteger ids = new AtomicInteger(FIRST_SPARE_ID);

    ComparedFleet(Path directory, Installation installation) throws IOException {
        this.installation = installation;
        NodeTraefik.program(installation.line());
        fleet = new Fleet(Files.createTempDirectory(directory, "fleet"), 3);
        one = fleet.outsider("one");
        routerLog = new RouterLog(one);
        install(one, 1, RouterLog.SETTINGS);
        for (int number : NODES) {
            install(fleet.node(number), number, "");
            // No container dies here, and at the default interval the checks take half of two cores.
            fleet.node(number).outrider().set("health_checks", "{interval: 20s, timeout: 3s}");
            if (installation.hop().hasHaproxy(number)) {
                fleet.node(number).outrider().withHaproxy();
            }
        }
    }

    private void install(FleetNode host, int number, String settings) {
        new StaticConfiguration(installation, number, host).apply(settings);
        host.label("shared", SharedFile.of(installation, host));
        host.label("visitors", PassedSites.tlsOptions(fleet));
    }

    /** Replaces all containers by those of the batch, and waits until every node has heard of them. Returns what it waited for in vain. */
    List<String> deploy(List<SetUp> batch) {
        Markers markers = Markers.of(spareId());
        List<SetUp> all =
                Stream.concat(batch.stream(), Stream.of(markers.setUp())).toList();
        one.label("labels", SetUp.labels(all, one, _ -> true));
        for (int number : NODES) {
            fleet.node(number).label("labels", labels(all, number));
        }
        if (!one.traefik().isRunning()) {
            one.traefik().start();
            fleet.start();
        }
        return awaitMarkers(markers);
    }

    private List<String> awaitMarkers(Markers markers) {
        Instant deadline = Instant.now().plus(PATIENCE);
        try (Visitor cdn = fleet.newVisitor(Source.CDN)) {
            if (!comesTrue(deadline, () -> NODES.stream().allMatch(owner -> markers.isServedBy(one, owner, cdn)))) {
                throw new AssertionError("the one Traefik does not serve its markers:\n" + errors());
            }
            List<String> missing = new ArrayList<>();
            BiConsumer<String, BooleanSupplier> expect = (what, condition) -> {
                if (!comesTrue(deadline, condition)) {
                    missing.add(what);
                }
            };
            forEachPair((node, owner) -> installation
                    .schemesByProxy(node, owner)
                    .forEach(scheme -> expect.accept(
                            "node %d has not proven the PROXY hop to node %d for %s".formatted(node, owner, scheme),
                            () -> discovered().goesByProxy(node, owner, scheme))));
            forEachPair((node, owner) -> expect.accept(
                    "node %d does not serve the open container of node %d, and gives no reason".formatted(node, owner),
                    () -> markers.isServedBy(fleet.node(node), owner, cdn)
                            || markers.staysAwayFrom(node, owner, discovered())));
            return missing;
        }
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

    String labels(List<SetUp> setUps, int node) {
        return SetUp.labels(setUps, fleet.node(node), container -> SetUp.runsOn(container, node));
    }

    String spareId() {
        return SetUp.id(ids.getAndIncrement());
    }

    Discovered discovered() {
        return Discovered.of(fleet);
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
    public void close() {
        fleet.close();
    }
}
