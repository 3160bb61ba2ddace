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
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site that is not in services.yaml has a copy on each of two nodes. */
class LabelledCopiesIT {
    private static final String HOST = "shop.example.org";

    @TempDir
    Path directory;

    private final int port = Sidecar.freePort();
    private LabelledNode one;
    private LabelledNode two;
    private Nginx first;

    @BeforeEach
    void twoNodes() throws IOException {
        Pki pki = new Pki(directory.resolve("authority"));
        one = new LabelledNode("node1", directory, pki);
        two = new LabelledNode("node2", directory, pki);
        first = run(one, "127.0.0.41");
        run(two, "127.0.0.42");
        List<LabelledNode> both = List.of(one, two);
        both.forEach(node -> node.join(both));
        both.forEach(node -> node.sidecar().awaitAnswer());
        both.forEach(node -> node.awaitHealthy(HOST, 2));
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
    }

    private Nginx run(LabelledNode node, String address) {
        return node.run("shop", "Host(`" + HOST + "`)", address, port);
    }

    @Tag(Artefact.EVERYDAY)
    @Test
    void whileItsContainerIsDeadANodeSendsClientsToTheOther() {
        first.kill();
        await().atMost(Sidecar.TIMEOUT).until(() -> one.request(HOST, "/"), "shop on node2"::equals);

        first.start();
        await().atMost(Sidecar.TIMEOUT).until(() -> {
            String response = one.request(HOST, "/");
            assertThat(response).startsWith("shop on ");
            return response.equals("shop on node1");
        });
    }

    @Test
    @Tag("long")
    void clientsDoNotNoticeThatRedeployReplacesAContainer() throws IOException, InterruptedException {
        Path begun = directory.resolve("begun");
        Path done = directory.resolve("done");
        AtomicBoolean over = new AtomicBoolean();
        Set<String> responses = ConcurrentHashMap.newKeySet();
        List<Thread> clients = Stream.of(one, two)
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

        assertThat(command.join().exit()).as(command.join().err()).isZero();
        await().atMost(Sidecar.TIMEOUT).until(() -> one.request(HOST, "/"), "shop on node1"::equals);
        over.set(true);
        for (Thread client : clients) {
            client.join();
        }
        assertThat(responses).containsExactlyInAnyOrder("shop on node1", "shop on node2");
    }
}
