package org.bolabaden.outrider.features.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.settings.TcpBindAddresses;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Test;

/** A label asks for a port at which something listens, and then stops listening. */
class BindablePortsTest {
    private final int port = FreePorts.next();
    private final BindablePorts ports = new BindablePorts(SavedContainersFile.NONE);

    @Test
    void aProgramKeepsItsPortUntilTheOperatorReleasesIt() throws IOException {
        listenForAMoment(false);
        assertThat(free(ports, false)).isEmpty();

        ports.release();
        assertThat(free(ports, false)).containsExactly(port);
    }

    @Test
    void aProgramThatStartsAfterOutriderKeepsItsPort() {
        PublishedPortService db = new PublishedPortService(RegistrySection.TCP, "db", port, 15432, Optional.empty());
        SavedContainersFile saved = new SavedContainersFile(Map.of(TestRoutes.OTHER, List.of(db)), Set.of());

        assertThat(free(new BindablePorts(saved), false)).isEmpty();
    }

    @Test
    void aPortThatHaproxyHadForAWrittenServiceIsFreeAtOnce() throws IOException {
        listenForAMoment(true);

        assertThat(free(ports, false)).containsExactly(port);
    }

    private void listenForAMoment(boolean inOutput) throws IOException {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(free(ports, inOutput)).isEmpty();
            assertThat(free(ports, false)).isEmpty();
        }
    }

    private Set<Integer> free(BindablePorts known, boolean inOutput) {
        return known.free(Set.of(port), Set.of(), new TcpBindAddresses(List.of("127.0.0.1")), _ -> inOutput);
    }
}
