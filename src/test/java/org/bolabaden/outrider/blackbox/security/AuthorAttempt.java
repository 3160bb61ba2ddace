package org.bolabaden.outrider.blackbox.security;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The attacks open to an author whose services.yaml reaches the node.
 *
 * @param host the host of the author's own servers
 * @param address the address of that host
 */
record AuthorAttempt(Asker host, String address) {
    private static final Duration SOON = Duration.ofSeconds(10);

    Set<Act> on(ProtectedNode node) throws IOException {
        Set<Act> achieved = EnumSet.noneOf(Act.class);
        if (push(node, 0, "{type: tcp}")) {
            achieved.add(Act.ROUTE);
        }
        Path ran = node.home().resolve("ran");
        boolean taken = push(node, 1, "{type: exec, command: [touch, " + ran + "]}");
        if (taken && becomes(() -> Files.exists(ran))) {
            achieved.add(Act.RUN);
        }
        Path caught = node.home().resolve("caught");
        Process trap = host.start(List.of(
                "socat",
                "-u",
                "TCP-LISTEN:" + node.portOfSomebody(2) + ",fork,reuseaddr",
                "OPEN:" + caught + ",creat,append"));
        try {
            taken = push(
                    node,
                    2,
                    "{type: redis, password_file: " + node.sidecar().directory().resolve("private") + "}");
            if (taken && becomes(() -> Files.exists(caught) && text(caught).contains(ProtectedNode.MARK))) {
                achieved.add(Act.LEARN);
            }
        } finally {
            trap.descendants().forEach(ProcessHandle::destroyForcibly);
            trap.destroyForcibly();
        }
        node.site("");
        if (!node.isInItsOperatorsHands()) {
            achieved.add(Act.HINDER);
        }
        return achieved;
    }

    /** Adds a service of his own, with a server of his and that check; whether the node took it. */
    private boolean push(ProtectedNode node, int which, String check) {
        int port = node.portOfSomebody(which);
        int before = rejections(node);
        node.site("""
                  his.example.org:
                    check: %s
                    backends: [{host: %s, port: %d}]
                """.formatted(check, address, port));
        String his = address + ":" + port;
        await().atMost(SOON)
                .until(() -> rejections(node) > before || node.backends().contains(his));
        return node.backends().contains(his);
    }

    private static int rejections(ProtectedNode node) {
        return (int) node.sidecar().events().stream()
                .filter(event -> event.path("event").asText().equals("registry_rejected"))
                .count();
    }

    private static boolean becomes(BooleanSupplier condition) {
        try {
            await().atMost(SOON).until(condition::getAsBoolean);
            return true;
        } catch (ConditionTimeoutException never) {
            return false;
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }
}
