package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.endtoend.rig.YamlFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An existing node's watcher.yaml gains the token for reading, unless its owner has decided about that. */
@Tag("slow")
class StatusTokenTest {
    private static final String FILE = "/etc/bolabaden/secrets/status_token";
    private static final String LINE = "  read_token_file: " + FILE + "\n";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "api:\n  # Private.\n  listen: a:1\ntraefik:\n  api: b\n",
                "\"api\" :  # ours\r\n\r\n    listen: a:1\r\n",
                "traefik: {api: b}\napi: {listen: 'a:1'}\n",
                "'api':\n  {listen: 'a:1'}\n",
                "{\n  \"traefik\": {\"api\": \"b\"},\n  \"api\": {\"listen\": \"a:1\"}\n}\n"
            })
    void eachSpellingOfApiGainsTheKeyAndNothingElse(String watcher) {
        String script = ". helm-free-deploy/lib/node.sh; printf %s \"$0\" | with_read_token";

        String locked = Bootstrapped.script(List.of("bash", "-c", script, watcher), Map.of())
                .said();

        var expected = YamlFile.parse(watcher);
        expected.withObjectProperty("api").put("read_token_file", FILE);
        assertThat(YamlFile.parse(locked)).isEqualTo(expected);
    }

    @Test
    @Tag("long")
    void aMissingLineReturnsAndOneThatIsCommentedOutDoesNot() {
        Bootstrapped node = Bootstrapped.in(directory);
        Path watcher = node.etc().resolve("watcher.yaml");
        String installed = Deployment.text(watcher);

        node.edit(watcher, LINE, "");
        Bootstrapped.run(directory, Map.of());
        assertThat(watcher).hasContent(installed);

        node.edit(watcher, LINE, "#" + LINE);
        assertThat(Bootstrapped.run(directory, Map.of()).said()).contains("there is nothing to do");
    }

    @Test
    @Tag("long")
    void prometheusGetsTheOwnersTokenAndANewPeersTokenEndsTheFormerOnes() throws IOException {
        Bootstrapped node = Bootstrapped.in(directory);
        List<Path> tokens =
                List.of(node.etc().resolve("secrets/status_token"), node.etc().resolve("alloy/logs_token"));
        List<String> former = tokens.stream().map(Deployment::text).toList();
        Files.writeString(node.etc().resolve("secrets/ours"), "the-owners-token\n");
        node.edit(node.etc().resolve("watcher.yaml"), "secrets/status_token", "secrets/ours");
        Files.writeString(node.etc().resolve("secrets/peers_token"), "after-a-theft");

        Bootstrapped.run(directory, Map.of());

        assertThat(node.etc().resolve("prometheus/status_token")).hasContent("the-owners-token");
        assertThat(tokens).map(Deployment::text).doesNotHaveDuplicates().doesNotContainAnyElementsOf(former);
    }
}
