package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code outrider redeploy} of a container that is not in services.yaml, while both nodes get requests. */
@Tag("long")
class RedeployLabelledIT {
    private static final String HOST = "shop.example.org";
    private static final int PORT = Sidecar.freePort();

    @TempDir
    static Path directory;

    private static void run(LabelledNode node, String address) {
        node.run("shop", "Host(`" + HOST + "`)", address, PORT);
    }

    @Test
    void clientsDoNotNoticeThatAContainerIsReplaced() throws IOException {
        Pki pki = new Pki(directory.resolve("authority"));
        Path begun = directory.resolve("begun");
        Path done = directory.resolve("done");
        try (LabelledNode one = new LabelledNode("node1", directory, pki);
                LabelledNode two = new LabelledNode("node2", directory, pki)) {
            List<LabelledNode> both = List.of(one, two);
            both.forEach(node -> node.join(both));
            both.forEach(node -> node.sidecar().awaitAnswer());
            run(one, "127.0.0.41");
            run(two, "127.0.0.42");
            both.forEach(node -> node.awaitHealthy(HOST, 2));
            AtomicBoolean over = new AtomicBoolean();
            Set<String> responses = ConcurrentHashMap.newKeySet();
            List<Thread> clients = both.stream()
                    .map(node -> Thread.ofPlatform().start(() -> {
                        while (!over.get()) {
                            responses.add(node.request(HOST, "/"));
                        }
                    }))
                    .toList();

            CompletableFuture<Artefact.Ended> command = CompletableFuture.supplyAsync(() -> Artefact.run(
                    "--config",
                    one.sidecar().directory().toString(),
                    "redeploy",
                    "shop",
                    "--",
                    "sh",
                    "-c",
                    "touch " + begun + "; until [ -e " + done + " ]; do sleep 0.05; done"));
            await().atMost(Sidecar.TIMEOUT).until(() -> Files.exists(begun) || command.isDone());
            one.stop("shop");
            run(one, "127.0.0.41");
            Files.createFile(done);

            assertThat(command.join().err()).contains(HOST + " answers, and is back");
            await().atMost(Sidecar.TIMEOUT).until(() -> one.request(HOST, "/"), "shop on node1"::equals);
            over.set(true);
            clients.forEach(RedeployLabelledIT::join);
            assertThat(responses).containsExactlyInAnyOrder("shop on node1", "shop on node2");
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }
}
