package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Alerts, DNS, a login for all sites, a shared middleware and git over SSH are set up on node1 alone, and hold at every
 * node.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConfiguredOnce {
    private static final String SHARED = "/etc/bolabaden/traefik/dynamic/shared.yaml";
    private static final String STATIC = "/etc/bolabaden/traefik/traefik.yml";
    private static final String EDITS = """
            cd /etc/bolabaden
            echo %s | install -m 640 -g 65532 /dev/stdin secrets/phone
            echo 'notify: [{name: phone, ntfy: {url_file: secrets/phone}}]' >>watcher.yaml
            echo "ann:$(openssl passwd -apr1 sesame)" >traefik/users
            cat >traefik/dynamic/shared.yaml <<END
            http:
              middlewares:
                gate: {basicAuth: {usersFile: /etc/traefik/users}}
                stamp: {headers: {customResponseHeaders: {X-Stamp: first}}}
            END
            sed -i 's/tls: {}}/tls: {}, middlewares: [gate@file]}/' traefik/traefik.yml
            """;
    // No image has an sshd, so the container passes its port 22 on to that of its host.
    private static final String GIT = """
            name: git
            services:
              git:
                image: stand-in/haproxy
                restart: always
                entrypoint: [sh, -c, 'printf "listen ssh\\n bind :22\\n maxconn 50\\n server host 10.8.0.1:22\\n" >/tmp/cfg; exec haproxy -n 99 -f /tmp/cfg']
                ports: ["10.8.0.1:12222:22"]
                labels: {outrider.tcp.public: "2222:22"}
            """;

    // Three hosts share this machine, and each would start a JVM every ten seconds.
    static final String LIGHT_HEALTH_CHECK = """
            echo 'services: {outrider: {healthcheck: {test: [CMD, bash, -c, ": </dev/tcp/${NODE_ADDRESS}/9180"]}}}' \
            >/etc/bolabaden/compose.override.yaml
            """;

    private static DockerHosts hosts;
    private static Reader reader;
    private static Onlookers phone;
    private static List<DockerHost> nodes;

    @BeforeAll
    static void aFleetOfTwoAndASpareHost() throws IOException {
        hosts = new DockerHosts();
        reader = new Reader(Checkout.on(hosts).directory(), hosts);
        phone = new Onlookers(hosts, "https://wiki.example.org/");
        nodes = List.of(hosts.up(1), hosts.up(2), hosts.up(3));
        nodes.forEach(node -> node.sh("ip address add " + publicAddress(node) + "/32 dev wg0"));
        if (Nodes.JVM) {
            nodes.forEach(node -> node.sh(LIGHT_HEALTH_CHECK));
        }
        reader.follow(node(1), ManualSection.MAKE_THE_FLEET);
    }

    @AfterAll
    static void down() throws IOException {
        try (DockerHosts _ = hosts;
                Onlookers _ = phone) {
            nodes.forEach(node -> System.out.println(node.run("outrider status").said()));
        }
    }

    private static DockerHost node(int number) {
        return nodes.get(number - 1);
    }

    private static String publicAddress(DockerHost node) {
        return node.address().replace("10.8.0.", "10.99.0.10");
    }

    private static void start(DockerHost node, String composeFile) {
        node.sh("docker compose -f - up -d <<'END'\n" + composeFile + "END");
    }

    private static String type(DockerHost node, String command, int exit) {
        long began = System.nanoTime();
        Debian.Ended ended = reader.tries(node, "sudo outrider " + command);
        System.out.printf("figure: %s: %.0f s%n%s", command, (System.nanoTime() - began) / 1e9, ended.said());
        assertThat(ended.exit()).as(ended.said()).isEqualTo(exit);
        return ended.said();
    }

    private static String asClient(String script) {
        return Debian.run(
                        60,
                        hosts.network()
                                .on(DockerHosts.CLIENT, List.of("bash", "-c", script))
                                .toArray(String[]::new))
                .said()
                .strip();
    }

    private static void eventually(ThrowingRunnable assertions) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(assertions);
    }

    private static void assertWiki(DockerHost node, String stamp) {
        String curl =
                "curl -sS -m 9 -o /dev/null -w '%%{http_code} %%header{x-stamp}' --cacert %s --resolve '*:443:%s' https://wiki.example.org/"
                        .formatted(hosts.internet().root(), publicAddress(node));
        eventually(() -> assertThat(asClient(curl + ";" + curl + " -u ann:sesame"))
                .as(node.name())
                .isEqualTo("401 200 " + stamp));
    }

    private static String settingsOf(DockerHost node) {
        return node.sh("cat /etc/bolabaden/{watcher.yaml,haproxy/base.cfg} " + STATIC + " " + SHARED);
    }

    @Test
    @Order(1)
    void statusNamesTheDriftAndOneCommandEndsIt() {
        reader.type(
                node(1),
                ManualSection.DYNAMIC_UPDATES
                        .steps()
                        .getFirst()
                        .replace(
                                "outrider.key", hosts.internet().records().key().toString()));
        String dns = ManualSection.DYNAMIC_UPDATES
                .file()
                .replace("10.8.0.53", PublicDns.ADDRESS)
                .replace("198.51.100.11", publicAddress(node(1)));
        node(1).sh(EDITS.formatted(Onlookers.TOPIC) + "cat >>watcher.yaml <<'END'\n" + dns + "END");
        start(node(1), GIT);
        start(node(1), ManualSection.DATABASE.file());
        node(1).sh("/var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh");
        eventually(
                () -> assertThat(node(2).run("outrider status").said()).contains("gate@file", "sudo outrider apply"));
        String before = node(2).sh("cat " + STATIC);

        assertThat(type(node(1), "apply --dry-run", 0))
                .contains(
                        "+ entryPoints.websecure.http.middlewares: gate@file",
                        "add secrets/phone",
                        "gets no DNS record")
                .doesNotContain(Onlookers.TOPIC, "$apr1$");
        assertThat(node(2).sh("cat " + STATIC)).isEqualTo(before);
        type(node(1), "apply --public-address node2=" + publicAddress(node(2)), 0);

        assertThat(node(2).run("outrider status").said()).doesNotContain("outrider apply");
    }

    @Test
    @Order(2)
    void aThirdHostGetsAllAndAClientGetsTheSameFromEachNode() {
        type(node(1), "node add root@10.8.0.3 --public --public-address " + publicAddress(node(3)), 0);
        start(
                node(3),
                "name: wiki\n" + ManualSection.START_A_CONTAINER.file()
                        + "      traefik.http.routers.wiki.middlewares: stamp@file\n");

        for (DockerHost node : nodes) {
            assertWiki(node, "first");
            eventually(() -> assertThat(asClient("""
                    GIT_SSH_COMMAND='ssh -F none -i %1$s/hosts/ssh/root -o UserKnownHostsFile=%1$s/hosts/ssh/known_hosts -o BatchMode=yes' \
                    git ls-remote ssh://root@%2$s:2222%1$s/outrider HEAD
                    """.formatted(hosts.directory(), publicAddress(node))))
                    .containsPattern("[0-9a-f]{40}\tHEAD"));
            assertThat(asClient(": </dev/tcp/" + publicAddress(node) + "/5432")).contains("refused");
            node.sh(": </dev/tcp/" + node.address() + "/5432");
            assertThat(asClient("dig +short @" + PublicDns.ADDRESS + " wiki.example.org"))
                    .contains(publicAddress(node));
            type(node, "notify --test", 0);
            eventually(() -> assertThat(node.run("outrider status").said()).contains("All is well"));
        }
    }

    @Test
    @Order(3)
    void aBrokenEditChangesNoOtherNode() {
        List<String> before = nodes.stream().map(ConfiguredOnce::settingsOf).toList();

        node(1).sh("sed -i s/gate@file/gaet@file/ " + STATIC);
        assertThat(type(node(1), "apply", 1)).contains("gaet@file", "nothing was changed");
        node(1).sh("sed -i 's/gaet@file/gate@file/; s/idleTimeout: 180s/idleTimeout: soon/' " + STATIC);
        assertThat(type(node(1), "apply", 1)).contains("node1.example.org is put back", "traefik.yml.rejected");
        node(1).sh("sed -i s,/users,/missing, " + SHARED);
        try {
            eventually(() -> assertThat(node(1).run("outrider status").exit()).isOne());
            assertThat(type(node(1), "apply", 1)).contains("node1.example.org got worse, so no other node was changed");
        } finally {
            node(1).sh("sed -i s,/missing,/users, " + SHARED);
        }

        assertThat(nodes).map(ConfiguredOnce::settingsOf).isEqualTo(before);
    }

    @Test
    @Order(4)
    void aNodeThatGetsWorseIsPutBack() {
        String before = settingsOf(node(3));
        node(1).sh("sed -i s/stamp:/renamed:/ " + SHARED);
        try {
            assertThat(type(node(1), "apply", 1)).contains("wiki.example.org", "node3.example.org is put back");
        } finally {
            node(1).sh("sed -i s/renamed:/stamp:/ " + SHARED);
        }

        assertThat(settingsOf(node(3))).isEqualTo(before);
        assertWiki(node(3), "first");
    }

    @Test
    @Order(5)
    void anUnreachableNodeIsNamedAndCatchesUpAtTheNextRunFromAnyNode() {
        node(1).sh("sed -i s/first/second/ " + SHARED);
        node(3).sh("iptables -I INPUT -p tcp --dport 22 -j DROP");
        assertThat(type(node(1), "apply", 1))
                .contains("node2.example.org is up to date", "node3.example.org was left out");
        node(3).sh("iptables -D INPUT -p tcp --dport 22 -j DROP");
        assertThat(type(node(3), "apply --dry-run", 0)).contains("no other node would change");

        type(node(2), "apply", 0);

        nodes.forEach(node -> assertWiki(node, "second"));
    }

    @Test
    @Order(6)
    void aContainersForgedAddressIsRefused() {
        new ForgedAddress(node(2), node(3)).isRefusedAlsoAfterRestarts();
    }
}
