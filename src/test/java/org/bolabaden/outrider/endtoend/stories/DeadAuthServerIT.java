package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two sites have a copy behind an auth server on both nodes, and alder's auth server dies. */
@GuardsOrWrites
@Tag("long")
class DeadAuthServerIT {
    private static final int LOGIN_PORT = 9092;

    @AutoClose
    private Fleet fleet;

    @Test
    void aCopyBehindADeadAuthServerGivesWayOnlyToTheSameAccessRulesAndComesBack(@TempDir Path directory)
            throws IOException {
        fleet = Fleet.installed(directory, 2);
        FleetNode alder = fleet.node(1);
        FleetNode birch = fleet.node(2);
        FleetClient stranger = fleet.client(Source.STRANGER);
        WebServer aldersLogin = alder.serve(LOGIN_PORT, new AuthServer());
        birch.serve(LOGIN_PORT, new AuthServer());
        fleet.nodes().forEach(node -> runBehind(node, "photos", "login"));
        runBehind(alder, "payroll", "clerks");
        runBehind(birch, "payroll", "bans");
        fleet.start();
        Reports.awaitHop(alder, birch, "proxy");
        assertThat(stranger.awaitStatus(200, alder, member("photos")).seen("node"))
                .isEqualTo("alder");

        aldersLogin.close();
        eventually(() -> {
            assertThat(stranger.ask(alder, member("payroll")).status()).isEqualTo(500);
            assertThat(stranger.ask(alder, member("photos")).seen("node")).isEqualTo("birch");
        });
        assertThat(stranger.ask(alder, Sites.url("photos")).status()).isEqualTo(401);

        alder.serve(LOGIN_PORT, new AuthServer());
        eventually(() ->
                assertThat(stranger.ask(alder, member("photos")).seen("node")).isEqualTo("alder"));
        assertThat(alder.outrider().log()).doesNotContainPattern("backend_ejected.*payroll");
    }

    private static void runBehind(FleetNode node, String site, String login) {
        node.docker()
                .runSite(
                        site,
                        "outrider.copies=pool",
                        "traefik.http.routers.%s.middlewares=%s".formatted(site, login),
                        "traefik.http.middlewares.%s.forwardauth.address=http://127.0.0.1:%d/strict"
                                .formatted(login, LOGIN_PORT));
    }

    private static ClientRequest member(String site) {
        return ClientRequest.of(Sites.url(site)).loggedIn();
    }
}
