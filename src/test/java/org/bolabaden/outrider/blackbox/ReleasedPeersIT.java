package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.blackbox.NodesInNamespaces.name;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.StreamSupport;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A node of the last release and one of today are peers, while a fleet is upgraded and when that is taken back. */
@Execution(ExecutionMode.CONCURRENT)
class ReleasedPeersIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final int EARLIER = 1;
    private static final int TODAY = 2;

    @TempDir
    Path directory;

    private List<String> released;
    private NodesInNamespaces nodes;

    private void twoNodes() throws IOException {
        released = ReleasedProgram.command();
        nodes = new NodesInNamespaces(directory, 2);
    }

    @AfterEach
    void stop() {
        if (nodes != null) {
            nodes.close();
        }
    }

    private void startBothAtOnce(String peers) {
        nodes.sidecar(EARLIER).of(released);
        nodes.numbers()
                .forEach(number -> nodes.sidecar(number)
                        .services(nodes.registry())
                        .write("watcher.yaml", nodes.watcher(number, peers, ""))
                        .launch());
        nodes.numbers().forEach(number -> nodes.sidecar(number).awaitAnswer());
    }

    private void restart(int number, List<String> program) {
        nodes.sidecar(number).stop();
        nodes.sidecar(number).of(program).start();
    }

    private JsonNode peerOf(int number) {
        return nodes.sidecar(number).get("/api/v1/peers").json().path(0);
    }

    private void awaitPeers() {
        nodes.numbers()
                .forEach(number -> await().atMost(SOON)
                        .untilAsserted(
                                () -> assertThat(peerOf(number).path("state").asText())
                                        .as(peerOf(number).toString())
                                        .isEqualTo("up")));
    }

    private void change(int by, String method, int node) {
        Sidecar.Response response = nodes.network()
                .send(
                        name(by),
                        method,
                        "http://127.0.0.1:" + nodes.sidecar(by).port() + "/api/v1/drains/" + name(node),
                        method.equals("PUT") ? "{\"force\": true}" : "");
        assertThat(response.status()).as(response.body()).isBetween(200, 204);
    }

    private boolean isDrained(int by, int node) {
        return StreamSupport.stream(
                        nodes.sidecar(by).get("/api/v1/drains").json().spliterator(), false)
                .anyMatch(drain -> drain.path("target").asText().equals(name(node)));
    }

    private void drain(int by, int node) {
        change(by, "PUT", node);
        nodes.numbers().forEach(each -> await().atMost(SOON).until(() -> isDrained(each, node)));
    }

    private void undrain(int by, int node) {
        change(by, "DELETE", node);
        nodes.numbers().forEach(each -> await().atMost(SOON).until(() -> !isDrained(each, node)));
    }

    /** What is drained on either is so on both, and either may end it. */
    private void assertDrainsAreShared() {
        drain(EARLIER, EARLIER);
        drain(TODAY, TODAY);
        undrain(EARLIER, TODAY);
        undrain(TODAY, EARLIER);
    }

    @Test
    void withoutATokenTodaysNodeTakesNoDrainFromItsPeer() throws IOException {
        twoNodes();
        startBothAtOnce("");

        awaitPeers();

        String before = peerOf(TODAY).path("registry").asText();

        change(EARLIER, "PUT", EARLIER);
        nodes.sidecar(EARLIER).services(nodes.registry().replace("8000", "8001"));

        // The report with the edit has the drain too.
        await().atMost(SOON)
                .until(() -> !peerOf(TODAY).path("registry").asText().equals(before));
        assertThat(isDrained(EARLIER, EARLIER)).isTrue();
        assertThat(isDrained(TODAY, EARLIER)).isFalse();
        assertThat(nodes.sidecar(TODAY).get("/api/v1/overview").body()).contains("peers: {token_file: FILE}");
    }

    @Test
    void withATokenTheyFindEachOtherWhoeverOfThemIsRestartedUpgradedOrSetBack() throws IOException {
        twoNodes();
        startBothAtOnce("token_file: " + Files.writeString(directory.resolve("token"), "s3cret\n") + ", ");
        awaitPeers();
        assertDrainsAreShared();

        restart(TODAY, List.of());
        awaitPeers();
        restartUpgradeAndSetBackTheEarlierNode();
    }

    private void restartUpgradeAndSetBackTheEarlierNode() {
        restart(EARLIER, released);
        assertDrainsAreShared();

        drain(EARLIER, EARLIER);
        restart(EARLIER, List.of());
        awaitPeers();
        assertThat(isDrained(EARLIER, EARLIER)).isTrue();
        undrain(TODAY, EARLIER);
        assertDrainsAreShared();

        restart(EARLIER, released);
        awaitPeers();
        assertDrainsAreShared();
    }
}
