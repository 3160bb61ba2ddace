package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.endtoend.rig.StandInDocker;
import org.bolabaden.outrider.endtoend.rig.YamlFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The filters through which the installer's programs read Docker, each in a real HAProxy. */
@Tag("slow")
class DockerFiltersTest {
    private static final String ALLOYS = "alloy/haproxy.cfg";
    private static final String DESCRIPTION = """
            {"Name":"/shop","Args":["\\"Env\\":[]"],"Config":{"Env":[%s],"Labels":{"Env":"staging"}},"State":{"Running":true}}
            """;

    @TempDir
    Path directory;

    private StandInDocker docker;
    private Process haproxy;

    @AfterEach
    void stop() throws InterruptedException {
        haproxy.destroyForcibly().waitFor();
        docker.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker-filter/haproxy.cfg", "beside/docker-filter.cfg", ALLOYS})
    void aContainerIsDescribedWithoutItsEnvironmentAndNothingIsChanged(String filter) throws IOException {
        start(filter);
        answer(DESCRIPTION.formatted("\"PASSWORD=a\\\"],\\\\\",\"KEY=" + "k".repeat(100_000) + "\""));

        for (String program : List.of("Traefik 3", "Go-http-client/1.1")) {
            assertThat(YamlFile.parse(ask("/v1.47/containers/shop/json?size=0", "-A", program)))
                    .isEqualTo(YamlFile.parse(DESCRIPTION.formatted("")));
        }
        for (String call : List.of("archive?path=/proc/1/environ", "export", "top", "attach/ws")) {
            assertThat(ask("/containers/shop/" + call)).contains("403");
        }
        assertThat(ask("/containers/create", "-d", "{}")).contains("403");
        assertThat(docker.asked()).containsOnly("GET /v1.47/containers/shop/json");
    }

    @Test
    void alloyFindsContainersAndReadsTheirLogs() throws IOException {
        start(ALLOYS);
        answer("what Docker says");

        for (String call : List.of("networks", "containers/json", "containers/shop/logs?stdout=1&follow=1")) {
            assertThat(ask("/v1.47/" + call)).isEqualTo("what Docker says");
        }
    }

    private void start(String filter) throws IOException {
        Path shared = Files.createDirectories(directory.resolve("f/outrider"));
        Files.createFile(shared.resolve("refused.map"));
        docker = new StandInDocker(directory);
        String text = Deployment.text(Deployment.of(filter))
                .replace("  bind 127.0.0.1:2375\n", "")
                .replace("/var/run/docker.sock", docker.socket().toString())
                .replaceAll(
                        "/run/docker-filter|(?<= )/alloy", shared.getParent().toString());
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), text);
        haproxy = new ProcessBuilder("/usr/sbin/haproxy", "-db", "-f", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("haproxy.log").toFile())
                .start();
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> !haproxy.isAlive() || ask("/info").contains("403"));
        assertThat(haproxy.isAlive())
                .as(Deployment.text(directory.resolve("haproxy.log")))
                .isTrue();
    }

    /** Docker sends a long response in chunks. */
    private void answer(String body) {
        docker.answerRaw(
                "HTTP/1.1 200 OK\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n"
                        .formatted(body.length(), body));
    }

    private String ask(String path, String... options) {
        return Debian.run(
                        20,
                        Stream.concat(
                                        Stream.of(
                                                "curl",
                                                "-s",
                                                "--noproxy",
                                                "*",
                                                "--unix-socket",
                                                directory + "/f/docker.sock",
                                                "http://docker" + path),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .said();
    }
}
