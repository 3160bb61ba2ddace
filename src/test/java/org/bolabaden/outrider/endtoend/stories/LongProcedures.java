package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Operator;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.bolabaden.outrider.endtoend.rig.UserErrorTrial;
import org.bolabaden.outrider.endtoend.rig.YamlFile;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each procedure of the guide is done, meets a restart, and is undone or repeated. Both nodes have a further site, and
 * the recipe's error page.
 */
@GuardsOrWrites
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LongProcedures {
    private static final int PUBLISHED = 9301;
    private static final String SINGLE = "single";

    @AutoClose
    private static Fleet fleet;

    private static FleetNode alder;
    private static FleetNode birch;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        for (FleetNode node : fleet.nodes()) {
            run(node, "blog");
            node.serveContainers(PUBLISHED);
            addErrorPage(node);
            node.installed().traefikYml().add("entryPoints: {office: {address: ':8081'}}");
        }
        fleet.start();
        awaitCopies("blog", alder, birch);
    }

    private static void addErrorPage(FleetNode node) {
        ManualSection recipe = ManualSection.ERROR_PAGES;
        node.label("errors", recipe.blocks("yaml traefik").getFirst());
        node.installed().traefikYml().add(recipe.blocks("yaml traefik").getLast());
        Path page = node.write("index.html", "Our page" + recipe.blocks("text").getFirst());
        Path settings = node.write(
                "nginx.conf",
                "daemon off; master_process off; pid %1$s/nginx.pid; events {} http { access_log off; %2$s server { listen 127.0.0.1:8099; root %1$s; } }"
                        .formatted(
                                page.getParent(),
                                YamlFile.parse(recipe.file())
                                        .at("/configs/message/content")
                                        .asText()));
        node.application("nginx", "nginx", "-e", "stderr", "-c", settings.toString())
                .start();
    }

    @Test
    @Order(1)
    void aCrashingUpdateIsReportedAndUndoneByEachPrintedWay() {
        fleet.nodes().forEach(node -> run(node, "shop"));
        awaitCopies("shop", alder, birch);
        awaitWell();
        crash("shop");
        eventually(() -> assertThat(fleet.nodes())
                .map(Reports::headline)
                .allMatch(line -> line.contains("shop") && !line.contains("All is well")));
        run(alder, "shop");
        awaitCopies("shop", alder, birch);
        awaitWell();

        try (SteadyClients clients =
                new SteadyClients(fleet).at(alder, Sites.url("shop")).at(birch, Sites.url("shop"))) {
            assertThat(on(alder)
                            .redeploys(() -> crash("shop"), "--timeout=8s", "shop@docker")
                            .text())
                    .contains("repeat this command");
            alder.outrider().restart();
            on(alder).reads("repeat the redeploy");
            assertThat(on(alder)
                            .redeploys(() -> run(alder, "shop"), "shop@docker")
                            .text())
                    .contains("is back");
            awaitCopies("shop", alder, birch);

            String said = on(alder)
                    .redeploys(() -> crash("shop"), "--timeout=8s", "shop")
                    .text();
            on(alder).types("undrain", Operator.printed(said, "outrider undrain (\\S+)"));
            run(alder, "shop");
            awaitCopies("shop", alder, birch);
            assertThat(clients.failures()).isEmpty();
        }
        awaitWell();
    }

    @Test
    @Order(2)
    void aCrashingUpdateOfTheOnlyCopyIsUndone() {
        run(alder, "wiki");
        awaitCopies("wiki", alder, alder);
        assertThat(on(alder)
                        .redeploys(() -> crash("wiki"), "--timeout=8s", "wiki")
                        .exit())
                .isOne();
        assertThat(on(alder).redeploys(() -> run(alder, "wiki"), "wiki").text()).contains("wiki.example.org answers");
        awaitCopies("wiki", alder, alder);
    }

    @Test
    @Order(3)
    void aMaintenanceClosesEveryWayInAndIsRepeatedWithAnotherMessage() {
        String rule = "Host(`desk.example.org`)";
        run(
                alder,
                "desk",
                "traefik.http.routers.office.rule=" + rule,
                "traefik.http.routers.office.entrypoints=office");
        String office = "http://desk.example.org:8081/";
        for (String message : List.of("Back at two", "Back at three")) {
            awaitCopies("desk", alder, alder);
            fleet.client(Source.LAN).awaitStatus(200, alder, office);
            on(birch).types("drain", "desk.example.org", "--message", message, "--wait");
            assertThat(ask(alder, office).status()).isEqualTo(503);

            birch.docker().run("api", "traefik.http.routers.api.rule=" + rule + " && PathPrefix(`/api`)");
            reboot(birch);
            for (FleetNode node : fleet.nodes()) {
                eventually(() -> assertThat(ask(node, Sites.url("desk") + "api").toString())
                        .contains("503", "Our page", message));
            }
            on(alder).followsStatus("undrain desk");
            fleet.nodes()
                    .forEach(node -> eventually(() -> assertThat(
                                    ask(node, Sites.url("desk") + "api").container())
                            .isEqualTo("api")));
        }
    }

    @Test
    @Order(4)
    void aMaintenanceIsNotDoneWhileASilentNodeServesItsOwnCopy() {
        awaitWell();
        birch.outrider().stop();
        eventually(() -> assertThat(alder.outrider().run("peers").exit()).isOne());
        Pki.Programs.Ended waited =
                alder.outrider().run("drain", "blog.example.org", "--force", "--wait", "--timeout=10s");
        assertThat(ask(birch, Sites.url("blog")).status()).isEqualTo(200);
        birch.outrider().start();
        assertThat(waited.text()).contains("may still serve visitors on birch");
        assertThat(waited.exit()).isOne();
        on(alder).followsStatus("undrain blog");
        awaitCopies("blog", alder, birch);
    }

    @Test
    @Order(5)
    void eachHostIsRebootedInTurnByTheOptionThatTheRefusalNames() {
        for (FleetNode node : fleet.nodes()) {
            FleetNode other = node.equals(alder) ? birch : alder;
            run(node, "only" + fleet.nodes().indexOf(node));
            awaitCopies("only" + fleet.nodes().indexOf(node), node, node);
            awaitWell();
            try (SteadyClients clients = new SteadyClients(fleet).at(other, Sites.url("blog"))) {
                String force = Operator.printed(
                        node.outrider().run("drain", node.name()).text(), "(--force)");
                Pki.Programs.Ended waited =
                        node.outrider().run("drain", node.name(), "--for=30m", "--wait", "--timeout=15s", force);
                assertThat(waited.text().lines().toList().getLast())
                        .contains("still gets new sessions", "only", "the drain stays in force")
                        .doesNotContain("blog");
                assertThat(waited.exit()).isOne();
                reboot(node);
                awaitCopies("blog", other, other);
                on(other).followsStatus("undrain");
                awaitCopies("blog", alder, birch);
                assertThat(clients.failures()).isEmpty();
            }
        }
    }

    @Test
    @Order(6)
    void aSiteAndItsPortGoToTheLabelledCopyAndMoveThereAndBack() {
        runNotes(alder, "pool");
        awaitNotes(alder);
        runNotes(birch, SINGLE);
        awaitNotes(birch);

        on(alder).reads("docker compose down");
        birch.docker().remove("notes");
        runNotes(alder, SINGLE);
        on(alder).reads("the copy of notes.example.org on alder is denied traffic");
        on(alder).followsStatus("forget");
        awaitNotes(alder);

        moveNotes(alder, birch);
        reboot(birch);
        awaitNotes(birch);
        moveNotes(birch, alder);
    }

    @Test
    @Order(7)
    void aDeadHostsDataIsHandedOverAndMovedBackAfterItsReturn() {
        runNotes(alder, SINGLE);
        awaitNotes(alder);
        alder.reboot();
        runNotes(birch, SINGLE);
        eventually(() -> assertThat(Reports.overview(birch).toString()).contains("also while it is down"));
        on(birch).followsStatus("forget notes");
        eventually(() -> assertThat(notesAt(birch)).containsOnly("birch"));

        reboot(alder);
        on(alder).reads("on alder is denied traffic", "docker compose down");
        awaitNotes(birch);
        alder.docker().remove("notes");
        awaitWell();

        birch.docker().remove("notes");
        runNotes(alder, SINGLE);
        on(birch).reads("the copy of notes.example.org on alder is denied traffic");
        on(birch).followsStatus("forget notes");
        awaitNotes(alder);
    }

    @Test
    @Order(8)
    void aCopyWithoutItsLoginIsClosedByThePrintedFix() {
        String[] login = {
            "traefik.http.routers.diary.middlewares=family",
            "traefik.http.middlewares.family.basicauth.users=" + AuthServer.BASIC_USER
        };
        run(alder, "diary", login);
        fleet.client(Source.LAN).awaitStatus(401, birch, Sites.url("diary"));
        run(birch, "diary");
        eventually(() -> assertThat(Reports.overview(birch).toString())
                .contains("copy the middleware labels from alder to birch"));
        run(birch, "diary", login);
        fleet.client(Source.LAN).awaitStatus(401, birch, Sites.url("diary"));
        awaitWell();
    }

    private static Operator on(FleetNode node) {
        return new Operator(fleet, node);
    }

    private static void run(FleetNode node, String site, String... labels) {
        node.docker()
                .run(
                        site,
                        Stream.concat(Stream.of(Sites.rule(site), "outrider.copies=pool"), Stream.of(labels))
                                .toArray(String[]::new));
    }

    /** Compose replaces alder's container by one that exits at its start. */
    private static void crash(String site) {
        alder.docker().signal(site);
        alder.docker().remove(site);
        run(alder, site);
        alder.docker().exit(site, 1);
    }

    private static void reboot(FleetNode node) {
        node.reboot();
        Stream.of(node.traefik(), node.haproxy(), node.outrider()).forEach(Daemon::start);
        eventually(() -> assertThat(Reports.headline(node)).isNotEmpty());
    }

    private static void runNotes(FleetNode node, String copies) {
        Map<String, String> labels = Map.of(
                "traefik.enable",
                "true",
                "traefik.http.routers.notes.rule",
                "Host(`notes.example.org`)",
                "outrider.tcp",
                "7000:" + EchoApplication.PORT,
                "outrider.copies",
                copies);
        node.docker()
                .run(new Container("notes", URI.create(node.container("notes")).getHost(), labels)
                        .publishedAt(PUBLISHED));
    }

    private static void moveNotes(FleetNode from, FleetNode to) {
        from.docker().remove("notes");
        eventually(() -> assertThat(notesAt(to)).doesNotContain(from.name()));
        runNotes(to, SINGLE);
        // A copy that was forgotten stays refused for ten minutes.
        on(to).reads("the copy of notes.example.org on " + to.name() + " is denied traffic");
        on(to).followsStatus("forget notes");
        awaitNotes(to);
    }

    private static ClientResponse ask(FleetNode node, String url) {
        return PassthroughSites.ask(fleet, Source.LAN, node, ClientRequest.of(url));
    }

    private static Stream<String> notesAt(FleetNode node) {
        return Stream.of(Sites.url("notes"), "http://example.org:7000/")
                .map(url -> ask(node, url).seen("node"));
    }

    private static void awaitNotes(FleetNode holder) {
        eventually(() -> assertThat(fleet.nodes().stream().flatMap(LongProcedures::notesAt))
                .as(() -> Reports.overview(holder).path("causes").toString())
                .containsOnly(holder.name()));
    }

    private static void awaitCopies(String site, FleetNode atAlder, FleetNode atBirch) {
        eventually(() -> assertThat(fleet.nodes())
                .map(node -> ask(node, Sites.url(site)).seen("node"))
                .containsExactly(atAlder.name(), atBirch.name()));
    }

    private static void awaitWell() {
        new UserErrorTrial(fleet, fleet.trust(), Daemon.TIMEOUT).awaitWell();
    }
}
