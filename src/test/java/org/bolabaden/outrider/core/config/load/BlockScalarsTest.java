package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockScalarsTest {
    private static final String SITE = "http:\n  shop.test:\n    backends: [node2:8080]";

    @TempDir
    Path directory;

    private ConfigurationDirectory files(String... lines) {
        return new ConfigurationFiles(directory).with("services.yaml", lines).read();
    }

    private Service shop(String... lines) throws ConfigurationException {
        ConfigurationDirectory files = files(lines);
        return files.registry(files.settings()).services().get(new ServiceName("shop.test"));
    }

    @ParameterizedTest
    @ValueSource(strings = {">", ">+", ">-"})
    void aFoldedTextEqualsTheSameOnOneLine(String mark) throws ConfigurationException {
        Service folded = shop(SITE, "    response_headers:", "      X-Note: " + mark, "        one", "        two", "");

        assertThat(folded).isEqualTo(shop(SITE, "    response_headers:", "      X-Note: one two"));
    }

    @Test
    void aScriptKeepsItsLines() throws ConfigurationException {
        Service shop = shop(
                SITE,
                "    check:",
                "      type: exec",
                "      command:",
                "      - sh",
                "      - -c",
                "      - |",
                "        cd /",
                "        test -e tmp");

        assertThat(((HealthCheckDefinition.Exec) shop.backends().getFirst().check()).command())
                .endsWith("cd /\ntest -e tmp");
    }

    @Test
    void aSecondLineNeverReachesAProxysFile() {
        assertThat(files(SITE, "    response_headers:", "      X-Note: |", "        one", "        two")
                        .lint())
                .singleElement()
                .asString()
                .contains(":5:", "has several lines", "> joins lines");
    }

    @Test
    void anExtensionHoldsAnythingUntilAnAliasUsesIt() {
        String extension = "x-mine: &mine {1: !secret a, twice: 1, twice: \"\\a\"}";

        assertThat(files(extension, SITE).lint()).isEmpty();
        assertThat(files(extension, SITE, "    response_headers: *mine").lint())
                .anyMatch(error -> error.message().contains("duplicate key"));
    }
}
