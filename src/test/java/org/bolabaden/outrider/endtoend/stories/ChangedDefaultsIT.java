package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.Mount;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Volume;
import org.bolabaden.outrider.endtoend.rig.YamlFile;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Before an upgrade, this build lists the services of a running release that its defaults would change. */
class ChangedDefaultsIT {
    private static final String POOL = "outrider.copies=pool";

    private static Fleet fleet;
    private static FleetNode alder;
    private static FleetNode birch;
    private static String listed;

    @BeforeAll
    static void aFleetOfTheRelease(@TempDir Path directory) throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        for (FleetNode node : fleet.nodes()) {
            node.outrider().program(ReleasedProgram.command());
            node.installed().registry().change(registry -> registry.setAll(YamlFile.parse("""
                    http:
                      viewer.example.org: {backends: ['alder:9000']}
                      gallery.example.org: {middlewares: [], backends: ['alder:9000']}
                      news.example.org: {backends: ['alder:9000']}
                    tcp:
                      mail: {port: 2525, backends: ['alder:9000', 'birch:9000']}
                      relay: {port: 2526, balance: roundrobin, backends: ['alder:9000', 'birch:9000']}
                      ledger: {port: 2527, primary: birch, backends: ['alder:9000', 'birch:9000']}
                    """)));
            runCopies(node);
        }
        runOthers();
        fleet.start();
        Reports.eventually(() -> assertThat(Reports.discovered(alder).path("routes"))
                .anyMatch(route -> route.path("nodes").size() == 2));
        birch.docker().stop("moved");
        Reports.eventually(() -> assertThat(saved("gone.json")).contains("moved.example.org"));
        listed = affected("");
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static void runCopies(FleetNode node) {
        node.docker().volumes().create(Volume.nfs("photos_data"));
        Stream.of("notes", "photos", "moved").forEach(name -> run(node, name, site(name)));
        run(node, "blog", site("blog"), POOL);
        run(node, "diary", site("diary"), "outrider.copies=single");
        run(node, "logs", site("logs").replace("logs.", "logs." + node + "."));
        run(
                node,
                "forum",
                site("forum"),
                "traefik.http.routers.forum.middlewares=copies",
                "traefik.http.middlewares.copies.headers.customrequestheaders.X-Outrider-Copies=pool");
        run(
                node,
                "vault",
                "traefik.tcp.routers.vault.rule=HostSNI(`vault.example.org`)",
                "traefik.tcp.routers.vault.entrypoints=websecure",
                "traefik.tcp.routers.vault.tls=true");
        run(node, "tracker", "traefik.http.services.tracker.loadbalancer.server.port=9000");
        node.label(
                "tracker", "http: {routers: {issues: {rule: 'Host(`issues.example.org`)', service: tracker@docker}}}");
        node.docker().run("wiki", site("wiki"));
        node.docker()
                .run(withVolume(node, "db", "db_data", "traefik.enable=false", "outrider.tcp=5432:9000")
                        .publishedAt(9301));
    }

    private static void runOthers() {
        run(alder, "lone", site("lone"));
        run(alder, "half", site("half"));
        run(birch, "half", site("half"), POOL);
        run(alder, "settled", site("settled"));
        run(birch, "settled", site("settled"), "outrider.copies=single");
        run(alder, "rival", site("rival"));
        alder.docker().run("board", site("board"));
        birch.docker()
                .run(
                        "board",
                        site("board"),
                        "traefik.http.routers.board.middlewares=staff",
                        "traefik.http.middlewares.staff.basicauth.users=ann:x");
        for (String name : List.of("viewer", "gallery")) {
            alder.docker()
                    .run(
                            name,
                            site(name),
                            "traefik.http.routers.%1$s.middlewares=%1$s".formatted(name),
                            "traefik.http.middlewares." + name + ".basicauth.users=ann:x");
        }
        run(birch, "other", site("rival").replace("routers.rival", "routers.other"));
        for (String number : List.of("1", "2")) {
            alder.docker().run(withVolume(alder, "shop" + number, "shop" + number + "_data", replica("shop")));
            alder.docker().run(withVolume(alder, "scaled" + number, "scaled_data", replica("scaled")));
        }
    }

    private static String site(String name) {
        return "traefik.http.routers.%1$s.rule=Host(`%1$s.example.org`)".formatted(name);
    }

    private static String[] replica(String name) {
        return new String[] {site(name), "traefik.http.services." + name + ".loadbalancer.server.port=9000"};
    }

    private static void run(FleetNode node, String name, String... labels) {
        node.docker().run(withVolume(node, name, name + "_data", labels));
    }

    private static Container withVolume(FleetNode node, String name, String volume, String... labels) {
        return node.docker().container(name, labels).mounting(Mount.volume(volume, "/data"));
    }

    private static String saved(String file) throws IOException {
        Path path = alder.installed().path(InstalledNode.STATE + "/outrider/" + file);
        return Files.exists(path) ? Files.readString(path) : "";
    }

    private static String typed(String... arguments) {
        var ended = alder.outrider().program(Artefact.command()).run(arguments);
        alder.outrider().program(ReleasedProgram.command());
        assertThat(ended.exit()).as(ended.text()).isZero();
        return ended.text().replaceAll("(?m)^WARNING: .*(Unsafe|netty).*\n", "");
    }

    private static String affected(String present) {
        return typed("node", "affected", "--present=" + present, "--docker", "/run/docker-filter/docker.sock");
    }

    @Test
    void itListsEachPoolWithDataAndEachListedServiceWithoutALineAndNothingElse() {
        assertThat(listed.lines().filter(line -> !line.matches("(Add|Label|To serve|Take) .*")))
                .map(line -> line.split(" ", 2)[0])
                .containsExactlyInAnyOrder(
                        "notes.example.org",
                        "vault.example.org",
                        "issues.example.org",
                        "half.example.org",
                        "board.example.org",
                        "shop.example.org",
                        "shop.example.org",
                        "viewer.example.org",
                        "db",
                        "mail");
    }

    @Test
    void eachEntryNamesTheDataTheOtherCopyAndBothRemedies() {
        assertThat(listed)
                .containsPattern("notes on alder.*notes_data.*the copy on birch.*\n.*copies: pool.*merge their data")
                .containsPattern("board.example.org would get no client on alder.*staff.*\n.*nodes: \\[alder]")
                .containsPattern("viewer.example.org would be served only by alder.*\n.*'middlewares: \\[]'")
                .containsPattern("shop1 on alder.*shop1_data.*shop2 on the same node")
                .containsPattern("mail in services.yaml.*\n.*'balance: roundrobin'.*'primary: alder'");
    }

    @Test
    void aNodeWithoutAPublicAddressIsStoppedForTheSitesThatItsPublicPeerServes() {
        fleet.network().ip("alder", "addr del " + alder.publicAddress() + "/24 dev eth0");
        try {
            assertThat(affected(""))
                    .containsPattern("lone.example.org.* on alder only to private clients.*\n.*'--public alder'");
            assertThat(typed("lint")).containsPattern("note: .*lone.example.org.* on alder .*'public: true'");
        } finally {
            fleet.network().ip("alder", "addr add " + alder.publicAddress() + "/24 dev eth0");
        }
    }

    @Test
    void aNodeThatHasTheseDefaultsIsNotStoppedByItsNextUpgrade() {
        assertThat(affected(typed("node", "defaults").strip())).isEmpty();
    }
}
