package org.bolabaden.outrider.cli.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bolabaden.outrider.config.registry.load.ConfigurationDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublicTcpPortCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            haproxy: {tcp_bind: [10.8.0.1, 172.17.0.1]}    | true  | ''
            haproxy: {tcp_bind: [100.64.0.1, "[fd00::1]"]} | false | ''
            haproxy: {tcp_bind: 0.0.0.0}                   | false | covers all addresses
            haproxy: {tcp_bind: [10.8.0.1, "[::]"]}        | false | covers all addresses
            haproxy: {tcp_bind: [10.8.0.1, 203.0.113.1]}   | false | has the public address 203.0.113.1
            discovery: {docker: "unix:///nowhere"}         | false | is not set
            ''                                             | true  | is not set
            ''                                             | false | ''
            """)
    void lintWarnsIfAllPortsArePublic(String setting, boolean marked, String cause, @TempDir Path directory)
            throws Exception {
        String git = "git: {port: 2222, public: %s, backends: ['node1:22']}".formatted(marked);

        assertThat(cause(directory, setting, git)).isEqualTo(cause);
    }

    @Test
    void aRedisIsNotMeantToListenAtAllAddresses(@TempDir Path directory) throws Exception {
        String redis = "cache: {port: 6379, backends: ['node1:6380']}";

        assertThat(cause(directory, "", redis)).isEqualTo("is not set");
        assertThat(cause(directory, "haproxy: {tcp_bind: 10.8.0.1}", redis)).isEmpty();
    }

    private static String cause(Path directory, String setting, String service) throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), """
                node: node1
                templates: [{input: "builtin:haproxy-tcp", output: tcp.cfg}, {input: "builtin:traefik-http", output: http.yaml}]
                """ + setting);
        Files.writeString(directory.resolve("services.yaml"), "version: 1\ntcp: {" + service + "}");
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());

        String said = String.join(
                "",
                PublicTcpPortCheck.lines(
                        configDirectory.settings(), configDirectory.registry(configDirectory.settings())));

        return said.replaceFirst("haproxy.tcp_bind: (.*), so the port .*", "$1");
    }
}
