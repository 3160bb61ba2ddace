package org.bolabaden.outrider.oracle.exposure;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.oracle.Labels;

/** The three nodes of a round, with its sites. */
final class ExposedFleet implements AutoCloseable {
    /** Another executable than the build under test, such as that of an earlier release. */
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
            node.outrider().program(List.of(PROGRAM));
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

    /** A node without a public address keeps a route to the stranger, so that the test can ask what it would answer. */
    private void place(FleetNode node, Place place) {
        if (place != Place.PUBLIC) {
            fleet.network().ip(node.name(), "addr del " + node.publicAddress() + "/24 dev eth0");
            fleet.network().ip(node.name(), "route add " + Source.STRANGER.address() + " dev eth0");
        }
        if (place == Place.DECLARED) {
            node.outrider().set("public", "true");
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
        fleet.nodes().forEach(node -> node.outrider().start());
        if (round.wiring() == Wiring.INSTALLER || round.wiring() == Wiring.PROXY) {
            fleet.nodes().forEach(node -> node.haproxy().start());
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
