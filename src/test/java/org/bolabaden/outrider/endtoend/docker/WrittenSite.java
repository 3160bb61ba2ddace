package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.bolabaden.outrider.deployment.ManualSection;

/** The site of docs/get-started.md under another name. Its nginx logs each request to the volume {@code data}. */
final class WrittenSite {
    private static final int WRITES = 10;
    private static final String LOG = """
                command: [sh, -c, "echo 'access_log /data/log;' >/etc/nginx/conf.d/log.conf; exec nginx -g 'daemon off;'"]
            """;

    private final TwoNodes nodes;
    private final String name;
    private final List<String> acknowledged = new ArrayList<>();

    WrittenSite(TwoNodes nodes, String name) {
        this.nodes = nodes;
        this.name = name;
    }

    String host() {
        return name + ".example.org";
    }

    /** Returns the manual's Compose file, which ends with its labels, with these labels and the volume. */
    String file(String... labels) {
        StringBuilder file =
                new StringBuilder(ManualSection.START_A_CONTAINER.file().replace("wiki", name));
        List.of(labels).forEach(label -> file.append("      ").append(label).append('\n'));
        return file + LOG + "    volumes: [\"data:/data\"]\nvolumes:\n  data:\n";
    }

    String compose(DockerHost node, String command) {
        return nodes.compose(node, name, command);
    }

    void start(DockerHost node, String... labels) {
        nodes.save(node, name, file(labels));
        compose(node, "up -d");
    }

    /** Sends writes through both nodes, and returns how many were acknowledged. */
    int write() {
        List<String> answered = nodes.second
                .run("""
                        for address in 10.8.0.1 10.8.0.2; do for number in $(seq %d); do
                            id=/write/%s/$address/$number/
                            if curl -skf -m 5 -o /dev/null --resolve %3$s:443:$address -X POST https://%3$s$id; then echo $id; fi
                        done; done
                        """.formatted(WRITES, UUID.randomUUID(), host()))
                .said()
                .lines()
                .toList();
        acknowledged.addAll(answered);
        return answered.size();
    }

    /** Writes until both nodes acknowledge all of a round. */
    void awaitWrites() {
        nodes.eventually(() -> assertThat(write()).as("acknowledged writes").isEqualTo(2 * WRITES));
    }

    /** Returns the writes that the volume of that project has taken. */
    List<String> writesIn(DockerHost node, String project) {
        return node.sh("""
                        log=$(docker volume inspect -f '{{.Mountpoint}}' %s_data)/log
                        grep -so '/write/[^ ]*' "$log" || true
                        """.formatted(project)).lines().toList();
    }

    void assertAllWritesAreOn(DockerHost holder) {
        assertThat(writesIn(holder, name)).as("the writes on " + holder).containsAll(acknowledged);
        System.out.printf("figure: all %d acknowledged writes of %s are on %s%n", acknowledged.size(), name, holder);
    }
}
