package org.bolabaden.outrider.oracle.exposure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.oracle.Labels;
import org.bolabaden.outrider.released.ReleasedProgram;

/** The three nodes of a round, with its sites. */
final class ExposedFleet implements AutoCloseable {
    /** Another executable than the build under test, or {@code released} for the last release. */
    private static final String PROGRAM = System.getProperty("outrider.exposure.program", "");

    private final ExposureRound round;
    private final List<Site> sites;
    private final Fleet fleet;

    ExposedFleet(Path directory, ExposureRound round, List<Site> sites) throws IOException {
        this.round = round;
        this.sites = sites;
        fleet = new Fleet(
                Files.createTempDirectory(directory, "fleet"), round.places().size());
        try {
            fleet.certify(Stream.concat(Stream.of(Site.PUBLIC_DOMAIN), Site.PRIVATE_DOMAINS.stream())
                    .map(domain -> "*." + domain)
                    .toArray(String[]::new));
            switch (round.wiring()) {
                case INSTALLER -> fleet.install(new Installer());
                case PROXY -> fleet.withProxyHop();
                case HEADERS, LISTS, NO_API -> {}
            }
            fleet.network().ip(Fleet.CLIENTS, "addr add " + Client.BALANCED.address() + "/32 dev eth0");
            fleet.services(SiteFiles.services(sites, fleet));
            for (int number = 1; number <= fleet.nodes().size(); number++) {
                setUp(number);
            }
        } catch (RuntimeException | AssertionError failed) {
            fleet.close();
            throw failed;
        }
    }

    private void setUp(int number) {
        FleetNode node = fleet.node(number);
        place(node, round.places().get(number - 1));
        if (!node.isInstalled()) {
            wireByHand(node);
        }
        if (!PROGRAM.isEmpty()) {
            node.outrider().program(PROGRAM.equals("released") ? ReleasedProgram.command() : List.of(PROGRAM));
        }
        // No container dies here, and the checks would take most of the processors' time.
        node.outrider().set("health_checks", "{interval: 20s, timeout: 3s}");
        node.label("middlewares", SiteFiles.middlewares());
        sites.stream()
                .filter(site -> site.copyOn(number)
                        .filter(copy -> copy.is(Copy.Trait.LISTED))
                        .isPresent())
                .forEach(site -> node.serveContainers(site.publishedPort()));
    }

    /**
     * Every node has a route to the stranger and to the load balancer at its private address, which is all that it sees of
     * a router or a balancer. There the test also asks what a node that nobody reaches would answer.
     */
    private void place(FleetNode node, Place place) {
        fleet.network().ip(node.name(), "route add " + Client.BALANCED.address() + " dev eth0");
        if (place.way() == Place.Way.CLOSED) {
            String rule = "iptables -w -A INPUT -p tcp -m multiport --dports 80,443 -j DROP -d " + node.publicAddress();
            assertThat(Commands.on(fleet, node.name(), List.of(rule.split(" "))).exit())
                    .isZero();
        } else if (place.way() != Place.Way.DIRECT) {
            fleet.network().ip(node.name(), "addr del " + node.publicAddress() + "/24 dev eth0");
            fleet.network().ip(node.name(), "route add " + Source.STRANGER.address() + " dev eth0");
        }
        node.outrider().unset("public");
        place.word().ifPresent(word -> node.outrider().set("public", word.toString()));
        if (place == Place.UNTRUSTING) {
            trustNoNode(node);
        }
    }

    private static void trustNoNode(FleetNode node) {
        if (node.isInstalled()) {
            node.installed()
                    .traefikYml()
                    .change(tree -> tree.path("entryPoints")
                            .forEach(entry ->
                                    ((ObjectNode) entry).remove(List.of("proxyProtocol", "forwardedHeaders"))));
        } else {
            node.traefik().entryPoints("web: {address: ':80'}", "websecure: {address: ':443'}");
        }
    }

    private void wireByHand(FleetNode node) {
        String api = round.wiring() == Wiring.LISTS ? ", api: 'http://127.0.0.1:8080'" : "";
        node.outrider().set("traefik", "{http_entrypoint: web, https_entrypoint: websecure" + api + "}");
        if (!round.wiring().discovers()) {
            node.outrider().unset("discovery");
            node.traefik().settings(api.isEmpty() ? "" : "api: {insecure: true}");
        }
    }

    /** Gives each node those of its labelled copies, in place of all that it has. */
    void run(Predicate<Copy> wanted) {
        for (int number = 1; number <= fleet.nodes().size(); number++) {
            new Labels(containersOn(number, wanted), fleet.node(number)).deploy();
        }
    }

    private Stream<JsonNode> containersOn(int node, Predicate<Copy> wanted) {
        return sites.stream()
                .flatMap(site -> site.labelled()
                        .filter(copy -> copy.node() == node && wanted.test(copy))
                        .map(copy -> SiteFiles.container(site, copy)));
    }

    void startTraefiks() {
        fleet.nodes().forEach(node -> node.traefik().start());
    }

    void startOutriders() {
        List<FleetNode> heard = IntStream.rangeClosed(1, fleet.nodes().size())
                .filter(number -> round.places().get(number - 1) != Place.SILENT)
                .mapToObj(fleet::node)
                .toList();
        heard.forEach(node -> node.outrider().start());
        if (round.wiring().hasHaproxy()) {
            heard.forEach(node -> node.haproxy().start());
        }
    }

    /** Makes each Traefik load its routers anew, which orders those of equal priority by chance. */
    void reloadTraefiks(int count) {
        String host = "reload" + count + "." + Site.PUBLIC_DOMAIN;
        fleet.nodes().forEach(node -> node.label("reload", """
            http:
              routers: {reload: {rule: 'Host(`%s`)', entryPoints: [websecure], tls: {}, service: reload}}
              services: {reload: %s}
            """.formatted(host, node.service("reload"))));
        fleet.nodes().forEach(node -> fleet.client(Source.LAN).awaitStatus(200, node, "https://" + host));
    }

    Fleet fleet() {
        return fleet;
    }

    @Override
    public void close() {
        fleet.close();
    }
}
