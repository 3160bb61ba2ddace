package org.bolabaden.outrider.core.config.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.junit.jupiter.api.Test;

/** Characters of two UTF-16 units in YAML. */
class EmojiInYamlTest {
    private static final String EMOJI = Character.toString(0x1F539);

    @Test
    void anEmojiIsReadWhereverABufferEnds() {
        for (int before = 900; before < 2_200; before++) {
            String file = "# " + "x".repeat(before) + "\nhttp: {routers: {a: {rule: '" + EMOJI.repeat(40) + "'}}}\n";

            assertThat(Configs.file(file).http().routers().get("a@file").ruleText())
                    .isEqualTo(EMOJI.repeat(40));
        }
    }
}
