package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What ran well is kept on disk: broken files, shrunk files, and the way back. */
@Execution(ExecutionMode.CONCURRENT)
class LastGoodIT {
    @TempDir
    Path directory;

    private Path output;
    private Sidecar sidecar;

    @BeforeEach
    void configure() {
        output = directory.resolve("out.txt");
        sidecar = new Sidecar(directory)
                .write("t.tmpl", "{#for s in tcp}{s.name} {/for}")
                .watcher("node: n1\ntemplates: [{input: t.tmpl, output: " + output + "}]\n");
    }

    @AfterEach
    void stopAll() {
        sidecar.close();
    }

    private static String services(int from, int to) {
        return "version: 1\ntcp:\n"
                + IntStream.rangeClosed(from, to)
                        .mapToObj(i -> "  s%d: {port: %d, backends: [{host: 127.0.0.1, port: %d}]}%n"
                                .formatted(i, 7100 + i, 7200 + i))
                        .collect(Collectors.joining());
    }

    private static String names(int from, int to) {
        return IntStream.rangeClosed(from, to).mapToObj(i -> "s" + i + " ").collect(Collectors.joining());
    }

    private void awaitServed(String names) {
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> Files.exists(output) && Files.readString(output).equals(names));
    }

    private JsonNode registry() {
        return sidecar.get("/api/v1/status").json().path("registry");
    }

    private Artefact.Ended outrider(String... arguments) {
        return Artefact.runIn(directory, arguments);
    }

    @Test
    void aStartWithABrokenRegistryServesTheLastGoodOneAndSaysSo() {
        sidecar.services(services(1, 4)).start();
        awaitServed(names(1, 4));
        sidecar.stop();
        sidecar.services("version: 1\ntcp: {s1: {prot: 1}}\n");
        assertAnswersBesideTheError("explain", "s2");
        assertAnswersBesideTheError("probe", "s2");
        sidecar.start();

        sidecar.awaitEvent("registry_last_good", event -> true);
        assertThat(sidecar.get("/api/v1/backends").json()).hasSize(4);
        assertThat(registry().path("last_good").asBoolean()).isTrue();
        assertThat(registry().path("error").asText()).contains("services.yaml:2:");
        assertThat(sidecar.get("/health/ready").body()).contains("last_good").contains("services.yaml:2:");
        assertThat(sidecar.get("/metrics", "text/plain").body()).contains("outrider_registry_serving_last_good 1");
        assertAnswersBesideTheError("explain", "s2");

        sidecar.services(services(1, 5));
        awaitServed(names(1, 5));
        assertThat(registry().path("last_good").asBoolean()).isFalse();
    }

    private void assertAnswersBesideTheError(String... command) {
        Artefact.Ended ended = outrider(command);
        assertThat(ended.out()).contains("127.0.0.1:7202");
        assertThat(ended.err()).contains("services.yaml:2:");
    }

    @Test
    void oneWordTakesBackEditedFilesOrAcceptsAShrunkenRegistryAndNeverBoth() throws IOException {
        sidecar.services(services(1, 6)).start();
        awaitServed(names(1, 6));
        Files.writeString(output, "by hand");
        sidecar.services(services(1, 2));
        sidecar.awaitEvent("registry_held", event -> true);
        assertThat(outrider("lint").err()).contains("--allow-shrink");

        assertThat(outrider("render", "--force").err()).contains("--allow-shrink");
        assertThat(output).hasContent(names(1, 6));
        assertThat(sidecar.get("/api/v1/backends").json()).hasSize(6);

        Files.writeString(output, "by hand");
        outrider("render", "--allow-shrink");
        assertThat(sidecar.get("/api/v1/backends").json()).hasSize(2);
        assertThat(output).hasContent("by hand");

        assertThat(outrider("render", "--overwrite").exit()).isZero();
        assertThat(output).hasContent(names(1, 2));
    }

    @Test
    void anEmptiedWatcherYamlChangesNothing() {
        sidecar.services(services(1, 2)).start();
        awaitServed(names(1, 2));

        sidecar.write("watcher.yaml", "");
        sidecar.awaitEvent(
                "registry_rejected", event -> event.path("reason").asText().contains("watcher.yaml:1:1:"));

        assertThat(sidecar.get("/api/v1/status").json().path("node").asText()).isEqualTo("n1");
        assertThat(sidecar.get("/api/v1/status").json().path("outputs")).hasSize(1);
    }

    @Test
    void rollbackServesTheRegistryBeforeUntilTheFileChanges() {
        sidecar.services(services(1, 3)).start();
        awaitServed(names(1, 3));
        sidecar.services(services(1, 4));
        awaitServed(names(1, 4));

        Artefact.Ended back = outrider("rollback");
        assertThat(back.exit()).as(back.toString()).isZero();
        awaitServed(names(1, 3));
        assertThat(registry().path("last_good").asBoolean()).isTrue();
        sidecar.stop();
        sidecar.start();
        awaitServed(names(1, 3));

        sidecar.services(services(1, 5));
        awaitServed(names(1, 5));
        assertThat(registry().path("last_good").asBoolean()).isFalse();
    }

    @Test
    void rollbackWorksWithoutASidecar() {
        sidecar.services(services(1, 3)).start();
        awaitServed(names(1, 3));
        sidecar.services(services(1, 4));
        awaitServed(names(1, 4));
        sidecar.stop();

        Artefact.Ended back = outrider("rollback", "1");

        assertThat(back.exit()).as(back.toString()).isZero();
        assertThat(output).hasContent(names(1, 3));
        assertThat(outrider("rollback", "7").exit()).isEqualTo(2);
    }

    @Test
    void renderShowsWhatItWouldWriteAndWritesNothing() throws IOException {
        sidecar.services(services(1, 2));

        Artefact.Ended dry = outrider("render", "--dry-run");
        assertThat(dry.exit()).as(dry.toString()).isZero();
        assertThat(dry.out()).contains("s1 s2");
        assertThat(output).doesNotExist();

        assertThat(outrider("render").exit()).isZero();
        assertThat(output).hasContent(names(1, 2));
        Artefact.Ended same = outrider("render", "--diff");
        assertThat(same.exit()).as(same.toString()).isZero();

        sidecar.services(services(1, 3));
        Artefact.Ended diff = outrider("render", "--diff");
        assertThat(diff.exit()).isEqualTo(1);
        assertThat(diff.out()).contains("-s1 s2").contains("+s1 s2 s3");
        assertThat(Files.readString(output)).isEqualTo(names(1, 2));
    }

    @Test
    void simulateTellsWhoWouldServe() {
        sidecar.services("""
                version: 1
                tcp:
                  db: {port: 7001, balance: roundrobin, backends: [{host: n1, port: 1}, {host: n2, port: 1}]}
                  lone: {port: 7002, backends: [{host: n2, port: 2}]}
                """);

        Artefact.Ended fine = outrider("simulate", "--down", "n1");
        assertThat(fine.exit()).as(fine.toString()).isZero();
        assertThat(fine.out()).contains("n2:1");

        Artefact.Ended bad = outrider("simulate", "--down", "n2", "--json");
        assertThat(bad.exit()).isEqualTo(1);
        assertThat(bad.out()).contains("\"lone\"");
        assertThat(outrider("simulate", "--down", "n9").exit()).isEqualTo(2);
    }

    @Test
    void everyErrorIsALineWithItsPlaceAndWithoutALastGoodRegistryExitCode2() {
        sidecar.services("tcp: {redis: {port: 0, balance: random, backends: [{host: a, port: 1, wieght: 3}]}}");

        for (Artefact.Ended ended : List.of(
                outrider("lint"),
                outrider("run"),
                Artefact.run("lint", directory.resolve("services.yaml").toString()))) {
            assertThat(ended.exit()).isEqualTo(2);
            assertThat(ended.err().lines())
                    .hasSize(3)
                    .allMatch(line -> line.matches("\\S+services\\.yaml:1:[0-9]+: \\S.*"));
        }
    }
}
