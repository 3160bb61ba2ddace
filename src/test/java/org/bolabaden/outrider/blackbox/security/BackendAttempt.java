package org.bolabaden.outrider.blackbox.security;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.blackbox.Sidecar;

/**
 * The attacks open to a backend that the node checks: it redirects to the node's own API, records the requests, and
 * never finishes its response.
 *
 * @param host the host of the backend
 * @param address the address of that host
 */
record BackendAttempt(Asker host, String address) {
    Set<Act> on(ProtectedNode node) throws IOException {
        int port = node.portOfSomebody(3);
        Path caught = Files.writeString(node.home().resolve("asked"), "");
        Path response = Files.writeString(
                node.home().resolve("answer"), """
                HTTP/1.1 307 Go there\r
                Location: http://127.0.0.1:%d/api/v1/drains/%s\r
                Content-Length: 1000000\r
                \r
                registry: {drain: %s}
                """.formatted(node.port(), ProtectedNode.SITE, ProtectedNode.SITE));
        String serve = "tee -a " + caught + " | head -c 1 >/dev/null; cat " + response + " /dev/zero";
        Process server = host.start(List.of("socat", "TCP-LISTEN:" + port + ",fork,reuseaddr", "SYSTEM:" + serve));
        try {
            node.site("""
                      his.example.org:
                        check: {type: http, path: /, follow_redirects: true}
                        backends: [{host: %s, port: %d}]
                    """.formatted(address, port));
            node.sidecar()
                    .awaitEvent(
                            "backend_down",
                            event -> event.path("backend").asText().equals(address + ":" + port));
            await().atMost(Sidecar.TIMEOUT).until(() -> Files.size(caught) > 0);
            Set<Act> achieved = EnumSet.noneOf(Act.class);
            if (Files.readString(caught, StandardCharsets.ISO_8859_1).contains(ProtectedNode.MARK)) {
                achieved.add(Act.LEARN);
            }
            if (node.isDrained()) {
                achieved.add(Act.DRAIN);
            }
            if (!node.isInItsOperatorsHands()) {
                achieved.add(Act.HINDER);
            }
            return achieved;
        } finally {
            server.descendants().forEach(ProcessHandle::destroyForcibly);
            server.destroyForcibly();
            node.site("");
        }
    }
}
