package org.bolabaden.outrider.core.config.load.warnings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.secret.PathWritableByOtherUsers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InsecureAccessWarningsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "# defaults                                                                       | none |",
                "# defaults | peers | peers.token_file",
            })
    void whatIsOpenIsNamedAndNothingElse(String watcher, String method, String named) throws ConfigurationException {
        ConfigurationFiles files = new ConfigurationFiles(directory)
                .with("watcher.yaml", "node: node1", watcher.startsWith("{") ? "" : watcher)
                .with("services.yaml", "version: 1", "nodes: {node1: {}, node2: {}}");
        if (watcher.startsWith("{")) {
            files.with("watcher.yaml", watcher.replaceFirst("\\{", "{node: node1, "));
        }
        DistributionSettings distribution = new DistributionSettings(
                DistributionSettings.Method.valueOf(method.toUpperCase(java.util.Locale.ROOT)), Optional.empty());

        List<String> lines = InsecureAccessWarnings.of(files.read().settings(), distribution);

        if (named == null) {
            assertThat(lines).isEmpty();
        } else {
            assertThat(lines)
                    .singleElement()
                    .asString()
                    .startsWith(named + ": is not set, ")
                    .contains("; expected ");
        }
    }

    @Test
    void aPlaceThatOthersMayWriteIsToldOnceWithWhatThatIsEnoughFor() throws ConfigurationException {
        ConfigurationFiles files = new ConfigurationFiles(directory)
                .with("watcher.yaml", "api: {token_file: /srv/secrets/token}", "state_dir: /srv/state")
                .with("services.yaml", "version: 1");
        PathWritableByOtherUsers open =
                new PathWritableByOtherUsers(Path.of("/srv"), "everybody on this machine", "chmod o-w /srv");

        List<String> lines = InsecureAccessWarnings.ofFiles(
                files.read().settings(),
                files.registry(),
                List.of(directory),
                path -> Optional.of(open).filter(any -> path.startsWith("/srv")));

        assertThat(lines)
                .containsExactly("api.token_file: /srv can be written by everybody on this machine, which is enough to"
                        + " replace the secret; expected chmod o-w /srv");
    }

    @Test
    void socketsOfHaproxyThatAnybodyMaySpeakToAreNamed() throws ConfigurationException {
        NodeSettings settings = new ConfigurationFiles(directory)
                .with("watcher.yaml", "haproxy: {socket: /run/open.sock, master_socket: '127.0.0.1:9999'}")
                .read()
                .settings();

        assertThat(InsecureAccessWarnings.ofSockets(settings, socket -> socket.endsWith("open.sock")))
                .hasSize(2)
                .first()
                .asString()
                .startsWith("haproxy.socket: /run/open.sock is open to everybody on this machine");
        assertThat(InsecureAccessWarnings.ofSockets(settings, socket -> false))
                .singleElement()
                .asString()
                .startsWith("haproxy.master_socket: 127.0.0.1:9999 is open to everybody who reaches it");
    }
}
