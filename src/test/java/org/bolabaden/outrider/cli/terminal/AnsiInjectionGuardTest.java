package org.bolabaden.outrider.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Control codes in quoted text cannot control the terminal. */
class AnsiInjectionGuardTest {
    private final AnsiInjectionGuard ansi = AnsiInjectionGuard.secret();
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final SanitizedCommandOutput out = new SanitizedCommandOutput(written, ansi);
    private final Terminal terminal = new Terminal(out, out, true, true, true, ansi);

    private String written() {
        out.flush();
        return written.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\u001b]0;title\u0007",
                "\u001b[2J\u001b[H",
                "\u001b[32mall is well",
                "\u009b31m",
                "\u001b]52;c;cm0gLXJm\u0007",
                "\r100 %",
                "\b\b\b",
                "\u007f",
                "\u202etxt.exe",
                "\u2066\u200b",
                "\u2028",
                "\udb40\udc41"
            })
    void noSequenceOfSomebodyElsesReachesIt(String hostile) {
        out.println("it said " + terminal.bad(hostile) + " and " + hostile);

        assertThat(written().replace("\u001b[31m", "").replace("\u001b[0m", "").strip())
                .matches("[ -~]+")
                .contains("\\u");
    }

    @Test
    void ourOwnColoursReachIt() {
        out.println(terminal.good("up") + " 東京 →");

        assertThat(written()).isEqualTo("\u001b[32mup\u001b[0m 東京 →" + System.lineSeparator());
    }

    @Test
    void linesAndTabsStay() {
        out.print("a\tb\r\nc\n");

        assertThat(written()).isEqualTo("a\tb\r\nc\n");
    }

    @Test
    void jsonIsTheSameJson() throws Exception {
        ObjectMapper mapper = new ObjectMapper();
        String said = "\u001b]0;x\u0007\u007f\u009b\u202e\n\udb40\udc41é";

        out.println(mapper.createObjectNode().put("said", said));

        assertThat(written()).doesNotContain("\u007f", "\u009b", "\u202e");
        assertThat(mapper.readTree(written()).path("said").asText()).isEqualTo(said);
    }

    @Test
    void aFileThatNobodyLooksAtIsWrittenAsItIs() {
        new Terminal(out, out, false, false, false, ansi).print("\ufeffa\r\u001b[1m\n");

        assertThat(written()).isEqualTo("\ufeffa\r\u001b[1m\n");
    }
}
