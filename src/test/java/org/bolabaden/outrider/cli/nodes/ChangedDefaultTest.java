package org.bolabaden.outrider.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.config.registry.load.ConfigurationDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangedDefaultTest {
    @TempDir
    Path directory;

    private List<String> warnings(boolean pooled, String line) throws Exception {
        Files.writeString(
                directory.resolve("watcher.yaml"),
                "{node: a, state_dir: '%s', templates: [{input: 'builtin:haproxy-tcp', output: tcp.cfg}]}"
                        .formatted(directory));
        Files.writeString(
                directory.resolve("services.yaml"),
                "tcp: {db: {port: 5000, backends: [a:7000, b:7000], %s}}".formatted(line));
        Files.writeString(directory.resolve("primaries.json"), """
                {"services": {"db": {"source": "default", "epoch": 0, "since": "2027-01-05T16:06:50Z", "by_votes": false,
                  "proof": "", "listed": {"first": {"host": "a", "port": 7000}, "others": [], "pooled": %s}}}}
                """.formatted(pooled));
        ConfigurationDirectory files = new ConfigurationDirectory(directory, Map.of());
        return ChangedDefault.warnings(files.settings(), files.registry(files.settings()));
    }

    @Test
    void backendsThatAllGetSessionsAreListedUntilALineSaysWhatTheyAre() throws Exception {
        assertThat(warnings(true, ""))
                .singleElement()
                .asString()
                .contains("db ", "'balance: roundrobin'", "'primary: a'");
        assertThat(warnings(true, "balance: roundrobin")).isEmpty();
        assertThat(warnings(false, "")).isEmpty();
    }
}
