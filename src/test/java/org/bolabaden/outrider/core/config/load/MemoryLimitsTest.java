package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are within their own limits, but would need more memory than there is. */
@Tag("slow")
class MemoryLimitsTest {
    @TempDir
    Path directory;

    private static String many(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(", "));
    }

    private void assertRefused(String words, String... services) {
        assertThat(new ConfigurationFiles(directory)
                        .with("services.yaml", services)
                        .lint())
                .singleElement()
                .asString()
                .contains(words);
    }

    @Test
    void manyLargeExpressions() {
        assertRefused(
                "the checks of all backends need more than",
                "http: {"
                        + many(
                                100,
                                "s%1$d: {backends: ['a:1'], check: {expect: {body_regex: '(a{999}){9}%1$d'}}}"
                                        ::formatted)
                        + "}");
    }

    @Test
    void manyHeadersThatManyBackendsInherit() {
        assertRefused(
                "the checks of all backends need more than",
                "x-long: &long " + "a".repeat(1_000),
                "defaults: {http: {check: {headers: {" + many(500, "H%d: *long"::formatted) + "}}}}",
                "http: {shop: {backends: [" + many(200, "'h%d:1'"::formatted) + "]}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"aliases", "hosts"})
    void manyNamesOfOneService(String key) {
        assertRefused(
                key + ": the list has 1001 items, expected at most 1000",
                "http: {shop: {backends: ['a:1'], " + key + ": [" + many(1_001, "a%d.example.org"::formatted) + "]}}");
    }

    @Test
    void manyNodes() {
        assertRefused("more than 1000 nodes", "nodes: {" + many(1_100, "n%d: {}"::formatted) + "}");
    }

    @Test
    void manyAliasesOfOneLongText() {
        assertRefused(
                "the aliases stand for more than",
                "x-long: &long " + "a".repeat(100_000),
                "x-many: [" + many(200, _ -> "*long") + "]");
    }

    @Test
    void manyFilesWithManyValues() {
        for (int i = 0; i < 5; i++) {
            new ConfigurationFiles(directory)
                    .with(
                            i + ".part",
                            "version: 1",
                            "x-a: &a [" + many(400, _ -> "a") + "]",
                            "x-b: [" + many(400, _ -> "*a") + "]");
        }

        assertRefused("3.part:1:1: services.yaml is too large", "include: ['*.part']");
    }
}
