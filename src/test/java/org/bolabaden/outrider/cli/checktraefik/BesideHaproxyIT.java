package org.bolabaden.outrider.cli.checktraefik;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The clients of an existing HAProxy are served as before when Outrider drives its runtime socket. */
class BesideHaproxyIT {
    @TempDir
    static Path directory;

    private static Trial trial;
    private static List<JsonNode> events;

    @BeforeAll
    static void outriderComesAndGoes() throws Exception {
        Loopback network = new Loopback();
        Path here = Files.createDirectory(directory.resolve("haproxy"));
        SetUpFiles files = new SetUpFiles("haproxy", network, here);
        files.services(directory);
        try (Programs programs = new Programs(here);
                Databases _ = new Databases(network, programs);
                Sidecar sidecar = new Sidecar(directory)
                        .watcher("node: node2.example.org%nhaproxy: {socket: %s/admin.sock}%n".formatted(here))) {
            programs.nginx(files.together("nginx.conf"));
            files.lay("haproxy/maps/sites.map", here.resolve("sites.map"));
            programs.start(
                    HaproxyVersion.V2_6.program().toString(),
                    "-W",
                    "-db",
                    "-f",
                    files.together("haproxy.cfg").toString());
            trial = Trial.of(
                    files.setUps(), network, programs, sidecar, one -> one.awaitEvent("haproxy_up", event -> true));
            events = List.copyOf(sidecar.events());
        }
        Report.write("haproxy", trial.requests());
    }

    static Stream<SetUp> setUps() {
        return trial.requests().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("setUps")
    void everybodyIsServedAsBefore(SetUp setUp) {
        trial.changedNothingFor(setUp);
    }

    @Test
    void everyServiceHasItsBackend() {
        assertThat(events)
                .filteredOn(event -> event.path("event").asText().equals("haproxy_backend_missing"))
                .isEmpty();
    }
}
