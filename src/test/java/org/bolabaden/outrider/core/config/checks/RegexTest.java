package org.bolabaden.outrider.core.config.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.lang.reflect.Method;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of an expression, compared with what RE2/J really does. */
class RegexTest {
    private static final String[] PIECES =
            "a bc . ( ( (?: (?i) (?P<n> ) ) ) | * + ? {9} {20} {0} {3,} {2,12} {07} { } [ ] [^ - [:alpha:] \\ \\) \\] \\d \\pL \\x{41} \\Q \\E ^"
                    .split(" ");

    @Test
    void noExpressionCompilesToMoreStepsThanEstimated() {
        Random random = new Random(1);
        int compiled = 0;
        for (int i = 0; i < Integer.getInteger("outrider.expressions", 10_000); i++) {
            String text = random.ints(1 + random.nextInt(10), 0, PIECES.length)
                    .mapToObj(at -> PIECES[at])
                    .collect(Collectors.joining("", "(", "){5}"));
            try {
                if (RegexSizeEstimator.of(text) <= RegexSizeEstimator.MAX_STEPS) {
                    assertThat(RegexSizeEstimator.of(text))
                            .as(text)
                            .isGreaterThanOrEqualTo(Pattern.compile(text).programSize());
                    compiled++;
                }
            } catch (PatternSyntaxException malformed) {
                // Most random texts are no expression.
            }
        }
        assertThat(compiled).isGreaterThan(1_000);
    }

    @Test
    void everyLetterWhoseCasesTheLibraryWalksForEverIsRefused() throws Exception {
        Method next = Class.forName("com.google.re2j.Unicode").getDeclaredMethod("simpleFold", int.class);
        next.setAccessible(true);
        for (int letter = 0; letter < 0x20000; letter++) {
            int other = (int) next.invoke(null, letter);
            for (int step = 0; step < 8 && other != letter; step++) {
                other = (int) next.invoke(null, other);
            }
            if (other != letter) {
                assertThat(RegexCompileHangGuard.isEndless("(?i)" + Character.toString(letter)))
                        .as("U+%04X", letter)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "((a{1000}){1000}){1000}",
                "(?:[)]{999,}){0,999}",
                "(a{1000})(?i){1000}",
                "(a{1000})\\Q\\E{1000}",
                "(?i)[\\x80-\\x{ffff}]"
            })
    void anExpressionThatWouldFillTheMemoryIsRefused(String text) {
        assertThatThrownBy(() -> new Regex(text)).isInstanceOf(ConfigValueOverLimitException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "^.{0,1000}ok.{0,1000}$",
                "(\\d{1,3}\\.){3}\\d{1,3}",
                "([0-9a-f]{64},){100}",
                "(?i)müller|[а-я]+-日本|\\pL{500}",
                "(?i)[\\x00-\\x{10ffff}]"
            })
    void usualExpressionsAreCompiledOnceForAllBackends(String text) {
        Regex inForce = new Regex(text);

        assertThat(inForce.pattern()).isSameAs(new Regex(text).pattern()).isSameAs(inForce.pattern());
    }
}
