package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.ContainerScript;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Two installed nodes offer tcp services at Docker's own address, and name what keeps a client from them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
@Tag("long")
class ServiceByNameIT {
    private static final String DOCKER = ContainerScript.HOST_GATEWAY;
    private static final int PUBLISHED = 15432;

    @AutoClose
    private static Fleet fleet;

    private static FleetNode owner;
    private static FleetNode other;

    @BeforeAll
    static void twoNodes(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, 2).install(new Installer().with("--set", "DOCKER_ADDRESS=" + DOCKER));
        owner = fleet.node(1);
        other = fleet.node(2);
        owner.serveContainers(PUBLISHED);
        // A database of the host's own, as Debian's package sets it up.
        other.serveContainers(new InetSocketAddress("127.0.0.1", 5432));
        fleet.services("tcp: {cache: {port: 6379, backends: ['alder:%d']}}".formatted(PUBLISHED));
        owner.docker().run(labelled("db", 5432).publishedAt(PUBLISHED));
        fleet.start();
    }

    private static Container labelled(String name, int port) {
        return new Container(name, "172.18.9.2", Map.of("outrider.tcp", port + ":" + EchoApplication.PORT));
    }

    /** Returns the status that a client on the other node gets, or 000 for no response. */
    private static String answerAt(String address, int port) {
        return Commands.on(
                        fleet,
                        other.name(),
                        List.of(
                                "curl",
                                "-s",
                                "--noproxy",
                                "*",
                                "-m",
                                "5",
                                "-o",
                                "/dev/null",
                                "-w",
                                "%{http_code}",
                                "http://" + address + ":" + port))
                .text();
    }

    private static void awaitAnswer(int port) {
        Reports.eventually(() -> assertThat(answerAt(DOCKER, port)).isEqualTo("200"));
    }

    private static void awaitCause(String... words) {
        Reports.eventually(() -> assertThat(
                        Reports.overview(other).path("causes").valueStream().map(Object::toString))
                .anySatisfy(cause -> assertThat(cause).contains(words)));
    }

    @Test
    @Order(1)
    void aServiceAnswersAtThePrivateAddressAndAtDockersAndAtNoOther() {
        for (int port : List.of(5432, 6379)) {
            awaitAnswer(port);
            assertThat(answerAt(other.privateAddress(), port)).isEqualTo("200");
            assertThat(answerAt(other.publicAddress(), port)).isEqualTo("000");
        }
    }

    @Test
    @Order(2)
    void discoveredAndExplainShowTheLineToCopy() {
        assertThat(other.outrider().run("discovered").text())
                .containsPattern("db +runs on alder, defined by outrider.tcp")
                .containsPattern("cache +runs on alder, defined by services.yaml")
                .contains("connect to db:5432", "extra_hosts: [\"db:host-gateway\"]", "connect to cache:6379")
                .doesNotContain("no node has a route from container labels", "✕");
        assertThat(other.outrider().run("explain", "db").text()).contains("extra_hosts: [\"db:host-gateway\"]");
    }

    @Test
    @Order(3)
    void aPortThatAFirewallClosesIsACause() {
        String rule = " INPUT -s %s -p tcp --dport %d -j REJECT".formatted(other.privateAddress(), PUBLISHED);
        Commands.iptables(fleet, owner, "-I" + rule);
        other.write("etc/bolabaden/closed-ports", "6379\tthis host's firewall closes it\tsudo ufw allow 6379\n");

        awaitCause("db has a port on alder that this node does not reach", "pass TCP port " + PUBLISHED);
        awaitCause("this node's containers cannot reach cache", "sudo ufw allow 6379");
        assertThat(Reports.overview(other).toString()).doesNotContain("db is down: no healthy backend");
        assertThat(other.outrider()
                        .json("/api/v1/services/db")
                        .at("/from_containers/faults")
                        .toString())
                .contains("gets no connection");

        Commands.iptables(fleet, owner, "-D" + rule);
        awaitAnswer(5432);
    }

    @Test
    @Order(4)
    void aFurtherAddressNeedsNoRestart() {
        other.installed()
                .watcher()
                .change(tree -> tree.withArray("/haproxy/tcp_bind").add("127.0.0.9"));

        Reports.eventually(() -> assertThat(answerAt("127.0.0.9", 6379)).isEqualTo("200"));
        assertThat(other.outrider().get("/api/v1/events").body()).doesNotContain("restart_needed");
    }

    @Test
    @Order(5)
    void aLabelOrAKeyMakesOnePortPublicUntilItIsRemoved() {
        String services =
                "tcp: {mail: {port: 2525, public: %2$s, backends: ['alder:%1$d']}, git: {port: 2222, public: %2$s, backends: ['alder:%1$d']}, cache: {port: 6379, backends: ['alder:%1$d']}}";
        other.serveContainers(new InetSocketAddress("127.0.0.1", 2525));

        fleet.services(services.formatted(PUBLISHED, true));
        owner.docker()
                .run(new Container("mqtt", "172.18.9.2", Map.of("outrider.tcp.public", "8883:" + EchoApplication.PORT))
                        .publishedAt(PUBLISHED));

        for (String address : List.of(owner.publicAddress(), other.publicAddress(), "[::1]")) {
            Reports.eventually(() -> assertThat(List.of(answerAt(address, 2222), answerAt(address, 8883)))
                    .containsOnly("200"));
            assertThat(List.of(answerAt(address, 5432), answerAt(address, 6379)))
                    .containsOnly("000");
        }
        awaitCause("mail is not served on this node");
        assertThat(other.outrider().run("discovered").text()).contains("public at port 8883");
        assertThat(other.directory().resolve("etc/bolabaden/haproxy/conf.d/outrider.cfg"))
                .content()
                .as("what check-firewall.sh reads")
                .contains("\n# Port 8883 is public.\n");
        other.write(
                "etc/bolabaden/closed-ports", "8883\tthis host's firewall closes it\tsudo ufw allow 8883\tpublic\n");
        awaitCause("clients cannot reach mqtt at this node");

        fleet.services(services.formatted(PUBLISHED, false));

        Reports.eventually(
                () -> assertThat(answerAt(other.publicAddress(), 2222)).isEqualTo("000"));
        awaitAnswer(2222);
    }

    @Test
    @Order(6)
    void theServicesAnswerWithoutAnyOutrider() {
        fleet.nodes().forEach(node -> node.outrider().kill());

        awaitAnswer(5432);
        awaitAnswer(6379);
    }
}
