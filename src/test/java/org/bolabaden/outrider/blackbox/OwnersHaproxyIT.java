package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.awaitStatuses;
import static org.bolabaden.outrider.blackbox.FollowedFarm.awaitVerdict;
import static org.bolabaden.outrider.blackbox.FollowedFarm.type;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the owner of a HAProxy has designed stands, in whichever way Outrider is started beside it. */
class OwnersHaproxyIT {
    @TempDir
    Path directory;

    @Test
    void anObserverSaysWhatItWouldDoAndRunsWithoutLevelAdminOrTheFile() throws Exception {
        try (FollowedFarm farm = new FollowedFarm(directory, HaproxyVersion.V2_6)) {
            Sidecar withRights = farm.sidecar("admin").start("--haproxy", farm.haproxy.socket(), "--observe");
            Sidecar without = farm.sidecar("user")
                    .environment("OUTRIDER_HAPROXY_FOLLOW", farm.userSocket())
                    .environment(
                            "OUTRIDER_HAPROXY_CONFIG",
                            Files.createFile(directory.resolve("empty.cfg")).toString())
                    .start("--observe");
            awaitStatuses(without, "orders", "up", "absent", "absent");
            awaitVerdict(without, "All is well");

            farm.web.getFirst().close();
            withRights.awaitEvent(
                    "haproxy_change_withheld",
                    event -> event.path("service").asText().equals("Web_Farm"));
            FollowedFarm.soon(() -> assertThat(withRights
                            .get("/api/v1/observations")
                            .json()
                            .at("/unconfirmed/entries")
                            .findValuesAsText("server"))
                    .contains("Web_Farm/one"));
            // At level user, HAProxy 2.6 does not tell a backend's algorithm, so without the file Outrider would only
            // watch.
            assertThat(type(without, "observed").out())
                    .contains("Web_Farm: only watched")
                    .doesNotContain("Web_Farm/one");
            assertThat(type(withRights, "drain", "ssh/one", "--move-primary").err())
                    .contains("starts no failover");
            withRights.drain("ssh/one");
            withRights.awaitEvent(
                    "haproxy_change_withheld",
                    event -> event.path("reason").asText().contains("set server ssh/one state drain"));
            assertThat(type(without, "status").out()).contains("Observed in HAProxy", "outrider observed");
            assertNoChangeIsToldAsAFact(withRights);
            assertThat(type(withRights, "observed", "--since", "1h").out())
                    .contains("never confirmed", "would have marked Web_Farm/one down", "Gain:", "Risk:")
                    .contains("would have changed nothing")
                    .doesNotContain("ssh/one");
            FollowedFarm.soon(() -> assertThat(withRights
                            .get("/api/v1/series?service=Web_Farm")
                            .json()
                            .at("/servers/0")
                            .findValuesAsText("weight"))
                    .endsWith("0"));
            assertThat(withRights.stop()).isZero();
            assertThat(directory.resolve("admin-state/history/observing.json"))
                    .content()
                    .contains("Web_Farm/one");
            assertThat(farm.haproxy.server("Web_Farm", "one").serving()).isTrue();
            assertThat(farm.haproxy.server("ssh", "one").serving()).isTrue();
        }
    }

    private static void assertNoChangeIsToldAsAFact(Sidecar sidecar) throws Exception {
        String status = type(sidecar, "status", "--all").out();
        assertThat(status.lines().findFirst().orElseThrow()).contains("dry run");
        assertThat(status)
                .contains("server Web_Farm/one is down", "would be drained")
                .containsPattern("→ \\S+ \\(one\\) +down +ready +2 .*Outrider would mark it down")
                .containsPattern("→ \\S+ \\(one\\) +up +ready +1 .*Outrider would drain it")
                .doesNotContain("is drained", "takes no new sessions");
        assertThat(type(sidecar, "explain", "ssh").out())
                .contains("Dry run", "Outrider would drain it")
                .doesNotContain("takes no new sessions");
    }

