package org.bolabaden.outrider.cli.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.terminal.AlternateScreen;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.junit.jupiter.api.Test;

class StatusWatchFrameTest {
    private static final Instant AT = Instant.parse("2026-11-28T10:00:00Z");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String STATUS = """
            {'node': 'n1', 'status': 'ok', 'registry': {}, 'haproxy': {}, 'services': {}, 'backends': {}, 'overview': {'condition': 'well', 'headline': 'All is well'}, 'drains': [
              {'kind': 'node', 'target': 'node2', 'since': '2026-11-28T09:00:00Z', 'reason': 'disk'}]}
            """;

    private static Terminal terminal(boolean colours) {
        PrintWriter out = new PrintWriter(new StringWriter());
        return new Terminal(out, out, true, true, colours);
    }

    private static JsonNode json(String text) throws Exception {
        return JSON.readTree(text.replace('\'', '"'));
    }

    private static String service(String name, String... statuses) {
        StringBuilder backends = new StringBuilder();
        int up = 0;
        for (int i = 0; i < statuses.length; i++) {
            boolean healthy = statuses[i].equals("up");
            up += healthy ? 1 : 0;
            backends.append(i == 0 ? "" : ",")
                    .append(
                            "{'backend': 'node%d:80', 'status': '%s', 'up': %s, 'state': 'ready', 'weight': 1, 'full_weight': 1}"
                                    .formatted(i, statuses[i], healthy));
        }
        return "{'name': '%s', 'healthy': %d, 'total': %d, 'serving': [%s], 'backends': [%s]}"
                .formatted(name, up, statuses.length, up > 0 ? "'x'" : "", backends);
    }

    private static StatusWatchFrame status(String... services) throws Exception {
        return new StatusWatchFrame(
                ApiJsonMapper.read(json(STATUS), StatusJson.Status.class),
                ApiJsonMapper.list(json("[" + String.join(",", services) + "]"), ServiceJson.Service.class),
                AT);
    }

    private static List<String> lines(StatusWatchFrame status, int lines) {
        return status.lines(terminal(false), new AlternateScreen.Size(lines, 80), "", AT);
    }

    @Test
    void troublesComeFirst() throws Exception {
        StatusWatchFrame status = status(service("well", "up"), service("half", "up", "down"), service("gone", "down"));

        List<String> lines = lines(status, 40);

        assertThat(lines.get(2)).isEqualTo("node node2 is drained since 2026-11-28T09:00:00Z: disk");
        assertThat(lines.stream().filter(line -> line.matches("^(well|half|gone).*")))
                .containsExactly("gone is down: no healthy backend", "half", "well");
    }

    @Test
    void whatHasNoRoomIsCounted() throws Exception {
        StatusWatchFrame status =
                status(service("a", "down", "down"), service("b", "up", "up", "up"), service("c", "up"));

        assertThat(lines(status, 9)).hasSize(8).last().isEqualTo("… and 2 more");
        assertThat(lines(status, 11)).hasSize(11).last().isEqualTo("… and 2 more");
        assertThat(lines(status, 13)).hasSize(13).noneMatch(line -> line.startsWith("…"));
        assertThat(lines(status, 1)).containsExactly("… and 3 more");
    }

    @Test
    void whenTheSidecarIsAwayTheAgeOfWhatIsShownIsTold() throws Exception {
        assertThat(status().lines(
                                terminal(false),
                                new AlternateScreen.Size(24, 80),
                                "no sidecar answers",
                                AT.plusSeconds(7)))
                .first()
                .isEqualTo("status from 7 s ago: no sidecar answers");
    }

    @Test
    void aLongLineGoesOnBelowAndLosesNothing() {
        assertThat(AlternateScreen.wrap("\u001b[31m3 checks failed in a row: refused\u001b[0m", 20))
                .containsExactly("\u001b[31m3 checks failed in", "      a row:", "      refused\u001b[0m");
        assertThat(AlternateScreen.wrap("/etc/traefik/dynamic/all.yaml", 20))
                .containsExactly("/etc/traefik/dynami", "      c/all.yaml");
    }

    @Test
    void aWindowThatDoesNotSayHowLargeItIsHasTheUsualSize() {
        assertThat(AlternateScreen.parse("37 120\n")).isEqualTo(new AlternateScreen.Size(37, 120));
        assertThat(AlternateScreen.parse("0 0\n")).isEqualTo(new AlternateScreen.Size(24, 80));
        assertThat(AlternateScreen.parse("stty: not a tty")).isEqualTo(new AlternateScreen.Size(24, 80));
    }

    @Test
    void eventsAreFilteredByLevelNameServiceAndTime() throws Exception {
        JsonNode event =
                json("{'ts': '2026-11-28T10:00:00.000Z', 'level': 'warn', 'event': 'backend_down', 'service': 'web'}");

        assertThat(filter("warn", "web", "backend_down", AT).shows(event)).isTrue();
        assertThat(filter("error", "web", "backend_down", AT).shows(event)).isFalse();
        assertThat(filter("info", "db", "backend_down", AT).shows(event)).isFalse();
        assertThat(filter("info", "web", "panic", AT).shows(event)).isFalse();
        assertThat(filter("info", "web", "backend_down", AT.plusMillis(1)).shows(event))
                .isFalse();
    }

    private static EventFilter filter(String level, String service, String event, Instant since) {
        return new EventFilter(level, Set.of(service), Set.of(event), Optional.of(since));
    }
}
