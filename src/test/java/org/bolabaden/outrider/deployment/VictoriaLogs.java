package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.blackbox.Sidecar;

/** A VictoriaLogs on loopback. It takes lines by Loki's push protocol, and finds them by LogQL's label selectors. */
public final class VictoriaLogs implements AutoCloseable {
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    private final String address = "127.0.0.1:" + Sidecar.freePort();
    private final Process process;

    /** A stored line, with the labels of its stream. */
    public record Entry(Map<String, String> labels, Instant time, String line) {}

    public VictoriaLogs(Path directory) throws IOException {
        process = Telegraf.start(
                directory,
                "victoria-logs",
                "-httpListenAddr=" + address,
                "-storageDataPath=" + directory.resolve("victoria-logs"));
    }

    /** Waits until it answers, and returns the URL below which it has {@code /loki/api/v1/push}. */
    public String awaitUrl() {
        await().atMost(Sidecar.TIMEOUT).ignoreExceptions().until(() -> find("*").isEmpty());
        return "http://" + address + "/insert";
    }

    /** Returns the entries of a selector such as <code>{job="outrider", level=~"warn|error"}</code>. */
    public List<Entry> find(String selector) throws IOException {
        URI query = URI.create("http://%s/select/logsql/query?query=%s"
                .formatted(address, URLEncoder.encode(selector, StandardCharsets.UTF_8)));
        try (InputStream response = query.toURL().openStream()) {
            return new ObjectMapper()
                    .readerFor(JsonNode.class).<JsonNode>readValues(response).readAll().stream()
                            .map(VictoriaLogs::entry)
                            .toList();
        }
    }

    private static Entry entry(JsonNode stored) {
        // Telegraf sends a field as NAME="VALUE" and a space, and escapes nothing.
        String message = stored.path("_msg").asText();
        assertThat(message).startsWith("line=\"").endsWith("\" ");
        return new Entry(
                LABEL.matcher(stored.path("_stream").asText())
                        .results()
                        .collect(Collectors.toMap(label -> label.group(1), label -> label.group(2))),
                Instant.parse(stored.path("_time").asText()),
                message.substring("line=\"".length(), message.length() - 2));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
