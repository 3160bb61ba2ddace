package org.bolabaden.outrider.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SourcePosition;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message that is too long is cut between characters: half of an emoji is no text. */
class EmojiInMessagesTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "x"})
    void aLongMessageEndsInAWholeCharacter(String shift) {
        String text = shift + Character.toString(0x1F539).repeat(2_000);
        ErrorCollector errors = new ErrorCollector();
        errors.add(SourcePosition.startOf(Path.of("services.yaml")), text);

        assertThat(errors.sorted().getFirst().toString()).endsWith("…").matches(VisibleLine::is);
        assertThat(ProgramOutputRedactor.ofAny().shown(text)).matches(VisibleLine::is);
    }
}
