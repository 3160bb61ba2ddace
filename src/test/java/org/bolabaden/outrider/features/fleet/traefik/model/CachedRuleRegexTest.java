package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.bolabaden.outrider.blackbox.Debian;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CachedRuleRegexTest {
    @Test
    void rulesWhoseCompiledFormsExceedTheHeapStillMatch() {
        String said = Debian.succeed(
                120,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                ManyRules.class.getName());

        assertThat(said.lines()).last().isEqualTo("1 of 200 match");
    }

    /** Holds 200 rules of 8,000 steps each, which take over 50 MB when they are compiled. */
    static final class ManyRules {
        public static void main(String[] arguments) {
            List<Rule.Matcher> rules = IntStream.range(0, 200)
                    .mapToObj(number ->
                            Rule.Matcher.of("pathregexp", List.of("^/" + number + "$|" + "a{1000}".repeat(8))))
                    .toList();
            long matching = rules.stream()
                    .filter(rule -> rule.pattern().orElseThrow().isFoundIn("/7"))
                    .count();
            System.out.println(matching + " of " + rules.size() + " match");
        }
    }
}
