package org.bolabaden.outrider.core.config.load.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.load.warnings.ConfigurationWarnings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A HAProxy that would connect to itself, because a backend is at the port that it binds. */
class ProxyLoopDetectorTest {
    private static final String TCP = "templates: [{input: 'builtin:haproxy-tcp', output: /tmp/tcp.cfg}]";
    private static final String HTTP = "templates: [{input: 'builtin:haproxy-http', output: /tmp/http.cfg}]";

    @TempDir
    Path directory;

    private ConfigurationFiles files(String node, String... watcher) {
        return new ConfigurationFiles(directory)
                .with("watcher.yaml", "node: " + node, String.join("\n", watcher))
                .with(
                        "services.yaml",
                        "version: 1",
                        "nodes: {node1.example.org: {address: 10.8.0.1}}",
                        "http: {app.example.org: {backends: [{host: node1.example.org, port: 80}]}}",
                        "tcp:",
                        "  redis-main:",
                        "    port: 6379",
                        "    backends: [{host: node1.example.org, port: 6379}, {host: node2.example.org, port: 6379}]",
                        "  mail: {port: 2525, backends: [{host: node1.example.org, port: 25}]}");
    }

    private static List<String> own(ConfigurationFiles files) throws ConfigurationException {
        return files.registry().services().values().stream()
                .flatMap(service -> service.ownBinds().stream())
                .map(BackendId::toString)
                .toList();
    }

    private static List<String> warnings(ConfigurationFiles files) throws ConfigurationException {
        assertThat(files.lint()).isEmpty();
        return ConfigurationWarnings.of(files.read().settings(), files.registry());
    }

    @Test
    void thePortIsLeftToTheLocalServerWithAWarningThatSaysWhatTheNodeLacks() throws ConfigurationException {
        ConfigurationFiles files = files("node1.example.org", TCP);
        assertThat(warnings(files))
                .singleElement()
                .asString()
                .startsWith("tcp.redis-main: port 6379 is used by the local server node1.example.org:6379")
                .contains("no failover", "another port", "haproxy.tcp_bind");
        assertThat(own(files)).containsExactly("redis-main/node1.example.org:6379");
    }

    @Test
    void itIsRightOnNodesWithoutThatBackendAndWhereNoHaproxyIsRendered() throws ConfigurationException {
        assertThat(warnings(files("node3.example.org", TCP))).isEmpty();
        assertThat(warnings(files("node1.example.org"))).isEmpty();
        assertThat(own(files("node1.example.org"))).isEmpty();
    }

    @Test
    void anotherAddressToBindIsAWayOut() throws ConfigurationException {
        assertThat(warnings(files("node1.example.org", TCP, "haproxy: {tcp_bind: 127.0.0.1}")))
                .isEmpty();
        assertThat(warnings(files("node1.example.org", TCP, "haproxy: {tcp_bind: [172.17.0.1, 10.8.0.1]}")))
                .hasSize(1);
        assertThat(warnings(files("node1.example.org", TCP, "haproxy: {tcp_bind: 10.8.0.1}")))
                .hasSize(1);
    }

    @Test
    void aPublicPortIsBoundAtAllAddressesButItsReadPoolIsNot() throws ConfigurationException {
        ConfigurationFiles files = files("node1.example.org", TCP, "haproxy: {tcp_bind: 127.0.0.1}")
                .with(
                        "services.yaml",
                        "version: 1",
                        "nodes: {node1.example.org: {address: 127.0.0.2}}",
                        "tcp: {cache: {port: 6379, public: true, primary: role, read_pool: {port: 6381}, backends: ['node1.example.org:6379']}}");

        assertThat(own(files)).containsExactly("cache/node1.example.org:6379");
        assertThat(files.registry().services().values())
                .map(service -> service.name() + " " + service.hasPublicPort())
                .containsExactly("cache true", "cache-ro false");
    }

    @Test
    void aUsersTemplateCountsUnlessItNamesItsAddressItself() throws ConfigurationException {
        ConfigurationFiles files = files("node1.example.org", "templates: [{input: tcp.tmpl, output: /tmp/tcp.cfg}]");

        assertThat(own(files.with("tcp.tmpl", "{#for bind in haproxy.tcpBinds(service.port)}")))
                .hasSize(1);
        assertThat(own(files.with("tcp.tmpl", "bind 127.0.0.1:{service.port}"))).isEmpty();
    }

    @Test
    void theBindOfTheHttpServicesCountsToo() throws ConfigurationException {
        assertThat(warnings(files("node1.example.org", HTTP)))
                .singleElement()
                .asString()
                .contains("http.app.example.org", "haproxy.http_bind");
        assertThat(warnings(files("node1.example.org", HTTP, "haproxy: {http_bind: ':8000'}")))
                .isEmpty();
    }
}
