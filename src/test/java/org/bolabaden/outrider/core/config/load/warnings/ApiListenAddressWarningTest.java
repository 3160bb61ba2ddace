package org.bolabaden.outrider.core.config.load.warnings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiListenAddressWarningTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | n1: {address: 192.0.2.1}, n2: {} | peers: {}
            true  | n1: {}, n2: {}                   | api: {listen: "localhost:9180"}
            false | n1: {address: 192.0.2.1}, n2: {} | api: {listen: "192.0.2.1:9180"}
            false | n1: {address: 192.0.2.1}, n2: {} | api: {listen: "0.0.0.0:9180"}
            false | n1: {address: 192.0.2.1}, n2: {} | peers: {list: [{node: n2, url: "https://n2.example.org"}]}
            false | n1: {address: 127.0.0.1}, n2: {} | peers: {}
            false | n1: {address: 192.0.2.1}         | peers: {}
            """)
    void onlyLoopbackIsOutOfReachAndOnlyWherePeersAskAtTheNodesAddress(
            boolean told, String nodes, String settings, @TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("services.yaml"), "version: 1\nnodes: {" + nodes + "}\n");
        Files.writeString(directory.resolve("watcher.yaml"), "node: n1\n" + settings + "\n");
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        List<Registry> read = new ArrayList<>();
        assertThat(configDirectory.lint(read::add)).isEmpty();

        assertThat(ApiListenAddressWarning.of(configDirectory.settings(), read.getFirst())
                        .isPresent())
                .isEqualTo(told);
    }
}
