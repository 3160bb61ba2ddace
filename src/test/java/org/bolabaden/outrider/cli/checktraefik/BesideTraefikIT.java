package org.bolabaden.outrider.cli.checktraefik;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The clients of an existing Traefik are served as before when Outrider writes into its provider directory. */
class BesideTraefikIT {
    @TempDir
    static Path directory;

    private static Trial trial;

    @BeforeAll
    static void outriderComesAndGoes() throws Exception {
        String traefik = TraefikProcess.program().toString();
        Loopback network = new Loopback();
        Path here = Files.createDirectory(directory.resolve("traefik"));
        SetUpFiles files = new SetUpFiles("traefik", network, here);
        files.services(directory);
        files.apart("traefik.yaml", here.resolve("dynamic"));
        files.lay("traefik/paths/labels.json", here.resolve("labels.json"));
        try (Programs programs = new Programs(here);
                Sidecar sidecar = new Sidecar(directory).watcher(network.translate("""
                                node: node2.example.org
                                traefik: {api: "http://10.8.0.2:18090"}
                                templates: [{input: "builtin:traefik-http", output: %s/dynamic/outrider.yaml}]
                                """.formatted(here)))) {
            programs.nginx(files.together("nginx.conf"));
            Path settings = files.lay("traefik/traefik.yaml", here.resolve("traefik.yaml"));
            programs.start(traefik, "--configfile=" + settings);
            trial = Trial.of(
                    files.setUps(), network, programs, sidecar, one -> one.awaitEvent("output_written", event -> true));
        }
        Report.write("traefik", trial.requests());
    }

    static Stream<SetUp> setUps() {
        return trial.requests().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("setUps")
    void everybodyIsServedAsBefore(SetUp setUp) {
        trial.changedNothingFor(setUp);
    }
}
