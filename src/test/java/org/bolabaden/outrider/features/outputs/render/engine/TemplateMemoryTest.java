package org.bolabaden.outrider.features.outputs.render.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A template is refused before it fills the heap, which would end the process. */
class TemplateMemoryTest {
    @TempDir
    Path directory;

    private String render(String source) throws IOException, TemplateException {
        return new Renderer()
                .render(
                        Files.writeString(directory.resolve("t.tmpl"), source).toString(),
                        TestModels.model(100, "redis"));
    }

    @Test
    void aTextMayGrowOnlyWithinTheLimit() throws Exception {
        assertThat(render("{#for s in tcp}{s.name.repeat(2).replace('e', 'a')}{/for}"))
                .isEqualTo("radisradis");
        assertThatThrownBy(() -> render("{#for s in tcp}{s.name.repeat(9000000).length}{/for}"))
                .hasMessageContainingAll("t.tmpl:1:", "repeat needs more memory");
    }

    @Test
    void tooManyTagsAreNotParsed() {
        assertThatThrownBy(() -> render("{node}".repeat(50_001))).hasMessageContaining("more than 50000 tags");
    }
}
