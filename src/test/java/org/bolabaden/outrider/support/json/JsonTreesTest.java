package org.bolabaden.outrider.support.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTreesTest {
    @Test
    void theElementsOfALongArrayKeepTheirTexts() throws IOException {
        List<String> kinds = List.of("{\"rule\": \"Host(`ä%d`) ]}\\\"\", \"a\": [{}]}", "\"%d\"", "%d", "[%d]", "null");
        List<String> elements = IntStream.range(0, 20_000)
                .mapToObj(number -> kinds.get(number % kinds.size()).formatted(number))
                .toList();

        assertThat(JsonTrees.elementTexts(" [" + String.join(",\n ", elements) + "]\n"))
                .hasValue(elements);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"a\": [1]}", "7"})
    void otherJsonHasNoElements(String json) throws IOException {
        assertThat(JsonTrees.elementTexts(json)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>", "[", "[{}", "[{}, ", "[{\"a\": }]"})
    void aBrokenArrayIsRefused(String text) {
        assertThatThrownBy(() -> JsonTrees.elementTexts(text)).isInstanceOf(JsonProcessingException.class);
    }
}
