package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** An HAProxy that Outrider does not drive follows drains through its agent-check; see docs/reference/http-api.md. */
@Execution(ExecutionMode.CONCURRENT)
class AgentCheckIT {
    private static final String HOST = "127.0.0.11";

    @TempDir
    Path directory;

    private Sidecar sidecar;
    private Nginx nginx;
    private HaproxyProcess front;

    @AfterEach
    void stop() {
        if (front != null) {
            front.close();
        }
        if (sidecar != null) {
            sidecar.close();
        }
        if (nginx != null) {
            nginx.close();
        }
    }

    private void start(int agent) {
        nginx = new Nginx("n1", directory, HOST, Sidecar.freePort()).start();
        sidecar = new Sidecar(directory).services("""
                        version: 1
                        tcp:
                          site:
                            port: 8080
                            backends:
                              - {host: %s, port: %d}
                        """.formatted(HOST, nginx.port()));
        sidecar.write("watcher.yaml", """
                        node: here
                        api: {listen: "127.0.0.1:%d", agent_check: "127.0.0.1:%d"}
                        state_dir: %s
                        """.formatted(sidecar.port(), agent, directory.resolve("state")))
                .start();
        sidecar.awaitStatus(nginx.endpoint(), "up");
    }

    private String status(String server) {
        return front.byHand("show stat")
                .lines()
                .map(line -> line.split(",", -1))
                .filter(fields -> fields.length > 17 && fields[1].equals(server))
                .map(fields -> fields[17])
                .findFirst()
                .orElseThrow();
    }

    private void awaitStatus(String server, String status) {
        await().atMost(Sidecar.TIMEOUT).until(() -> status(server), status::equals);
    }

    private void awaitWeight(String server, int weight) {
        await().atMost(Sidecar.TIMEOUT).until(() -> front.server("site", server).weight() == weight);
    }

    private void run(String... arguments) {
        Artefact.Ended ended = Artefact.runIn(directory, arguments);
        assertThat(ended.exit()).as(ended.err()).isZero();
    }

    @Test
    void aBalancerInFrontDrainsWhatIsDrainedHereAndTakesDownWhatIsDownHere() {
        int agent = Sidecar.freePort();
        start(agent);
        String asked = "server %s " + nginx.endpoint()
                + " check inter 1m agent-check agent-inter 200ms agent-addr 127.0.0.1 agent-port " + agent
                + " agent-send \"%s\\n\"";
        front = HaproxyProcess.of(HaproxyVersion.V2_6)
                .backend(
                        "site",
                        asked.formatted("web", "site/" + nginx.endpoint()),
                        asked.formatted("node", HOST),
                        "server self " + nginx.endpoint()
                                + " check inter 1m agent-check agent-inter 200ms agent-addr 127.0.0.1 agent-port "
                                + agent,
                        asked.formatted("other", "site/10.0.0.1:80"))
                .start();
        awaitStatus("web", "UP");

        run("drain", HOST, "--force");

        awaitWeight("web", 0);
        awaitWeight("node", 0);
        assertThat(front.server("site", "self").weight()).isEqualTo(1);
        assertThat(front.server("site", "other").weight()).isEqualTo(1);
        front.byHand("set server site/node state maint");

        run("undrain", HOST);
        awaitWeight("web", 1);
        awaitWeight("node", 1);
        assertThat(status("node")).as("an operator's maintenance is his to end").isEqualTo("MAINT");
        nginx.kill();
        awaitStatus("web", "DOWN (agent)");
        nginx.start();
        awaitStatus("web", "UP");
        sidecar.kill();
        assertThat(status("web")).isEqualTo("UP");
    }

    @Test
    void aPortThatIsTakenIsToldAndTheRestRuns() throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            start(taken.getLocalPort());

            assertThat(sidecar.awaitEvent("agent_check_failed", any -> true)
                            .path("reason")
                            .asText())
                    .contains("api.agent_check", "127.0.0.1:" + taken.getLocalPort());
        }
    }
}
