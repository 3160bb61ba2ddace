package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.deployment.ManualPage;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.rig.TypedCommand;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A PostgreSQL client keeps {@code db:5432} while its database is on another node and moves, by the words of the
 * manual.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class ADatabaseOnAnotherNode {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Pattern PLACE = Pattern.compile("# (/srv/\\w+)/compose.yaml on (node\\d)\\n");
    private static final String APPLICATION = "docker exec -e PGCONNECT_TIMEOUT=3 app-app-1 ";
    private static final String READ = APPLICATION + "psql -Atc 'select note from notes'";

    private static Nodes nodes;
    private static List<DockerHost> all;
    private static DockerHost client;

    @BeforeAll
    static void threeNodesWithPublicAddresses() throws IOException {
        nodes = new Nodes();
        all = nodes.three();
        client = nodes.node(2);
        all.forEach(ADatabaseOnAnotherNode::givePublicAddress);
        System.out.println("figure: Docker " + client.sh("docker version -f '{{.Server.Version}}'"));
    }

    @AfterAll
    static void down() throws IOException {
        nodes.close();
    }

    private static String publicAddress(DockerHost node) {
        return node.address().replace("10.8.0.", "198.51.100.1");
    }

    private static void givePublicAddress(DockerHost node) {
        node.sh("mkdir -p /usr/local/srv; ip addr replace " + publicAddress(node) + "/24 dev wg0");
    }

    private static DockerHost named(String name) {
        return all.stream()
                .filter(node -> node.name().startsWith(name))
                .findFirst()
                .orElseThrow();
    }

    /** The hosts share the machine's /srv, and each has its own /usr/local. */
    private static String onOwnDisk(String text) {
        return text.replace(" /srv", " /usr/local/srv");
    }

    /** Returns the command's output, followed by its exit code unless that is 0. */
    private static String type(DockerHost node, String command) {
        var ended = nodes.reader().tries(node, "exec 2>&1; set -o pipefail\n" + onOwnDisk(command));
        return ended.said() + (ended.exit() == 0 ? "" : "\nexit " + ended.exit());
    }

    /** Types the command again until its output is right, since a change takes a moment to reach all nodes. */
    private static void awaitOutput(DockerHost node, String command, Consumer<String> assertions) {
        try {
            await(command + " on " + node)
                    .atMost(TIMEOUT)
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertions.accept(type(node, command)));
        } catch (ConditionTimeoutException never) {
            all.forEach(one -> System.out.println(one.run("""
                    exec 2>&1; hostname; outrider status; docker ps -a; grep tcp_bind /etc/bolabaden/watcher.yaml
                    for name in bolabaden-outrider-1 bolabaden-haproxy-1 db-db-1; do docker logs --tail 15 $name; done
                    """).said()));
            throw never;
        }
    }

    private static void awaitWords(DockerHost node, String command, String... words) {
        awaitOutput(node, command, said -> assertThat(said).contains(words));
    }

    private static void theApplicationReadsItsData() {
        awaitOutput(client, READ, said -> assertThat(said).isEqualTo("hello\n"));
    }

    private static void follow(ManualSection section) {
        for (ManualPage.Example example : section.examples()) {
            Matcher place = PLACE.matcher(example.text());
            if (place.lookingAt()) {
                named(place.group(2))
                        .sh(onOwnDisk("mkdir -p %1$s; tee %1$s/compose.yaml <<'END'\n%2$sEND"
                                .formatted(place.group(1), example.text())));
            }
            for (TypedCommand typed : TypedCommand.of(example.text())) {
                awaitOutput(
                        named(typed.machine()),
                        typed.command(),
                        said -> assertThat(typed.matches(said))
                                .as(typed.withOutput(said))
                                .isTrue());
            }
        }
    }

    @Test
    @Order(1)
    void theApplicationOnNode2WritesToTheDatabaseOnNode1() {
        follow(ManualSection.DATABASE);

        theApplicationReadsItsData();
        for (DockerHost node : all) {
            for (String network : List.of("bridge", "host")) {
                awaitWords(
                        node,
                        "docker run --rm --network " + network
                                + " --add-host db:host-gateway postgres:17 pg_isready -h db",
                        "accepting connections");
            }
        }
    }

    @Test
    @Order(2)
    void theFleetsRedisIsReachedInTheSameWay() {
        awaitWords(
                client,
                "docker run --rm --network app_default --add-host redis:host-gateway"
                        + " -e REDISCLI_AUTH=$(cat /etc/bolabaden/secrets/redis_password) stand-in/redis redis-cli -h redis set greeting hello",
                "OK");
    }

    @Test
    @Order(3)
    void noSuchPortIsOpenAtAPublicAddress() {
        for (DockerHost node : all) {
            DockerHost stranger = all.get((all.indexOf(node) + 1) % all.size());
            String open = stranger.sh("""
                    for port in 443 5432 6379 15432; do
                        if socat -u /dev/null TCP:%s:$port,connect-timeout=3 2>/dev/null; then echo $port; fi
                    done
                    """.formatted(publicAddress(node)));

            assertThat(open.lines()).as(node.name()).containsExactly("443");
        }
    }

    @Test
    @Order(4)
    void aSiteSeesAnAddressThatDependsOnTheNodeThatTheContainerMeets() {
        named("node3").sh("""
                docker run -d --restart always --name mirror -l traefik.enable=true -l 'traefik.http.routers.mirror.rule=Host(`mirror.example.org`)' \\
                    -l traefik.http.services.mirror.loadbalancer.server.port=80 nginx:1.31 sh -c \\
                    'echo "server { listen 80; return 200 \\$http_x_real_ip; }" >/etc/nginx/sites-enabled/default; exec nginx -g "daemon off;"'
                """);
        String own = client.sh(APPLICATION + "hostname -i").strip();

        isSeenAs("198.51.100.12", own);
        isSeenAs("172.17.0.1", own);
        isSeenAs("198.51.100.11", "198.51.100.12");
        isSeenAs("198.51.100.13", "198.51.100.12");
        // The firewall rules against IP spoofing replace node2's trusted address.
        isSeenAs("10.8.0.3", "172.17.0.254");
    }

    private static void isSeenAs(String met, String seen) {
        awaitOutput(
                client,
                APPLICATION + "/usr/bin/curl -sSk -m 5 --resolve mirror.example.org:443:" + met
                        + " https://mirror.example.org/",
                said -> assertThat(said).isEqualTo(seen));
    }

    @Test
    @Order(5)
    void theDatabaseAndASiteMoveToNode3WithTheirDataAndTheApplicationStaysAsItIs() {
        String application =
                "cat /usr/local/srv/app/compose.yaml; docker inspect -f '{{.Id}} {{.State.StartedAt}}' app-app-1";
        String before = client.sh(application);

        follow(ManualSection.BEFORE_THE_MOVES);
        follow(ManualSection.MOVE_AN_APPLICATION);
        follow(ManualSection.MOVE_A_DATABASE);
        follow(ManualSection.AFTER_THE_MOVES);

        assertThat(client.sh(application)).isEqualTo(before);
        all.forEach(node -> awaitWords(node, "outrider status", "All is well"));
    }

    @Test
    @Order(6)
    void theHostsFirewallIsACauseWhoseRemedyWorks() {
        client.sh("iptables -A INPUT -i br-+ -j REJECT");
        try {
            assertThat(type(client, READ)).contains("exit 2");
            awaitWords(client, "outrider status", "this node's containers cannot reach db");
            String explained = type(client, "outrider explain db");
            System.out.print(explained);

            client.sh(explained.replaceFirst("(?s).*Open the port: sudo (.*?), and save the rules.*", "$1"));

            theApplicationReadsItsData();
            assertThat(type(client, "outrider status")).doesNotContain("cannot reach db");
        } finally {
            client.sh("iptables -D INPUT -i br-+ -j REJECT");
        }
    }

    @Test
    @Order(7)
    void aFirewallBeforeThePublishedPortIsACause() {
        String rule = " DOCKER-USER -s 10.8.0.2 -p tcp --dport 5432 -j DROP";
        named("node3").sh("iptables -I" + rule);
        try {
            awaitWords(client, "outrider status", "db has a port on node3.example.org that this node does not reach");
        } finally {
            named("node3").sh("iptables -D" + rule);
        }
        theApplicationReadsItsData();
    }

    @Test
    @Order(8)
    void aNodeWithTheSettingsOfAnEarlierReleaseIsToldAndGetsDockersAddressFromTheInstaller() {
        client.sh("sed -i 's/^  tcp_bind: .*/  tcp_bind: \"10.8.0.2\"/' /etc/bolabaden/watcher.yaml");
        awaitWords(client, "outrider explain db", "HAProxy does not listen at Docker's address 172.17.0.1");
        awaitWords(client, READ, "Connection refused");

        nodes.reader().type(client, "sudo /var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh --no-input 2>&1");

        theApplicationReadsItsData();
    }

    @Test
    @Order(9)
    void theApplicationWorksWithAllOutridersKilled() {
        all.forEach(node -> node.sh("docker kill bolabaden-outrider-1"));

        for (int second = 0; second < 15; second++) {
            assertThat(type(client, "sleep 1; " + READ)).isEqualTo("hello\n");
        }
        assertThat(all).noneMatch(node -> node.isRunning("bolabaden-outrider-1"));
    }

    @Test
    @Order(10)
    void theApplicationWorksAfterAPowerFailureOfAllNodesFirstWithoutOutriderAndThenWithIt() {
        all.forEach(node -> node.sh("docker update --restart no bolabaden-outrider-1"));
        all.forEach(DockerHost::crash);
        all.forEach(DockerHost::boot);

        theApplicationReadsItsData();
        for (DockerHost node : all) {
            awaitWords(
                    node,
                    "docker run --rm --add-host db:host-gateway postgres:17 pg_isready -h db",
                    "accepting connections");
        }
        assertThat(all).noneMatch(node -> node.isRunning("bolabaden-outrider-1"));

        all.forEach(node -> node.sh("docker start bolabaden-outrider-1"));
        awaitWords(client, "outrider explain db", "→ node3.example.org:15432");
        theApplicationReadsItsData();
        all.forEach(ADatabaseOnAnotherNode::givePublicAddress);
        noSuchPortIsOpenAtAPublicAddress();
    }

    /**
     * node1 has the old copy from before the move, and another project. Both have the table, and so would acknowledge a
     * write.
     */
    @Test
    @Order(11)
    void everyAcknowledgedWriteIsInTheOneDatabaseBesideAStrayCopyAndASecondProject() {
        DockerHost strays = named("node1");
        DockerHost holder = named("node3");
        strays.sh(onOwnDisk("""
        mkdir /srv/blog; sed 's/^name: db/name: blog/; s/15432/15433/' /srv/db/compose.yaml | tee /srv/blog/compose.yaml
        for project in db blog; do docker compose -f /srv/$project/compose.yaml up -d; done
        """));
        createTable(holder, "db-db-1");
        createTable(strays, "db-db-1");
        createTable(strays, "blog-db-1");
        awaitCause(client, "a second copy of db on node1.example.org is denied traffic");
        NumberedWrites writes = new NumberedWrites(all);
        writes.start();
        writes.awaitMore(all);

        holder.sh("docker stop db-db-1");
        all.forEach(node -> awaitCause(node, "db is down"));
        holder.sh("docker start db-db-1");
        writes.assertAllAreOn(holder, "a restart");

        all.forEach(node -> node.sh("docker update --restart always bolabaden-outrider-1"));
        all.forEach(DockerHost::crash);
        strays.boot();
        client.boot();
        awaitWords(strays, "cat /var/lib/bolabaden/outrider/owners.json", holder.name());
        holder.boot();
        writes.assertAllAreOn(holder, "a power cut of all");

        all.forEach(node -> awaitOverview(
                node, said -> assertThat(said).contains("a second copy of db").doesNotContain("no direct link")));
        String rule = " INPUT -s " + holder.address() + " -j DROP";
        strays.sh("iptables -I" + rule);
        awaitCause(strays, "no direct link");
        writes.awaitMore(List.of(client, holder));
        strays.sh("iptables -D" + rule);
        writes.assertAllAreOn(holder, "a cut link");

        holder.sh(onOwnDisk("docker compose -f /srv/db/compose.yaml down --timeout 120"));
        strays.sh(
                onOwnDisk("docker compose -f /srv/db/compose.yaml down; docker compose -f /srv/db/compose.yaml up -d"));
        awaitCause(client, "the copy of db on node1.example.org is denied traffic");
        holder.sh(onOwnDisk("docker compose -f /srv/db/compose.yaml up -d"));
        writes.assertAllAreOn(holder, "an update of both copies");

        moveToNode2(holder);
        writes.assertAllAreOn(client, "a move");
        assertThat(NumberedWrites.rows(strays, "db-db-1")).isEmpty();
        assertThat(NumberedWrites.rows(strays, "blog-db-1")).isEmpty();
    }

    private static void createTable(DockerHost node, String container) {
        awaitWords(node, NumberedWrites.sql(container, "create table if not exists writes (id text)"), "CREATE TABLE");
    }

    private static void awaitOverview(DockerHost node, Consumer<String> assertions) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertions.accept(node.api("/api/v1/overview").toString()));
    }

    private static void awaitCause(DockerHost node, String words) {
        awaitOverview(node, said -> assertThat(said).contains(words));
    }

    private static void moveToNode2(DockerHost from) {
        assertThat(type(from, """
        set -e
        tar -C /srv -c db | ssh root@10.8.0.2 tar -C /srv -x
        ssh -n root@10.8.0.2 'sed -i s/10.8.0.3:/10.8.0.2:/ /srv/db/compose.yaml; docker compose -f /srv/db/compose.yaml create'
        docker compose -f /srv/db/compose.yaml down --timeout 120
        docker run --rm -v db_data:/data:ro debian:bookworm-slim tar -C /data -c . |
            ssh root@10.8.0.2 docker run --rm -i -v db_data:/data debian:bookworm-slim tar -C /data --numeric-owner -x
        """)).doesNotContain("\nexit ");
        client.sh(onOwnDisk("docker compose -f /srv/db/compose.yaml up -d"));
    }
}
