package org.bolabaden.outrider.cli.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlFlattenerTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "dns:\n  names:\n    - a.test\n    - b.test\n# discovery: {}\nsource: registry/a.yaml\n",
                "  'dns' : {names: [a.test, b.test]}  # discovery:\r\n  source: \"registry/a.yaml\"\r\n",
                "{\"dns\": {\"names\": [\"a.test\", \"b.test\"]}, \"source\": \"registry/a.yaml\"}"
            })
    void everySpellingGivesTheSameLines(String file) {
        assertThat(YamlFlattener.of(file))
                .containsExactly(
                        "dns:", "dns: names:", "dns: names: a.test", "dns: names: b.test", "source: registry/a.yaml");
    }

    @Test
    void aValueCannotAddALine() {
        assertThat(YamlFlattener.of("node: \"a\\ndns: b\"")).containsExactly("node: a dns: b");
    }

    @Test
    void commentsAloneAndAnAliasOfItsOwnListEnd() {
        assertThat(YamlFlattener.of("# nothing\n")).isEmpty();
        assertThat(YamlFlattener.of("a: &a [*a]")).containsExactly("a:");
    }
}
