package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** HAProxy has the rendered file for tcp services and no other, and that file has no port to bind. */
@Execution(ExecutionMode.CONCURRENT)
class NoPortToBindIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void haproxyStartsAndReloadsAndServesTheFirstPortThatComes(HaproxyVersion version) throws IOException {
        Path output = directory.resolve("tcp.cfg");
        int port = Sidecar.freePort();
        try (Edge edge = new Edge(version, output);
                Sidecar sidecar = new Sidecar(directory);
                HoldingServer backend = new HoldingServer("backend")) {
            sidecar.watcher("node: here\n" + edge.settings() + "templates: [{input: \"builtin:haproxy-tcp\", output: "
                            + output + "}]\n")
                    .services("version: 1\nhttp: {site.example.org: {backends: [\"%s\"]}}\n"
                            .formatted(backend.endpoint()))
                    .start();
            edge.start().awaitMaster();
            long first = edge.worker();

            String own = """
                    version: 1
                    nodes: {here: {address: 127.0.0.1}}
                    http: {site.example.org: {backends: ["%s"]}}
                    tcp:
                      own: {port: %d, backends: ["here:%2$d"]}
                    """.formatted(backend.endpoint(), Sidecar.freePort());
            sidecar.services(own);
            await().atMost(Sidecar.TIMEOUT).until(edge::worker, pid -> pid > 0 && pid != first);
            assertThat(output).content().contains("frontend outrider:idle");

            sidecar.services(own + "  other: {port: %d, backends: [\"%s\"]}\n".formatted(port, backend.endpoint()));
            await().atMost(Sidecar.TIMEOUT).until(() -> new Client(port).ask().equals("backend"));
            assertThat(output).content().doesNotContain("outrider:idle");
        }
    }
}
