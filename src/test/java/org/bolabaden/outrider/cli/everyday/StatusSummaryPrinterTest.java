package org.bolabaden.outrider.cli.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.terminal.AlternateScreen;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusSummaryPrinterTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String STATUS = """
            {"node": "n1", "status": "ok", "registry": {}, "haproxy": {}, "services": {}, "backends": {},
             "overview": {"condition": "trouble", "headline": "The verdict", "causes": [%s]}}
            """;
    private static final String CAUSE = """
            {"kind": "door", "subject": "s%1$d", "condition": "down", "title": "s%1$d answers 404", "effect": "", "why": "%2$s",
             "next": "Mend it.", "since": "2026-11-28T09:00:00Z", "about": {}, "down": ["s%1$d"]}
            """;
    private static final String SERVICE = """
            {"name": "s%d", "serving": ["n1:80"], "backends": [{"backend": "n1:80", "status": "up", "up": true}]}
            """;

    /** Sixty services whose checks pass, of which so many are named by a cause each. */
    private static List<String> lines(int causes, String why, AlternateScreen.Size size) throws Exception {
        String wrong = IntStream.range(0, causes)
                .mapToObj(i -> CAUSE.formatted(i, why))
                .collect(Collectors.joining(","));
        String services =
                IntStream.range(0, 60).mapToObj(SERVICE::formatted).collect(Collectors.joining(",", "[", "]"));
        return printed(wrong, services, size);
    }

    private static List<String> printed(String wrong, String services, AlternateScreen.Size size) throws Exception {
        PrintWriter out = new PrintWriter(new StringWriter());
        return new StatusSummaryPrinter(
                        ApiJsonMapper.read(JSON.readTree(STATUS.formatted(wrong)), StatusJson.Status.class),
                        ApiJsonMapper.list(JSON.readTree(services), ServiceJson.Service.class))
                .lines(new Terminal(out, out, true, true, false), size);
    }

    @Test
    void allThatIsWellTakesOneLine() throws Exception {
        assertThat(lines(0, "", new AlternateScreen.Size(24, 80)))
                .hasSize(3)
                .endsWith("✓ 60 services are well; 'outrider status --all' lists every backend");
    }

    @ParameterizedTest
    @CsvSource({"5,true", "50,false"})
    void aServerThatHasLostMostOfItsWeightIsNamedWithTheReason(int share, boolean named) throws Exception {
        String services = """
                [{"name": "app", "serving": ["n1:80"], "backends": [{"backend": "n1:80", "server": "app/web1", "up": true,
                  "share": %d, "plan_reason": "it is slow"}]}]
                """.formatted(share);

        List<String> lines = printed("", services, new AlternateScreen.Size(24, 80));

        assertThat(lines.contains("app/web1 has " + share + " % of its weight: it is slow"))
                .isEqualTo(named);
    }

    @Test
    void aCauseIsOneLineOfWhatAndOneOfWhatToDo() throws Exception {
        List<String> lines = lines(1, "a catch-all is in the way", new AlternateScreen.Size(24, 80));

        assertThat(lines.get(2)).matches("✕ s0 answers 404, for \\w+: a catch-all is in the way");
        assertThat(lines.get(3)).isEqualTo("    → Mend it.");
    }

    @Test
    void severalErrorsOfAFileKeepALineEach() throws Exception {
        assertThat(lines(1, "a.yaml:1: no port\\na.yaml:2: no host", new AlternateScreen.Size(24, 80)))
                .containsSequence("    a.yaml:1: no port", "    a.yaml:2: no host", "    → Mend it.");
    }

    @Test
    void causesWithoutRoomAreCountedAndTheirServicesAreNotCalledWell() throws Exception {
        assertThat(lines(9, "a catch-all is in the way", new AlternateScreen.Size(12, 80)))
                .anyMatch(line -> line.startsWith("✕ s1 answers 404"))
                .endsWith(
                        "6 more: 'outrider status --all' lists them",
                        "✓ 51 services are well; 'outrider status --all' lists every backend");
    }

    @Test
    void everyWindowHasTheOverviewAndIsNotOverrun() throws Exception {
        for (int height = 8; height < 50; height += 5) {
            for (int width = 30; width < 140; width += 13) {
                int columns = width;
                assertThat(lines(12, "a long reason ".repeat(height * 3), new AlternateScreen.Size(height, columns)))
                        .startsWith("! The verdict")
                        .hasSizeLessThan(height)
                        .allMatch(line -> line.length() < columns);
            }
        }
    }
}
