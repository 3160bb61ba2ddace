package org.bolabaden.outrider.features.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.endtoend.rig.StandInDocker;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What runs is followed, whatever Docker does. */
class DockerContainerWatcherTest {
    private static final String REDIS = """
            [{"Names": ["/cache"], "Labels": {"outrider.tcp": "6379", "outrider.copies": "pool"},
              "Ports": [{"PrivatePort": 6379, "PublicPort": 16379, "Type": "tcp"}]}]
            """;

    @TempDir
    Path directory;

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<List<String>> heard = new CopyOnWriteArrayList<>();
    private StandInDocker docker;
    private DockerContainerWatcher stage;

    @BeforeEach
    void follow() throws Exception {
        docker = new StandInDocker(directory).version("1.51");
        stage = new DockerContainerWatcher(
                () -> heard.add(present()), event -> events.add(name(event)), Clock.systemUTC());
        Files.writeString(directory.resolve("services.yaml"), "version: 1\n");
        Files.writeString(
                directory.resolve("watcher.yaml"), "discovery: {docker: \"unix://" + docker.socket() + "\"}\n");
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        stage.configure(new Configuration(
                configDirectory.settings(),
                configDirectory.registry(configDirectory.settings()),
                Clock.systemUTC().instant()));
    }

    private static String name(Event event) {
        return event.toString();
    }

    @AfterEach
    void stop() throws IOException {
        stage.close();
        docker.close();
    }

    private List<String> present() {
        return stage.seen().stream()
                .flatMap(seen -> seen.published().stream())
                .map(PublishedPortService::name)
                .toList();
    }

    @Test
    void aDockerWhoseEventsNeverPauseDoesNotMakeTheThreadSeemStuck() {
        await().until(stage::isSubscribed);
        long tenMinutesLater = System.nanoTime() + Duration.ofMinutes(10).toNanos();

        docker.tell("{\"Action\": \"start\"}");

        await().atMost(Duration.ofSeconds(20))
                .until(() -> stage.heartbeats()
                        .allMatch(heartbeat -> heartbeat.fault(tenMinutesLater).isEmpty()));
    }

    @Test
    void whatStartsIsThereAndWhatIsToldToEndIsGoneBeforeItHasEnded() throws IOException {
        await().until(() -> docker.asked().contains("GET /v1.51/containers/json"));
        docker.runs(REDIS).tell("{\"Action\": \"start\", \"Actor\": {\"Attributes\": {\"name\": \"cache\"}}}");
        await().until(() -> present().equals(List.of("cache")));

        docker.tell("{\"Action\":\"kill\",\"Actor\":{\"Attributes\":{\"name\":\"cache\",\"signal\":\"1\"}}}");
        docker.tell("{\"Action\":\"kill\",\"Actor\":{\"Attributes\":{\"name\":\"cache\",\"signal\":\"15\"}}}");

        await().until(() -> present().isEmpty());
        assertThat(docker.asked()).containsOnly("GET /_ping", "GET /v1.51/events", "GET /v1.51/containers/json");
    }

    @ParameterizedTest
    @CsvSource({"pool, 3", "pool, ''", "one-at-a-time, 15", "single, 15"})
    void aSignalThatTheProgramMaySurviveTakesNoClientsAway(String copies, String signal) throws IOException {
        await().until(() -> stage.seen().isPresent());
        docker.runs(REDIS.replace("pool", copies)).tell("{\"Action\": \"start\"}");

        docker.tell(
                "{\"Action\":\"kill\",\"Actor\":{\"Attributes\":{\"name\":\"cache\",\"signal\":\"" + signal + "\"}}}");
        docker.tell("{\"Action\": \"start\"}");

        await().until(() -> heard.size() == 2);
        assertThat(present()).containsExactly("cache");
    }

    @Test
    void theListenerHearsOfAnEventOnceItsContainerIsListed() throws IOException {
        await().until(() -> stage.seen().isPresent());
        assertThat(heard).isEmpty();

        docker.runs(REDIS).tell("{\"Action\": \"start\", \"Actor\": {\"Attributes\": {\"name\": \"cache\"}}}");

        await().until(() -> heard.contains(List.of("cache")));
    }

    @Test
    void aDockerThatRestartsIsAskedAnewInItsOwnVersion() throws IOException {
        docker.runs(REDIS);
        await().until(() -> present().equals(List.of("cache")) || restarted());

        docker.version("1.24").runs("[]");

        await().until(() -> present().isEmpty() || restarted());
        assertThat(docker.asked()).contains("GET /v1.24/containers/json");
    }

    /** To be tried until it met a connection. */
    private boolean restarted() throws IOException {
        docker.endEventStreams();
        return false;
    }

    @Test
    void aListThatIsCutOffOrNoneTakesNothingBack() throws Exception {
        docker.runs(REDIS);
        await().until(() -> present().equals(List.of("cache")) || restarted());

        for (String response : List.of(
                "HTTP/1.1 200 OK\r\nContent-Length: 500\r\n\r\n[{\"Na",
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}",
                "HTTP/1.1 400 Bad Request\r\nContent-Length: 21\r\n\r\n{\"message\":\"too old\"}",
                "",
                "nonsense")) {
            docker.answerRaw(response);
            docker.endEventStreams();
            assertThatThrownBy(() -> new DockerApi(docker.socket()).containers())
                    .isInstanceOf(IOException.class);
        }
        await().until(() -> events.stream().anyMatch(event -> event.contains("docker_failed")));

        assertThat(present()).containsExactly("cache");
    }
}
