package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LabelReferenceTest {
    @Test
    void theReferenceHasARowForEachLabelThatOutriderReads() {
        List<String> read = all(
                "= \"(outrider\\.[a-z.]+)\";",
                "src/main/java/org/bolabaden/outrider/features/fleet/docker/OutriderLabels.java");

        assertThat(all("(?m)^\\| `(outrider\\.[a-z.]+)` \\|", "docs/reference/labels.md"))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(read);
    }

    private static List<String> all(String pattern, String file) {
        return Pattern.compile(pattern)
                .matcher(Deployment.text(Path.of(file)))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
