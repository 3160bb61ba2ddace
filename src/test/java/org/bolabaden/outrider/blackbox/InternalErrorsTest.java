package org.bolabaden.outrider.blackbox;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** It runs alone, because its errors would fail any other test. */
@Isolated
class InternalErrorsTest {
    private static final String BUG = "java.lang.IllegalArgumentException: no host";

    @Test
    void eachEventThatTheReferenceCallsABugFailsOnce() throws IOException {
        List<String> bugs = Files.readAllLines(Path.of("docs/reference/events.md")).stream()
                .filter(row -> row.contains("A bug in Outrider"))
                .flatMap(row -> Pattern.compile("`(\\w+)`").matcher(row).results())
                .map(name -> name.group(1))
                .toList();

        assertThat(bugs).contains("outlier_fault").allSatisfy(name -> assertFails(event(name, BUG)));
    }

    @Test
    void aWarningOrAnOrdinaryFailureCountsOnlyWithABug() {
        InternalErrors.check("node", event("internal_fault", "io.netty has logged a warning"));
        InternalErrors.check("node", event("traefik_api_failed", "java.net.ConnectException"));
        InternalErrors.assertNone();

        assertFails(event("internal_fault", "io.netty has logged a warning; " + BUG));
        assertFails(event("traefik_api_failed", BUG));
    }

    @Test
    void dockersLogIsReadToo() {
        assertFails(JsonNodeFactory.instance
                .objectNode()
                .put("log", event("dns_fault", BUG))
                .toString());
    }

    @Test
    void aLogThatIsWrittenInPiecesAndDeletedLosesNoError(@TempDir Path directory) throws IOException {
        String line = event("planner_fault", BUG);
        Path log = Files.writeString(directory.resolve("log"), line.substring(0, 15));
        InternalErrors.watch(log);
        InternalErrors.assertNone();

        Files.delete(Files.writeString(log, line.substring(15), APPEND));

        assertThatThrownBy(InternalErrors::assertNone).hasMessageContainingAll(log.toString(), BUG);
    }

    private static void assertFails(String output) {
        InternalErrors.check("node", output);
        assertThatThrownBy(InternalErrors::assertNone).hasMessageContaining(BUG);
        InternalErrors.assertNone();
    }

    private static String event(String name, String reason) {
        return JsonNodeFactory.instance.objectNode().put("event", name).put("reason", reason) + "\n";
    }
}
