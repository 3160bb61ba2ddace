package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class SchemaPrinterTest {
    @Test
    void thereIsOneForEachFileAndNoOther() {
        assertThat(SchemaPrinter.NAMES)
                .allSatisfy(name -> assertThat(SchemaPrinter.of(name)).isPresent());
        assertThat(SchemaPrinter.of("secrets")).isEmpty();
    }

    @Test
    void everyKeyHasADescription() throws Exception {
        for (String name : SchemaPrinter.NAMES) {
            assertDocumented(new ObjectMapper().readTree(SchemaPrinter.of(name).orElseThrow()));
        }
    }

    private static void assertDocumented(JsonNode schema) {
        schema.path("properties")
                .forEachEntry((key, property) -> assertThat(
                                property.path("description").asText())
                        .as(key)
                        .isNotBlank());
        schema.forEach(SchemaPrinterTest::assertDocumented);
    }
}
