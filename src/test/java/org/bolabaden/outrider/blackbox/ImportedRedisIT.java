package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.RunningServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A haproxy.cfg that finds Redis' primary by a check for its role still sends every write there once it is imported.
 */
@GuardsOrWrites
class ImportedRedisIT {
    @Test
    void noWriteGoesToTheReplica(@TempDir Path directory) throws Exception {
        int port = FreePorts.next();
        int primary = FreePorts.next();
        int replica = FreePorts.next();
        Files.writeString(directory.resolve("original.cfg"), """
                listen redis
                    bind :%d
                    option tcp-check
                    tcp-check send info\\ replication\\r\\n
                    tcp-check expect string role:master
                    server one 127.0.0.1:%d check
                    server two 127.0.0.1:%d check
                """.formatted(port, replica, primary));
        Artefact.Ended imported = Artefact.runIn(
                directory, "import", directory.resolve("original.cfg").toString());

        assertThat(imported.out()).contains("outrider run --haproxy SOCKET");
        try (RunningServer _ = redis(directory, primary, "");
                RunningServer _ = redis(directory, replica, " --replicaof 127.0.0.1 " + primary);
                SiteNode node = new SiteNode(HaproxyVersion.V2_6.name(), directory)) {
            node.start(imported.out());
            await().atMost(Sidecar.TIMEOUT).until(() -> write(directory, port).equals("OK"));

            assertThat(Stream.generate(() -> write(directory, port)).limit(10)).containsOnly("OK");
        }
    }

    private static RunningServer redis(Path directory, int port, String more) throws IOException {
        return new RunningServer(directory, port, ("redis-server --bind 127.0.0.1 --port " + port + more).split(" "));
    }

    private static String write(Path directory, int port) {
        return Pki.Programs.run(directory, "redis-cli", "-p", "" + port, "set", "a", "1")
                .text()
                .strip();
    }
}
