package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.rig.TypedCommand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * A host with 1 GB of memory and no swap compiles and runs the sidecar alone by the manual's commands. With
 * {@code -Doutrider.sidecar.prebuilt=true} and the JVM build under test, the image takes that build instead.
 */
@Order(0)
class TheSidecarAlone {
    private static final String FOLDER = "helm-free-deploy/sidecar";
    private static final String STATUS = "docker compose exec outrider outrider status";
    // What a kernel and a system leave of 1 GB.
    private static final String MEGABYTES = "800";
    private static final int WRITES = 60;

    private DockerHosts hosts;
    private DockerHost host;
    private Path checkout;

    @AfterEach
    void down() {
        if (hosts == null) {
            return;
        }
        try {
            if (host != null) {
                System.out.print(tries(STATUS + "; docker ps -a; docker compose logs --tail 30 outrider haproxy"));
            }
        } finally {
            hosts.close();
        }
    }

    @Test
    void itRunsIsScrapedAndCarriesARedisClientThroughAFailover() throws IOException {
        aSmallHost();

        long began = System.currentTimeMillis();
        host.sh("exec 2>&1; cd " + checkout + "\n"
                + ManualSection.SIDECAR_ALONE.steps().getFirst());
        System.out.printf("figure: the first start: %d s%n", (System.currentTimeMillis() - began) / 1_000);
        shownIn(ManualSection.SIDECAR_ALONE).forEach(looking -> soon().untilAsserted(() -> printsWhatIsShown(looking)));
        assertThat(tries("curl -s http://127.0.0.1:8090/")).startsWith("served by");
        assertThat(tries("curl -s http://127.0.0.1:9180/")).contains("All is well");
        assertThat(tries(commandIn("config/services.yaml")))
                .contains("no mistake found")
                .doesNotContain("warning");

        shownIn(ManualSection.SIDECAR_FAILOVER).forEach(this::printsWhatIsShown);
        String counted = theClientWroteThroughTheFailover();

        // HAProxy's own check would find the new primary too, so Outrider's part needs its own evidence.
        awaitScraped("outrider_sentinel_primary{address=~\".*:639[23]\"} == 1");
        awaitScraped("outrider_haproxy_commands_total{result=\"success\"} > 0");
        awaitOutput("docker compose exec redis1 redis-cli -p 6391 get visits", counted + "\n");
        awaitOutput(STATUS, "All is well");
        assertThat(host.sh("docker inspect -f '{{.Name}} {{.RestartCount}} {{.State.OOMKilled}}' $(docker ps -aq)")
                        .lines())
                .allMatch(line -> line.endsWith(" 0 false"));

        servesTheOwnersServerAtPort80(ManualSection.SIDECAR_FOLDER.steps().getFirst());
        reloadsAsHaproxysFileSays();
    }

    /** Returns the last number that the manual's client was told. */
    private String theClientWroteThroughTheFailover() {
        List<String> responses = soon().until(
                        () -> tries("docker compose exec sentinel1 grep . /tmp/writes")
                                .lines()
                                .toList(),
                        lines -> lines.size() == WRITES);
        List<Integer> counts = responses.stream()
                .filter(line -> line.matches("\\d+"))
                .map(Integer::valueOf)
                .toList();
        System.out.printf("figure: %d of %d writes failed in the failover%n", WRITES - counts.size(), WRITES);

        assertThat(String.join("\n", responses) + "\n")
                .as("the writes fail for one short time, and none reaches a replica")
                .matches("(\\d+\n)+((Error|NOREPLICAS).*\n){1,20}(\\d+\n)+");
        assertThat(counts).as("the new primary has the old one's count").isSorted();
        return responses.getLast();
    }

    /** Returns the first command that a comment of the file tells its reader to type. */
    private String commandIn(String name) throws IOException {
        return Files.readString(file(name)).replaceFirst("(?s).*?(docker compose [^\n]*).*", "$1");
    }

    private void aSmallHost() throws IOException {
        hosts = new DockerHosts();
        checkout = Checkout.on(hosts).directory();
        hosts.tool(30, "memory", "small.example.org", MEGABYTES);
        host = hosts.up(1, "small.example.org");
        host.sh("""
                cd %s
                for line in $(sed -n 's/^ *image: //p' compose.yaml example.yaml); do
                    docker tag "stand-in/$(basename "${line%%:*}")" "$line"
                done
                """.formatted(checkout.resolve(FOLDER)));
        if (Boolean.getBoolean("outrider.sidecar.prebuilt")) {
            Files.writeString(file("compose.override.yaml"), "services: {outrider: {build: {target: prebuilt}}}\n");
        } else {
            host.sh("rm -r " + checkout.resolve("target"));
            host.giveMavensFiles();
        }
    }

    private void servesTheOwnersServerAtPort80(String commands) throws IOException {
        host.sh("docker run -d --hostname shop -p 3000:80 docker.io/library/nginx:1.31");
        edit("compose.yaml", "(?m)^include:.*", "");
        edit(
                "config/haproxy.cfg",
                "(?s)listen web.*",
                "listen shop\n bind :80\n mode http\n server one 10.8.0.1:3000 check\n");
        edit("config/services.yaml", "(?s)http:.*", "");
        edit("config/watcher.yaml", "127.0.0.1", host.address());

        host.sh(inFolder(commands));

        awaitOutput("curl -s http://10.8.0.1/", "served by shop");
        awaitOutput(STATUS, "All is well");
        assertThat(host.api("/api/v1/services").toString()).contains("shop").doesNotContain("redis-main");
        assertThat(tries("docker ps -a -f name=sidecar --format '{{.Names}}'").lines())
                .containsExactlyInAnyOrder("sidecar-haproxy-1", "sidecar-outrider-1");
    }

    private void reloadsAsHaproxysFileSays() throws IOException {
        String reload = commandIn("config/haproxy.cfg");
        edit("config/haproxy.cfg", " level admin", "");
        host.sh(inFolder(reload));
        String remedy = awaitOutput(STATUS, "below level admin");

        edit("config/haproxy.cfg", "stats socket /.*", remedy.replaceFirst("(?s).*'(stats socket [^']*)'.*", "$1"));
        host.sh(inFolder(reload));
        awaitOutput(STATUS, "All is well");
    }

    /** The section's commands with their output. Their prompt names no machine. */
    private static List<TypedCommand> shownIn(ManualSection section) {
        return TypedCommand.of(section.blocks("console").getFirst().replaceAll("(?m)^\\$ ", "node1$0"));
    }

    private void printsWhatIsShown(TypedCommand typed) {
        String said = host.sh(inFolder(typed.command()));
        System.out.print(typed.withOutput(said));
        assertThat(typed.matches(said)).as(typed.withOutput(said)).isTrue();
    }

    private void awaitScraped(String query) {
        awaitOutput("curl -s 127.0.0.1:9099/api/v1/query --data-urlencode 'query=" + query + "'", "\"value\"");
    }

    private String awaitOutput(String command, String part) {
        return soon().until(() -> tries(command), said -> said.contains(part));
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(2));
    }

    private String tries(String commands) {
        return host.run(inFolder(commands)).said();
    }

    private String inFolder(String commands) {
        return "exec 2>&1 </dev/null; cd " + checkout.resolve(FOLDER) + "\n" + commands;
    }

    private void edit(String name, String pattern, String replacement) throws IOException {
        Files.writeString(file(name), Files.readString(file(name)).replaceFirst(pattern, replacement));
    }

    private Path file(String name) {
        return checkout.resolve(FOLDER).resolve(name);
    }
}
