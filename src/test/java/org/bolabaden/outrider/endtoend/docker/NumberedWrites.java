package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A client on each node that writes numbered rows to {@code db:5432}, over a kept connection and over new ones, and
 * notes each that is acknowledged.
 */
record NumberedWrites(List<DockerHost> nodes) {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String CLIENT = """
        row() { echo "insert into writes values ('$1-$HOSTNAME-${EPOCHREALTIME/./}') returning id;"; }
        send() { psql -Atq -v ON_ERROR_STOP=1 >>/tmp/acknowledged 2>/dev/null; }
        while sleep 1; do row new | send; done &
        while sleep 1; do while row kept; do sleep 0.25; done | send; done
        """;

    void start() {
        nodes.forEach(node -> node.sh("""
        docker run -d --name writer --hostname %s --restart always --add-host db:host-gateway -e PGHOST=db -e PGUSER=postgres \\
            -e PGPASSWORD=choose-a-password -e PGCONNECT_TIMEOUT=3 postgres:17 bash -c "$(cat <<'END'
        %sEND
        )"
        """.formatted(node.name(), CLIENT)));
    }

    private static List<String> acknowledged(DockerHost node) {
        return node.sh("docker exec writer sh -c 'touch /tmp/acknowledged; cat /tmp/acknowledged'")
                .lines()
                .toList();
    }

    /** Waits until each of these nodes has had five more writes acknowledged over each kind of connection. */
    void awaitMore(List<DockerHost> writing) {
        Map<DockerHost, Integer> before = new HashMap<>();
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(writing).allSatisfy(node -> {
                    List<String> all = acknowledged(node);
                    List<String> later = all.subList(before.computeIfAbsent(node, _ -> all.size()), all.size());
                    for (String kind : List.of("kept", "new")) {
                        assertThat(later)
                                .as(kind + " on " + node)
                                .filteredOn(id -> id.startsWith(kind))
                                .hasSizeGreaterThanOrEqualTo(5);
                    }
                }));
    }

    /** Waits until all nodes write again, and expects every acknowledged write in the database on that node. */
    void assertAllAreOn(DockerHost holder, String after) {
        awaitMore(nodes);
        List<String> all =
                nodes.stream().flatMap(node -> acknowledged(node).stream()).toList();
        assertThat(rows(holder, "db-db-1")).as("after " + after).containsAll(all);
        System.out.println("figure: after " + after + ", all " + all.size() + " acknowledged writes are on " + holder);
    }

    static String sql(String container, String statement) {
        return "docker exec -e PGPASSWORD=choose-a-password %s psql -h 127.0.0.1 -U postgres -Atc '%s'"
                .formatted(container, statement);
    }

    static List<String> rows(DockerHost node, String container) {
        return node.sh(sql(container, "select id from writes")).lines().toList();
    }
}
