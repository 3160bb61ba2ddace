package org.bolabaden.outrider.core.config.load.warnings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafeDefaultsTest {
    private static final String BUILT_IN = "templates: [{input: 'builtin:haproxy-tcp', output: tcp.cfg}]";

    @TempDir
    Path directory;

    private ConfigurationFiles files(String... watcher) {
        return new ConfigurationFiles(directory)
                .with("watcher.yaml", "node: node1", String.join("\n", watcher))
                .with("services.yaml", """
                        version: 1
                        nodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}
                        tcp:
                          db: {port: 5432, backends: ["node2:15432"]}
                          git: {port: 2222, public: true, backends: ["node2:22"]}
                        """);
    }

    private static List<ClosedByDefault> closed(ConfigurationFiles files) throws ConfigurationException {
        return SafeDefaults.closedIn(files.read().settings(), files.registry());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                              | true
            haproxy: {tcp_bind: 0.0.0.0}                    | true
            haproxy: {tcp_bind: [10.8.0.1, "[::]"]}         | true
            haproxy: {tcp_bind: [10.8.0.1, 203.0.113.1]}    | true
            haproxy: {tcp_bind: [100.64.0.1, "[fd00::1]"]}  | false
            """)
    void aPrivatePortIsNamedUnlessTcpBindShowsThatItIsMeantSo(String setting, boolean named) throws Exception {
        assertThat(closed(files(BUILT_IN, setting)))
                .hasSize(named ? 1 : 0)
                .allSatisfy(one -> assertThat(one.line())
                        .contains("db (5432)", "'public: true'", "outrider.tcp.public")
                        .doesNotContain("git"));
    }

    @Test
    void aTemplateWithoutTheGuardIsToldToNameAnAddress() throws Exception {
        ConfigurationFiles files = files("templates: [{input: own.tmpl, output: tcp.cfg}]")
                .with("own.tmpl", "{#for bind in haproxy.tcpBinds(5432)}bind {bind}{/for}");

        assertThat(closed(files))
                .singleElement()
                .satisfies(one -> assertThat(one.line()).contains("127.0.0.1", "{tcp_bind: PRIVATE_ADDRESS}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            api: {listen: "10.8.0.1:9180"}    | ''                     | peers.token_file
            api: {listen: "10.8.0.1:9180"}    | peers: {token_file: p} | ''
            api: {hosts: [status.example.org]} | ''                    | api.token_file
            api: {hosts: [status.example.org], token_file: t} | ''     | ''
            """)
    void whatAMissingTokenClosesIsNamed(String api, String peers, String key) throws Exception {
        assertThat(closed(files(api, peers)))
                .extracting(ClosedByDefault::subject)
                .isEqualTo(key.isEmpty() ? List.of() : List.of(key));
    }

    @Test
    void aDrainThatThePeersWouldIgnoreIsRefused() throws Exception {
        ConfigurationFiles files = files("api: {listen: '10.8.0.1:9180'}");

        assertThat(new MissingKeyWarnings(files.read().settings(), files.registry()).refusalOfDrain())
                .hasValueSatisfying(why -> assertThat(why).contains("'peers: {token_file: FILE}'"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            syncthing | ''                                 | 1
            rsync     | ''                                 | 1
            peers     | ''                                 | 1
            none      | ''                                 | 0
            rsync     | registry_may: {run_commands: true} | 0
            """)
    void aDistributedRegistryRunsNoCommandUnlessItMay(String method, String may, int errors) {
        ConfigurationFiles files = files(may)
                .with("distribution.yaml", "method: " + method)
                .with(
                        "services.yaml",
                        "version: 1",
                        "tcp: {db: {port: 1, check: {type: exec, command: [/bin/true]}, backends: ['node2:1']}}");

        assertThat(files.lint())
                .hasSize(errors)
                .allMatch(line -> line.contains("run_commands: true under registry_may"));
    }
}
