package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The owner of two nodes edits the second one's entry points, while a client asks that node for the first one's site.
 */
class EditedEntryPoints {
    private static final String INSTALL = "/var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh --no-input";
    private static final String FILE = " /etc/bolabaden/traefik/traefik.yml; ";
    private static final String SITE = "wiki.example.org";

    @Test
    void noRequestFails() throws IOException {
        try (Nodes nodes = new Nodes()) {
            List<DockerHost> both = nodes.two();
            DockerHost edited = both.getLast();
            start(both.getFirst(), "wiki");
            start(edited, "blog");
            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> nodes.hosts().get(edited, SITE), said -> said.startsWith("200 "));

            assertThat(whileRequested(
                            edited, "sed -i 's/^entryPoints:/&\\n  ssh:\\n    address: \":22\"/'" + FILE + INSTALL))
                    .contains("is held by sshd", "nothing was changed");
            assertThat(whileRequested(edited, "sed -i 's/\":22\"/\":2222\"/'" + FILE + INSTALL))
                    .contains("restart traefik")
                    .doesNotContain("FAILED");
            assertThat(whileRequested(edited, INSTALL + " --entry-points http,https"))
                    .contains("of the container blog still names websecure", "nothing was changed");
            assertThat(whileRequested(edited, "docker rm -f blog; " + INSTALL + " --entry-points http,https"))
                    .contains("restart traefik")
                    .doesNotContain("FAILED");
            assertThat(edited.sh("cd /etc/bolabaden; cat watcher.yaml traefik/dynamic/bolabaden.yaml"))
                    .doesNotContain("websecure");
        }
    }

    private static void start(DockerHost host, String name) {
        host.sh("""
                docker run -d --name %1$s -l traefik.enable=true -l 'traefik.http.routers.%1$s.rule=Host(`%1$s.example.org`)' \\
                    -l traefik.http.routers.%1$s.entrypoints=websecure -l traefik.http.services.%1$s.loadbalancer.server.port=80 nginx:1.31
                """.formatted(name));
    }

    /** Returns what the script prints, and asserts that each request was served meanwhile. */
    private static String whileRequested(DockerHost host, String script) {
        String said = host.run("""
                curl -sk -m 20 --noproxy '*' --rate 10/s --http1.1 -H 'Connection: close' --resolve %1$s:443:%2$s \\
                    -w '%%{stderr}%%{http_code}\\n' 'https://%1$s/?[1-6000]' >/dev/null 2>/run/statuses &
                { %3$s; } 2>&1
                kill $!
                """.formatted(SITE, host.address(), script)).said();
        assertThat(host.sh("uniq -c /run/statuses")).as(said).matches(" *[0-9]+ 200\n");
        return said;
    }
}
