package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bolabaden.outrider.deployment.Bootstrapped;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node as bootstrap.sh makes it: what it wrote is understood, and HAProxy and Outrider find each other from nothing.
 */
@Timeout(600)
class DeployedNodeIT {
    @TempDir
    Path directory;

    private Process haproxy;
    private Sidecar sidecar;
    private TraefikProcess traefik;

    @AfterEach
    void stop() throws InterruptedException {
        if (sidecar != null) {
            sidecar.close();
        }
        if (traefik != null) {
            traefik.close();
        }
        if (haproxy != null) {
            haproxy.descendants().forEach(ProcessHandle::destroyForcibly);
            haproxy.destroyForcibly().waitFor();
        }
    }

    @Test
    void outriderFindsNoErrorInANewNodeWithCertificatesDiscoveryAndARecord() {
        Bootstrapped node = Bootstrapped.first(
                directory, Map.of("CF_DNS_API_TOKEN", "secret", "ACME_CA", "https://127.0.0.1:9/directory"));

        Artefact.Ended lint = Artefact.runIn(node.etc(), "lint");

        assertThat(node.etc().resolve("watcher.yaml"))
                .content()
                .contains("certificates: {email:", "\ndiscovery:", "\ndns:");
        assertThat(lint.exit()).as(lint.out() + lint.err()).isZero();
    }

    @Test
    void itsAddressMayBeOfIpv6() {
        Bootstrapped node = Bootstrapped.in(
                directory,
                Map.of("NODE_ADDRESS", "fd00::1", "NODES", "node1.example.org=fd00::1 node2.example.org=fd00::2"));

        Artefact.Ended lint = Artefact.runIn(node.etc(), "lint");

        assertThat(lint.exit()).as(lint.out() + lint.err()).isZero();
    }

    @Test
    void itIsOpenToNobodyAndItsRegistryMayDoNothingThere() throws IOException {
        Bootstrapped.Ended made = Bootstrapped.run(
                directory,
                Map.of(
                        "NODE", "node1.example.org",
                        "NODE_ADDRESS", "10.8.0.1",
                        "NODES", "node1.example.org=10.8.0.1 node2.example.org=10.8.0.2",
                        "DOMAIN", "example.org",
                        "ACME_EMAIL", "admin@example.org",
                        "PROFILES", "edge redis",
                        "PEERS_TOKEN", "shared"));
        Path etc = directory.resolve("etc/bolabaden");

        Artefact.Ended lint = Artefact.runIn(etc, "lint");

        assertThat(made.exit()).as(made.said()).isZero();
        assertThat(lint.exit()).as(lint.err()).isZero();
        assertThat(lint.err()).doesNotContain("token_file", "registry_may", "can be written by", "is open to");

        Files.writeString(etc.resolve("services.yaml"), """
                version: 1
                http: {a.test: {check: {type: exec, command: [id]}, backends: ['127.0.0.1:80']}}
                tcp: {b: {port: 1, check: {type: redis, password_file: /etc/bolabaden/secrets/api_token}, backends: ['b:1']}}
                """);
        assertThat(Artefact.runIn(etc, "lint").err())
                .contains(
                        "run_commands", "use_loopback", "tcp.b.check.password_file", "/etc/bolabaden/secrets/registry");
    }

    @Test
    void haproxyBeginsWithItsBaseAloneAndServesOnceOutriderHasRendered() throws IOException {
        Bootstrapped node = Bootstrapped.in(directory);
        sidecar = new Sidecar(node.etc());
        traefik = TraefikProcess.traefik()
                .entryPoint("websecure")
                .settings("metrics: {prometheus: {}}\n")
                .start();
        int health = Sidecar.freePort();
        int service = Sidecar.freePort();
        // Long paths do not fit into a socket's name.
        Path sockets = Edge.sockets();
        node.edit(
                node.etc().resolve("watcher.yaml"),
                "/var/lib/outrider",
                node.state().resolve("outrider").toString(),
                "/etc/bolabaden/secrets",
                node.etc().resolve("secrets").toString(),
                "/run/haproxy",
                sockets.toString(),
                "/etc/haproxy/",
                node.etc().resolve("haproxy") + "/",
                "/etc/traefik/",
                node.etc().resolve("traefik") + "/",
                "http://127.0.0.1:8082/metrics",
                traefik.metrics().toString(),
                ":9180",
                ":" + sidecar.port());
        node.edit(node.etc().resolve("haproxy/base.cfg"), ":8404", ":" + health);
        Files.writeString(
                node.etc().resolve("services.yaml"),
                "version: 1\ntcp: {echo: {port: %d, backends: [{host: 127.0.0.1, port: %d}]}}%n"
                        .formatted(service, health));
        haproxy = new ProcessBuilder(
                        "/usr/sbin/haproxy",
                        "-W",
                        "-S",
                        sockets.resolve("master.sock") + ",mode,660",
                        "-f",
                        node.etc().resolve("haproxy/base.cfg").toString(),
                        "-f",
                        node.etc().resolve("haproxy/conf.d").toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("haproxy.log").toFile())
                .start();
        await().atMost(Sidecar.TIMEOUT).until(() -> status(health) == 200);

        sidecar.start();

        await().atMost(Sidecar.TIMEOUT).until(() -> status(service) == 200);
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> Artefact.runIn(node.etc(), "status").exit() == 0);
        assertThat(Artefact.runIn(node.etc(), "drain", "echo", "--for", "1m", "--force")
                        .exit())
                .as("with the token of its own file")
                .isZero();
    }

    private static int status(int port) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + port + "/healthz").toURL().openConnection();
            connection.setReadTimeout(2_000);
            return connection.getResponseCode();
        } catch (IOException notYet) {
            return -1;
        }
    }
}
