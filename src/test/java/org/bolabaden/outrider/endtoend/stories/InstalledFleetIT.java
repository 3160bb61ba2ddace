package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The stories that two installed nodes can tell one after the other. Each story has sites of its own, and may leave
 * programs stopped. {@code -Dit.test='InstalledFleetIT$Copies'} runs one group alone.
 */
@GuardsOrWrites
class InstalledFleetIT {
    /** It runs on alder throughout. */
    static final String SHOP = Sites.url("shop");

    @AutoClose
    static Fleet fleet;

    static FleetNode alder;
    static FleetNode birch;
    static FleetClient stranger;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        stranger = fleet.client(Source.STRANGER);
        alder.docker().runSite("shop");
        fleet.start();
    }

    @BeforeEach
    void allProgramsRunAndBothHopsAreProven() {
        fleet.nodes().stream()
                .flatMap(node -> Stream.of(node.outrider(), node.haproxy()))
                .filter(program -> !program.isRunning())
                .forEach(Daemon::start);
        Reports.awaitHop(alder, birch, "proxy");
        Reports.awaitHop(birch, alder, "proxy");
        Reports.awaitClientsAddress(fleet, birch, SHOP);
    }

    @Test
    void noProgramHasMoreRightsThanComposeGivesIt() throws IOException {
        assertThat(about(alder.outrider(), "status"))
                .contains("Uid:\t65532\t", "Groups:\t99", "CapBnd:\t0000000000000000", "NoNewPrivs:\t1");
        assertThat(about(alder.haproxy(), "status")).contains("Uid:\t99\t");
        assertThat(about(alder.traefik(), "status")).contains("Uid:\t0\t", "CapEff:\t0000000000000400");
        assertThat(about(alder.outrider(), "mounts"))
                .containsPattern(" / tmpfs ro,")
                .containsPattern(" /usr \\S+ ro,")
                .containsPattern(" /etc/bolabaden \\S+ ro,")
                .containsPattern(" /etc/traefik/dynamic \\S+ rw,");

        assertThat(Files.readString(Path.of("/proc/self/mounts")))
                .doesNotContain(fleet.directory().toString());
    }

    private static String about(Daemon program, String file) throws IOException {
        return Files.readString(Path.of("/proc/" + program.pid(), file));
    }

    @Nested
    @Order(1)
    class Diagnoses extends DiagnosisStories {}

    @Nested
    @Order(2)
    class Hops extends HopStories {}

    @Nested
    @Order(3)
    class Copies extends CopyStories {}

    @Nested
    @Order(4)
    class Firewall extends FirewallStories {}

    @Nested
    @Order(5)
    class Outages extends OutageStories {}

    /** It changes alder's traefik.yml, so it comes last. */
    @Nested
    @Order(6)
    class EntryPoints {
        @Test
        void aLoginAtOnlyOneNodesEntryPointHoldsAtBoth() {
            alder.label(
                    "gate",
                    "http: {middlewares: {gate: {basicAuth: {users: ['%s']}}}}".formatted(AuthServer.BASIC_USER));
            alder.installed().traefikYml().add("entryPoints: {websecure: {http: {middlewares: [gate@file]}}}");
            alder.traefik().kill();
            alder.traefik().start();
            ClientRequest shop = ClientRequest.of(SHOP);

            stranger.awaitStatus(401, birch, shop);
            ClientRequest forged = shop.with("X-Outrider-Hop", "2").with("Proxy-Authenticate", "Outrider released");
            assertThat(stranger.ask(birch, forged).reachedContainer()).isFalse();
            stranger.awaitStatus(401, birch, forged);
            eventually(() -> assertThat(stranger.ask(birch, shop.loggedIn()).seen("x-forwarded-for"))
                    .isEqualTo(Source.STRANGER.address()));
            Reports.awaitCause(birch, "gate@file", "trouble guards");
        }
    }
}
