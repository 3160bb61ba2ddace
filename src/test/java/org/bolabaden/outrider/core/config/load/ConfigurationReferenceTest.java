package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * docs/reference/configuration.md lists every key with type, default and meaning, as the schemas have them. After a
 * change of a key: {@code ./mvnw test -Dtest=ConfigurationReferenceTest -Doutrider.update-docs=true}.
 */
class ConfigurationReferenceTest {
    private static final Path PAGE = Path.of("docs/reference/configuration.md");
    private static final String START =
            "<!-- From here on generated from the schemas by ConfigurationReferenceTest -->\n";

    @Test
    void theReferencePageSaysWhatTheSchemasSay() throws IOException {
        StringBuilder generated = new StringBuilder();
        for (String name : SchemaPrinter.NAMES) {
            generated.append(KeyReference.of(
                    name + ".yaml",
                    new ObjectMapper().readTree(SchemaPrinter.of(name).orElseThrow())));
        }
        String page = Files.readString(PAGE);
        String head = page.substring(0, page.indexOf(START) + START.length());
        if (Boolean.getBoolean("outrider.update-docs")) {
            Files.writeString(PAGE, head + generated);
        }

        assertThat(Files.readString(PAGE)).isEqualTo(head + generated);
    }
}
