package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ContainerErrors;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.ErringOwner;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.LabelUserErrors;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.UserError;
import org.bolabaden.outrider.endtoend.rig.UserErrorTrial;
import org.bolabaden.outrider.endtoend.rig.WrongResponses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that the installer has made serve each other's containers, with no more rights than compose.yaml gives. */
class InstalledFleetIT {
    private static final String SHOP = "https://shop.example.org/";

    @Test
    void theOtherNodeServesAContainerByItsLabels(@TempDir Path directory) throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            FleetNode owner = fleet.node(1);
            FleetNode other = fleet.node(2);
            owner.docker().run("shop", "traefik.http.routers.shop.rule=Host(`shop.example.org`)");
            fleet.start();

            FleetClient stranger = fleet.client(Source.STRANGER);
            assertThat(stranger.awaitStatus(200, other, SHOP).seen("node")).isEqualTo(owner.name());
            await().atMost(Daemon.TIMEOUT)
                    .pollInSameThread()
                    .untilAsserted(() -> assertThat(stranger.ask(other, SHOP).seen("x-forwarded-for"))
                            .isEqualTo(Source.STRANGER.address()));
            assertThat(other.outrider().run("discovered").text()).contains("shop.example.org");
            assertConfined(owner);
            assertThat(Files.readString(Path.of("/proc/self/mounts"))).doesNotContain(directory.toString());

            assertErrorsAreNamedAndFixed(fleet);
            new WrongResponses(fleet, owner, other).assertNoneIsWell();
            assertANewContainerIsSeenAfterALiveRestore(fleet);
            assertALoginAtOnlyOneEntryPointHoldsAtBoth(fleet, other, owner);

            owner.docker().stop("shop");
            await().atMost(Daemon.TIMEOUT)
                    .pollInSameThread()
                    .until(() -> stranger.ask(owner, ClientRequest.of(SHOP).loggedIn())
                                    .status()
                            != 200);

            owner.installed().program("docker-filter").kill();
            Reports.eventually(
                    () -> assertThat(Reports.overview(owner).path("causes").toString())
                            .contains("Docker does not answer"));
        }
    }

    private static void assertALoginAtOnlyOneEntryPointHoldsAtBoth(
            Fleet fleet, FleetNode protectedNode, FleetNode open) {
        protectedNode.label(
                "gate", "http: {middlewares: {gate: {basicAuth: {users: ['%s']}}}}".formatted(AuthServer.BASIC_USER));
        protectedNode.installed().traefikYml().add("entryPoints: {websecure: {http: {middlewares: [gate@file]}}}");
        protectedNode.traefik().kill();
        protectedNode.traefik().start();

        FleetClient stranger = fleet.client(Source.STRANGER);
        ClientRequest shop = ClientRequest.of(SHOP);
        stranger.awaitStatus(401, open, SHOP);
        assertThat(stranger.ask(open, shop.with("X-Outrider-Hop", "2").with("Proxy-Authenticate", "Outrider released"))
                        .status())
                .isEqualTo(401);
        Reports.eventually(() -> assertThat(stranger.ask(open, shop.loggedIn()).seen("x-forwarded-for"))
                .isEqualTo(Source.STRANGER.address()));
        Reports.eventually(
                () -> assertThat(Reports.overview(open).path("causes").toString())
                        .contains("gate@file (access control: basicauth)", "has no middleware", "sudo outrider apply"));
        assertThat(open.outrider().run("lint").text()).contains("must enter at " + protectedNode.name(), "gate@file");
    }

    /** Three of the errors of {@link LongMistakes}, without its limit of time. */
    private static void assertErrorsAreNamedAndFixed(Fleet fleet) {
        UserErrorTrial trial = new UserErrorTrial(fleet, fleet.trust(), Daemon.TIMEOUT);
        for (UserError error :
                List.of(LabelUserErrors.ENTRY_POINT, LabelUserErrors.MISSING_KEY, ContainerErrors.PUBLISHED_PORT)) {
            try (ErringOwner owner = new ErringOwner(fleet, Optional.empty(), error.name())) {
                UserErrorTrial.Outcome outcome = trial.run(error, owner);
                assertThat(outcome.mended())
                        .as("%s: %s", error.name(), outcome.told())
                        .isPresent();
            }
        }
    }

    /** The test starts the filter that has ended, as {@code restart: always} does. */
    private static void assertANewContainerIsSeenAfterALiveRestore(Fleet fleet) throws IOException {
        FleetNode node = fleet.node(1);
        Daemon filter = node.installed().program("docker-filter");
        assertThat(filter.isRunning()).isTrue();

        node.docker().restart();
        node.docker().run("blog", "traefik.http.routers.blog.rule=Host(`blog.example.org`)");
        await("the end of the filter").atMost(Daemon.TIMEOUT).until(() -> !filter.isRunning());
        filter.start();

        fleet.client(Source.STRANGER).awaitStatus(200, fleet.node(2), "https://blog.example.org/");
    }

    private static void assertConfined(FleetNode node) throws IOException {
        assertThat(about(node.outrider(), "status"))
                .contains("Uid:\t65532\t", "Groups:\t99", "CapBnd:\t0000000000000000", "NoNewPrivs:\t1");
        assertThat(about(node.haproxy(), "status")).contains("Uid:\t99\t");
        assertThat(about(node.traefik(), "status")).contains("Uid:\t0\t", "CapEff:\t0000000000000400");
        assertThat(about(node.outrider(), "mounts"))
                .containsPattern(" / tmpfs ro,")
                .containsPattern(" /usr \\S+ ro,")
                .containsPattern(" /etc/bolabaden \\S+ ro,")
                .containsPattern(" /etc/traefik/dynamic \\S+ rw,");
    }

    private static String about(Daemon program, String file) throws IOException {
        return Files.readString(Path.of("/proc/" + program.pid(), file));
    }
}
