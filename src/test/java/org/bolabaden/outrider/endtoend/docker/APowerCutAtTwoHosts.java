package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The power fails at both hosts of a fleet, and only the one with the database and its site returns. */
@Order(0)
@GuardsOrWrites
class APowerCutAtTwoHosts {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** The site writes each request's path into the database, at the fleet's port. */
    private static final String SITE = """
            mkdir -p /usr/local/srv/notes; cd /usr/local/srv/notes
            cat >answer <<'END'
            read -r _ path _; while read -r line && [ "${#line}" -gt 1 ]; do :; done
            row=$(psql -Atqc "create table if not exists writes (id text); insert into writes values ('$path') returning id")
            printf 'HTTP/1.1 200 OK\\r\\nContent-Length: %s\\r\\nConnection: close\\r\\n\\r\\n%s' "${#row}" "$row"
            END
            docker run -d --name notes --restart always --add-host db:host-gateway -v "$PWD/answer:/answer:ro" \\
                -e PGHOST=db -e PGUSER=postgres -e PGPASSWORD=choose-a-password -e PGCONNECT_TIMEOUT=3 \\
                -l traefik.enable=true -l 'traefik.http.routers.notes.rule=Host(`notes.example.org`)' \\
                -l traefik.http.services.notes.loadbalancer.server.port=8000 -l outrider.copies=single postgres:17 perl -MIO::Socket::INET -e '
                    $SIG{CHLD} = "IGNORE"; $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 50, ReuseAddr => 1);
                    while ($client = $server->accept) {
                        if (!fork) { open STDIN, "<&", $client; open STDOUT, ">&", $client; exec "bash", "/answer" }
                        close $client
                    }'
            """;

    @Test
    void theSiteTakesWritesWithinAMinuteWithNothingTyped() throws IOException {
        try (Nodes nodes = new Nodes()) {
            List<DockerHost> both = nodes.two();
            DockerHost holder = both.getFirst();
            holder.sh("docker compose -f - up -d <<'END'\n"
                    + ManualSection.DATABASE.examples().getFirst().text() + "END");
            holder.sh(SITE);
            awaitWrite(both.getLast(), "/before");
            String firstBoot = storedBootId(holder);

            both.forEach(DockerHost::crash);
            Instant power = Instant.now();
            holder.boot();
            awaitWrite(holder, "/after");
            Duration outage = Duration.between(power, Instant.now());
            System.out.println(
                    "figure: the site takes writes " + outage.toSeconds() + " s after its host's power is back");

            assertThat(storedBootId(holder)).isNotEqualTo(firstBoot);
            assertThat(holder.run("outrider status").said())
                    .contains("db is served by the copy that this node last knew as active");
            both.getLast().boot();
            awaitWrite(both.getLast(), "/together");
            assertThat(NumberedWrites.rows(holder, "db-db-1")).contains("/before", "/after", "/together");
            assertThat(outage).isLessThan(Duration.ofMinutes(1));
        }
    }

    private static String storedBootId(DockerHost node) {
        return node.sh("grep -o '\"boot\":\"[^\"]*' /var/lib/bolabaden/outrider/holders.json");
    }

    private static void awaitWrite(DockerHost node, String path) {
        String post = "curl -sk -m 5 -X POST --resolve notes.example.org:443:" + node.address()
                + " https://notes.example.org" + path;
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(node.run(post).said().strip()).isEqualTo(path));
    }
}
