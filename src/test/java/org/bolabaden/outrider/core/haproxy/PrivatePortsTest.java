package org.bolabaden.outrider.core.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.features.outputs.haproxy.files.TemplateEnvironment;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Redis without a password, behind a real HAProxy at a private port, a shared private port and a public one. */
@Tag("slow")
class PrivatePortsTest {
    private static final String PRIVATE = "10.99.0.11";
    private static final String PUBLIC = "198.51.100.11";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"V2_6, '# no tcp_bind'", "V3_4, 'haproxy: {tcp_bind: [\"*\", \"[::]\"]}'"})
    void strangersReachOnlyThePortThatSaysPublic(HaproxyVersion version, String setting) throws Exception {
        try (Namespaces network = new Namespaces().host("node", 11).host("office", 50)) {
            start(network, version, setting);
            // The public addresses appear after HAProxy has started.
            network.ip("node", "addr add " + PUBLIC + "/24 dev eth0");
            network.ip("node", "addr add 2001:db8::11/64 dev eth0 nodad");
            publicHost(network, "stranger", 99);
            publicHost(network, "peer", 12);

            // Behind NAT and in a bridge network, a stranger arrives at the private address.
            for (String address : List.of(PUBLIC, "2001:db8::11", PRIVATE)) {
                await().atMost(Sidecar.TIMEOUT).until(() -> answers(network, "stranger", address, 7777));
                assertThat(answers(network, "stranger", address, 6379))
                        .as(address)
                        .isFalse();
                assertThat(answers(network, "stranger", address, 6400))
                        .as(address)
                        .isFalse();
                assertThat(answers(network, "node", address, 6379)).as(address).isTrue();
            }
            assertThat(answers(network, "office", PRIVATE, 6400)).isTrue();
            assertThat(answers(network, "peer", PUBLIC, 6379)).isTrue();
        }
    }

    private void start(Namespaces network, HaproxyVersion version, String setting) throws Exception {
        ConfigurationFiles files = new ConfigurationFiles(directory)
                .with("watcher.yaml", "node: birch", setting)
                .with("services.yaml", """
                        version: 1
                        nodes: {birch: {address: 10.99.0.11}, peer: {address: 198.51.100.12}}
                        tcp:
                          sessions: {port: 6379, backends: ["10.99.0.11:6380"]}
                          game: {port: 7777, public: true, backends: ["10.99.0.11:6380"]}
                          named: {port: 6400, sni: [named.example.org], backends: ["10.99.0.11:6380"]}
                          rest: {port: 6400, backends: ["10.99.0.11:6380"]}
                        """);
        TemplateModel model = TemplateModelBuilder.of(
                "1", "v", files.read().settings(), RenderedHaproxy.plan(files.registry()), true);
        Path output = directory.resolve("tcp.cfg");
        TemplateModel withIpv6 = new TemplateEnvironment(OptionalLong::empty, _ -> {})
                .complete(
                        model,
                        new PreviousOutput(
                                "builtin:haproxy-tcp", Path.of("/nowhere/tcp.cfg"), Optional.empty(), List::of, false));
        Files.writeString(output, new Renderer().render("builtin:haproxy-tcp", withIpv6));

        network.start(
                "node",
                directory.resolve("redis.log"),
                "redis-server",
                "--bind",
                PRIVATE,
                "--port",
                "6380",
                "--protected-mode",
                "no",
                "--save",
                "");
        await().atMost(Sidecar.TIMEOUT).until(() -> answers(network, "office", PRIVATE, 6380));
        network.start("node", directory.resolve("log"), version.program().toString(), "-db", "-f", output.toString());
        await().atMost(Sidecar.TIMEOUT).until(() -> answers(network, "office", PRIVATE, 6379));
    }

    private static void publicHost(Namespaces network, String host, int number) {
        network.host(host, number);
        network.ip(host, "-4 addr flush dev eth0");
        network.ip(host, "addr add 198.51.100." + number + "/24 dev eth0");
        network.ip(host, "addr add 2001:db8::" + number + "/64 dev eth0 nodad");
        network.ip(host, "route add " + PRIVATE + " via " + PUBLIC);
    }

    private static boolean answers(Namespaces network, String host, String address, int port)
            throws IOException, InterruptedException {
        List<String> ping = List.of("timeout", "10", "redis-cli", "-h", address, "-p", Integer.toString(port), "ping");
        Process client = new ProcessBuilder(network.on(host, ping))
                .redirectErrorStream(true)
                .start();
        String response = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        client.waitFor();
        return response.contains("PONG");
    }
}
