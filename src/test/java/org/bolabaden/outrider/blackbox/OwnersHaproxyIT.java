package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.blackbox.FollowedFarm.awaitStatuses;
import static org.bolabaden.outrider.blackbox.FollowedFarm.type;

import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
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
            without.awaitCondition("well");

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
            assertThat(type(without, "observed").out()).contains("Web_Farm").doesNotContain("Web_Farm/one");
            assertThat(type(withRights, "drain", "ssh/one", "--move-primary").exit())
                    .isEqualTo(2);
            withRights.drain("ssh/one");
            withRights.awaitEvent(
                    "haproxy_change_withheld",
                    event -> event.path("reason").asText().contains("set server ssh/one state drain"));

            assertNoChangeIsToldAsAFact(withRights);
            assertThat(type(withRights, "observed", "--since", "1h").out())
                    .contains("Web_Farm/one")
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

    private static void assertNoChangeIsToldAsAFact(Sidecar sidecar) {
        assertThat(type(sidecar, "status", "--all").out())
                .containsPattern("down +ready +2 .*would")
                .containsPattern("up +ready +1 .*would")
                .doesNotContain("is drained");
    }

    @Test
    void theMastersSocketGetsOneLine() throws Exception {
        try (FollowedFarm farm = new FollowedFarm(directory, HaproxyVersion.V3_4)) {
            Sidecar sidecar = farm.sidecar("master").start("--haproxy", farm.haproxy.masterSocket());
            assertThat(sidecar.awaitCause("socket").toString()).contains("master");
            assertThat(sidecar.events())
                    .filteredOn(event -> event.path("level").asText().equalsIgnoreCase("error"))
                    .hasSize(1);
        }
    }
}
