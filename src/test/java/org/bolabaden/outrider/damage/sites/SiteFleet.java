package org.bolabaden.outrider.damage.sites;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetPhone;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;

/**
 * Installed nodes with many sites. Each node sends to the manual's phone, and to a second one that gets warnings too.
 */
final class SiteFleet implements AutoCloseable {
    private static final int SECONDS_BETWEEN_VISITS = 3;

    final Fleet fleet;
    final FleetPhone phone;
    final SiteZone zone;
    final Bouncer bouncer = new Bouncer();
    final List<Site> sites = new ArrayList<>();
    final Map<Site, PlainMonitor> monitors = new HashMap<>();
    private final Set<FleetNode> off = ConcurrentHashMap.newKeySet();

    enum Trait {
        PASSWORD,
        HEALTH_CHECK,
        TWIN,
        BOUNCER
    }

    SiteFleet(Path directory, int nodes, String alertAfter) throws IOException {
        System.out.println("The logs are in " + directory);
        fleet = new Fleet(directory, nodes);
        phone = new FleetPhone(fleet.outsider("office"));
        zone = new SiteZone(fleet);
        fleet.install(new Installer());
        fleet.nodes().forEach(node -> {
            node.serve(Bouncer.PORT, bouncer);
            node.outrider().set("certificates", "{}");
        });
        fleet.nodes()
                .forEach(node -> node.outrider()
                        .set(
                                "notify",
                                "[%s, %s]"
                                        .formatted(
                                                phone.receiver("error", alertAfter),
                                                phone.receiver("warn", alertAfter))));
    }

    /** Adds a site on the next node, and its copy on the node after that. */
    Site add(ClientRequest page, String script, Set<Trait> traits) {
        String name = page.host().split("\\.", 2)[0];
        Map<String, String> labels = new HashMap<>(Map.of(
                "traefik.enable",
                "true",
                "com.docker.compose.project",
                name,
                "com.docker.compose.service",
                "web",
                "traefik.http.routers." + name + ".rule",
                "Host(`" + page.host() + "`)"));
        if (traits.contains(Trait.TWIN)) {
            labels.put("outrider.copies", "pool");
        }
        if (traits.contains(Trait.BOUNCER)) {
            labels.put("traefik.http.routers." + name + ".middlewares", name + "-bouncer");
            labels.put(
                    "traefik.http.middlewares." + name + "-bouncer.forwardauth.address",
                    "http://127.0.0.1:" + Bouncer.PORT);
        }
        if (traits.contains(Trait.PASSWORD)) {
            labels.merge("traefik.http.routers." + name + ".middlewares", name, (first, next) -> first + "," + next);
            labels.put("traefik.http.middlewares." + name + ".basicauth.users", AuthServer.BASIC_USER);
        }
        Container container = new Container(
                name,
                "172.18.9." + (sites.size() + 2),
                labels,
                Map.of(Copy.PORT, 0),
                traits.contains(Trait.HEALTH_CHECK) ? "starting" : "",
                Map.of());
        sites.add(new Site(
                page.loggedIn(),
                IntStream.range(0, traits.contains(Trait.TWIN) ? 2 : 1)
                        .mapToObj(copy -> new Copy(node(sites.size() + copy), container, script, page))
                        .toList()));
        return sites.getLast();
    }

    /** Gives each node a site that stays up, or overlapping outages would add up to the failure of a host. */
    void addHealthySites() {
        fleet.nodes()
                .forEach(node -> add(ClientRequest.of(Sites.url("healthy-" + node)), Breakdown.nginx("/"), Set.of()));
    }

    /** Counts round the nodes, from 0. */
    FleetNode node(int number) {
        return fleet.nodes().get(number % fleet.nodes().size());
    }

    /** Starts everything, and visits each site at each node. Then it gives the nodes time to settle. */
    void start(long seed) {
        Time.together(sites, site -> site.copies().forEach(copy -> copy.start(0)));
        sites.forEach(site -> zone.add(site.host()));
        fleet.start();
        Time.together(fleet.nodes(), this::awaitServing);
        Time.within(
                60,
                () -> fleet.nodes().stream()
                        .allMatch(node -> Set.of("well", "unknown")
                                .contains(
                                        Reports.overview(node).path("condition").asText())));
        Random random = new Random(seed);
        sites.forEach(site ->
                monitors.put(site, new PlainMonitor(frontDoor(site, node(random.nextInt(6))), random.nextInt(60))));
        Time.pass(30);
        System.out.println(Instant.now() + ": " + Reports.headline(node(0)));
    }

    /** A client tries the name's next address if a node takes no connection. */
    private BooleanSupplier frontDoor(Site site, FleetNode entry) {
        return () -> {
            try (FleetClient monitor = client()) {
                FleetNode reached = off.contains(entry) ? node(fleet.nodes().indexOf(entry) + 1) : entry;
                return zone.has(site.host())
                        && monitor.ask(reached, site.page()).status() == 200;
            }
        };
    }

    void awaitServing(FleetNode node) {
        try (FleetClient client = client()) {
            sites.forEach(site -> Time.until(
                    () -> site.host() + " at " + node + ": " + client.ask(node, site.page()),
                    () -> client.ask(node, site.page()).status() == 200));
        }
    }

    FleetClient client() {
        return fleet.newClient(Source.STRANGER);
    }

    /** Does the work while a client repeats each of those requests at that node. */
    void visiting(FleetNode node, List<ClientRequest> visits, Runnable work) {
        AtomicBoolean done = new AtomicBoolean();
        visits.forEach(visit -> Thread.startVirtualThread(() -> {
            try (FleetClient client = client()) {
                while (!done.get()) {
                    client.ask(node, visit);
                    Time.pass(SECONDS_BETWEEN_VISITS);
                }
            }
        }));
        try {
            work.run();
        } finally {
            done.set(true);
        }
    }

    List<Copy> copiesOn(FleetNode node) {
        return sites.stream()
                .flatMap(site -> site.copies().stream())
                .filter(copy -> copy.node == node)
                .toList();
    }

    /** Stops the host's containers and programs, and then cuts its power. */
    void shutDown(FleetNode node) {
        Time.together(copiesOn(node), Copy::stop);
        Time.together(List.of(node.traefik(), node.haproxy(), node.outrider()), Daemon::stop);
        switchOff(node);
    }

    /** Cuts the host's power. */
    void switchOff(FleetNode node) {
        off.add(node);
        fleet.network().unplug(node.name());
        node.reboot();
        copiesOn(node).forEach(Copy::killProgram);
        node.docker().replaceAll(List.of());
    }

    /** Returns when the host's containers run again, and its Outrider answers. */
    void switchOn(FleetNode node) {
        fleet.network().plug(node.name());
        List.of(node.traefik(), node.haproxy(), node.outrider()).forEach(Daemon::start);
        Time.together(copiesOn(node), copy -> copy.start(0));
        Time.until(
                () -> node + " is ready",
                () -> node.outrider().get("/health/ready").status() == 200);
        off.remove(node);
    }

    @Override
    public void close() {
        monitors.values().forEach(PlainMonitor::close);
        fleet.close();
    }
}
