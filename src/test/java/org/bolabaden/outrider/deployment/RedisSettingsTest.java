package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisSettingsTest {
    private static final String OF_THE_PLACE = "#.*|(bind|port|dir|replicaof|protected-mode) .*|.*announce-.*";

    @ParameterizedTest
    @CsvSource({"0, redis", "1, sentinel"})
    void theManualHasTheInstallersSettings(int place, String name) throws IOException {
        String manual = ManualSection.REDIS_SETTINGS.blocks("text").getFirst().split("\n\n", -1)[place];
        String installer = Files.readString(Path.of("helm-free-deploy/redis", name + ".conf.in"))
                .replace("\"@REDIS_PASSWORD@\"", "PASSWORD")
                .replace("@MIN_REPLICAS@", "1")
                .replace("@REDIS_PRIMARY@", "10.8.0.1")
                .replace("@REDIS_QUORUM@", "2");

        assertThat(settings(manual)).isNotEmpty().containsExactlyInAnyOrderElementsOf(settings(installer));
    }

    private static List<String> settings(String file) {
        return file.lines().filter(line -> !line.matches(OF_THE_PLACE)).toList();
    }
}
