package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.alder;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.birch;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.fleet;
import static org.bolabaden.outrider.endtoend.stories.InstalledFleetIT.stranger;

import java.io.IOException;
import java.util.Map;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.WrongResponses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An error on one node shows as a cause on all nodes, until it is fixed. */
abstract class DiagnosisStories {
    @Test
    void anotherNodeTellsTheErrorsInLabelsAndTheLabelsThatFixThem() {
        String entryPoint = "traefik.http.routers.typo.entrypoints=";
        String port = "traefik.http.services.closed.loadbalancer.server.port=";
        alder.docker().runSite("typo", entryPoint + "https");
        alder.docker().runSite("closed", port + 1);
        Map<String, String> fixes = Map.of("typo", entryPoint + "websecure", "closed", port + EchoApplication.PORT);

        Reports.awaitCause(birch, "typo.example.org", "down name");
        Reports.awaitCause(birch, "closed.example.org", "down service");
        fixes.forEach((site, label) -> eventually(() -> {
            Pki.Programs.Ended explained = birch.outrider().run("explain", site + ".example.org");
            assertThat(explained.text()).contains(label);
            assertThat(explained.exit()).isOne();
        }));

        fixes.forEach(alder.docker()::runSite);
        for (String site : fixes.keySet()) {
            stranger.awaitStatus(200, birch, Sites.url(site));
            eventually(() -> assertThat(birch.outrider()
                            .run("explain", site + ".example.org")
                            .exit())
                    .isZero());
        }
    }

    @Test
    @Tag("long")
    void anOpenPortWithoutAnApplicationIsNotWell() {
        new WrongResponses(fleet, alder, birch).assertNoneIsWell();
    }

    /** The test starts the filter that has ended, as {@code restart: always} does. */
    @Test
    void dockersRestartIsACauseUntilItsFilterIsBackAndNewContainersAreSeen() throws IOException {
        Daemon filter = alder.installed().program("docker-filter");

        alder.docker().restart();
        alder.docker().runSite("later");
        await("the end of the filter").atMost(Daemon.TIMEOUT).until(() -> !filter.isRunning());
        Reports.awaitCause(alder, "Docker", "trouble part");

        filter.start();
        stranger.awaitStatus(200, birch, Sites.url("later"));
    }
}