    @Test
    void writtenServicesKeepTheirStandbysAndTheSlotsOfATemplate() throws Exception {
        try (FollowedFarm farm = new FollowedFarm(directory, HaproxyVersion.V3_2)) {
            int port = farm.web.getFirst().port();
            // HAProxy's name server and this machine give the name different addresses, as they do when a name has
            // several.
            farm.names.add("app.example.org A 127.0.0.2");
            farm.haproxy.configure(farm.file().replace("apps.example.org", "app.example.org"));
            farm.haproxy.reload();
            Sidecar sidecar = farm.sidecar("written");
            Files.createDirectory(sidecar.directory());
            sidecar.watcher("haproxy: {socket: %s}%n".formatted(farm.haproxy.socket()))
                    .services("""
        nodes: {app.example.org: {address: localhost}}
        http:
          slots: {backends: ["app.example.org:%d"]}
        tcp:
          orders: {port: 5000, check: {type: http, port: %d, path: /primary}, backends: %s}
        """.formatted(port, farm.patroni.getFirst().port(), farm.databases))
                    .start();
            awaitStatuses(sidecar, "orders", "up", "absent", "absent");
            awaitVerdict(sidecar, "All checks pass");

            farm.web.get(1).close();
            awaitVerdict(sidecar, "HAProxy itself has taken slots/app1 out");
            assertThat(farm.haproxy.server("slots", "app1").address()).contains(InetAddress.ofLiteral("127.0.0.2"));
        }
    }

    @Test
    void aNameMovesWithItsDrainToAnotherSlotWhenItsAddressLeavesDns() throws Exception {
        try (FollowedFarm farm = new FollowedFarm(directory, HaproxyVersion.V3_2)) {
            String backend = "apps.example.org:" + farm.web.getFirst().port();
            awaitThreeServingSlots(farm);
            String record = "apps.example.org A "
                    + farm.haproxy
                            .server("slots", "app1")
                            .address()
                            .orElseThrow()
                            .getHostAddress();
            Sidecar sidecar = farm.sidecar("written");
            Files.createDirectory(sidecar.directory());
            sidecar.watcher("haproxy: {socket: %s}%n".formatted(farm.haproxy.socket()))
                    .services("""
        nodes: {apps.example.org: {address: localhost}}
        http:
          slots: {backends: ["%s"]}
        """.formatted(backend))
                    .start();
            awaitStatuses(sidecar, "slots", "up");
            assertThat(type(sidecar, "drain", "slots/" + backend, "--force").exit())
                    .isZero();
            FollowedFarm.soon(() ->
                    assertThat(farm.haproxy.server("slots", "app1").draining()).isTrue());

            farm.names.delete(record);
            FollowedFarm.soon(() ->
                    assertThat(farm.haproxy.server("slots", "app2").draining()).isTrue());
            assertThat(type(sidecar, "undrain", "slots/" + backend).exit()).isZero();
            awaitVerdict(sidecar, "All checks pass");

            farm.names.add(record);
            awaitThreeServingSlots(farm);
        }
    }

    private static void awaitThreeServingSlots(FollowedFarm farm) {
        FollowedFarm.soon(() -> assertThat(farm.haproxy.read().servers().values())
                .filteredOn(server -> server.ref().backend().equals("slots") && server.serving())
                .hasSize(3));
    }

    @Test
    void theMastersSocketGetsOneLine() throws Exception {
        try (FollowedFarm farm = new FollowedFarm(directory, HaproxyVersion.V3_4)) {
            Sidecar sidecar = farm.sidecar("master").start("--haproxy", farm.haproxy.masterSocket());
            awaitVerdict(sidecar, "belongs to HAProxy's master process");
            assertThat(sidecar.events())
                    .filteredOn(event -> event.path("level").asText().equalsIgnoreCase("error"))
                    .hasSize(1);
        }
    }
}
