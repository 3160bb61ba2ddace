package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.awaitStatuses;
import static org.bolabaden.outrider.blackbox.FollowedFarm.requests;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;
import static org.bolabaden.outrider.blackbox.FollowedFarm.statuses;
import static org.bolabaden.outrider.blackbox.FollowedFarm.type;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * One {@code outrider run --haproxy SOCKET} without a file, started before its HAProxy. Each story leaves the servers
 * as it found them.
 */
@Execution(ExecutionMode.SAME_THREAD)
class FollowedHaproxyIT {

    @TempDir
    static Path directory;

    private static FollowedFarm farm;
    private static Sidecar sidecar;

    @BeforeAll
    static void outriderWaitsForHaproxy() throws Exception {
        farm = new FollowedFarm(directory, HaproxyVersion.V3_4);
        farm.haproxy.kill();
        Files.delete(Path.of(farm.haproxy.socket()));
        sidecar = farm.sidecar("outrider").start("--haproxy", farm.haproxy.socket());
        sidecar.awaitCause("socket");
        farm.haproxy.restart();
    }

    @BeforeEach
    void allIsWell() {
        awaitStatuses(sidecar, "Web_Farm", "up", "up", "up");
        awaitStatuses(sidecar, "orders", "up", "absent", "absent");
        sidecar.awaitCondition("well");
    }

    @AfterAll
    static void stop() throws Exception {
        farm.close();
    }

    private static void awaitTheFilesSpread() {
        soon(() -> assertThat(requests(farm.webPort))
                .isEqualTo(
                        Map.of(farm.web.get(0).toString(), 4L, farm.web.get(1).toString(), 2L)));
    }

    @Test
    void theCommandsFindEveryBackendWithoutAFile() {
        assertThat(type(sidecar, "status").out())
                .contains("Web_Farm", "backend_acme-http", "_acme:http", "orders", "slots", "ssh", "php/fpm");
        assertThat(type(sidecar, "probe", "orders").out()).contains("passed", "absent:standby");
    }

    @Test
    void theFilesOwnCheckTakesAServerOutOnceClientsFailAndTheBackupWaits() {
        awaitTheFilesSpread();
        farm.web.getFirst().answer(503);
        soon(() -> assertThat(requests(farm.webPort))
                .containsOnlyKeys(farm.web.get(1).toString()));
        sidecar.awaitEvent(
                "backend_down", event -> event.path("reason").asText().contains("status:503"));
        farm.web.getFirst().answer(200);
        awaitTheFilesSpread();
    }

    @Test
    void aServerIsDrainedByItsNameInHaproxy() throws Exception {
        sidecar.drain("Web_Farm/two");
        soon(() -> assertThat(requests(farm.webPort))
                .containsOnlyKeys(farm.web.getFirst().toString()));
        sidecar.undrain("Web_Farm/two");
        awaitTheFilesSpread();
    }

    @Test
    void anOperatorsMaintenanceStaysAndIsNoFault() {
        farm.haproxy.byHand("set server Web_Farm/two state maint");
        awaitStatuses(sidecar, "Web_Farm", "up", "absent", "up");
        sidecar.awaitCondition("well");
        assertThat(farm.haproxy.server("Web_Farm", "two").inMaintenance()).isTrue();
        farm.haproxy.byHand("set server Web_Farm/two state ready");
        awaitTheFilesSpread();
    }

    @Test
    void aStandbyIsAFaultOnlyIfItIsDeadOrNoServerIsThePrimary() throws Exception {
        farm.patroni.getFirst().answer(503);
        assertThat(sidecar.awaitCause("service").path("subject").asText()).isEqualTo("orders");
        farm.patroni.get(1).answer(200);
        awaitStatuses(sidecar, "orders", "absent", "up", "absent");
        sidecar.awaitCondition("well");
        for (StatusServer part : List.of(farm.patroni.getLast(), farm.databases.getLast())) {
            part.close();
            awaitStatuses(sidecar, "orders", "absent", "up", "down");
            part.start();
            awaitStatuses(sidecar, "orders", "absent", "up", "absent");
        }
        farm.patroni.get(1).answer(503);
        farm.patroni.getFirst().answer(200);
    }

    @Test
    void aStandbyIsCheckedNoMoreOftenThanThePrimary() {
        StatusServer primary = farm.patroni.getFirst();
        StatusServer standby = farm.patroni.getLast();
        soon(() -> assertThat(
                        sidecar.backend(farm.databases.getLast().toString()).toString())
                .contains("standby_in_haproxy"));
        int ofPrimary = primary.requestsOfOutrider();
        int ofStandby = standby.requestsOfOutrider();

        soon(() -> assertThat(primary.requestsOfOutrider()).isGreaterThan(ofPrimary + 7));

        assertThat(standby.requestsOfOutrider() - ofStandby).isBetween(1, primary.requestsOfOutrider() - ofPrimary + 3);
    }

    @Test
    void anUnknownTcpServerIsAskedOnlyWhenClientsFailAndAKillLeavesNoTrace() throws Exception {
        farm.ssh.getLast().close();
        soon(() -> assertThat(requests(farm.sshPort))
                .containsOnlyKeys(farm.ssh.getFirst().toString()));
        assertThat(farm.ssh.getFirst().bareConnections()).isLessThanOrEqualTo(1);
        sidecar.kill();
        farm.ssh.getLast().start();
        sidecar.start("--haproxy", farm.haproxy.socket());
        soon(() -> assertThat(requests(farm.sshPort).values()).containsExactly(3L, 3L));
    }

    @Test
    void resolversAddedServersAndReloadsAreFollowed() throws Exception {
        farm.web.add(new StatusServer("127.0.0.5", farm.web.getFirst().port(), 200));
        farm.stopAtTheEnd(farm.web.getLast());
        farm.names.add("apps.example.org A 127.0.0.5");
        awaitStatuses(sidecar, "slots", "up", "up", "up", "up");
        farm.haproxy.byHand("add server Web_Farm/more " + farm.web.getLast());
        farm.haproxy.byHand("set server Web_Farm/more state ready");
        awaitStatuses(sidecar, "Web_Farm", "up", "up", "up", "up");
        farm.haproxy.configure(farm.file()
                .replace("backend php", "backend next\n  server one " + farm.web.getLast() + "\nbackend php"));
        farm.haproxy.reload();
        awaitStatuses(sidecar, "next", "up");
        farm.haproxy.configure(farm.file());
        farm.haproxy.reload();
        awaitStatuses(sidecar, "next");
        assertThat(sidecar.get("/api/v1/overview").body()).doesNotContain("has changed");
    }

    @Test
    void anEntryLeavesABackendAloneAndAMisspeltOneIsNamed() throws Exception {
        Files.createDirectory(sidecar.directory());
        sidecar.services("http: {slots: {ignore: true}, slost: {check: {path: /}}}\n");
        soon(() -> assertThat(sidecar.get("/api/v1/overview").body()).contains("slost"));
        awaitStatuses(sidecar, "slots");
        Files.delete(sidecar.directory().resolve("services.yaml"));
        soon(() -> assertThat(statuses(sidecar, "slots")).contains("up"));
    }
}
