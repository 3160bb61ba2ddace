package org.bolabaden.outrider.report.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.JsonFile;

/**
 * The open incidents and down backends of the last sample, saved for the next process.
 *
 * @param down since when each backend is down, by {@code service/host:port}
 */
record StillOpen(Instant seen, List<Incident> incidents, Map<String, Instant> down) {
    static final StillOpen NOTHING = new StillOpen(Instant.EPOCH, List.of(), Map.of());

    /** Reads the file. Returns {@link #NOTHING} if it is missing or damaged; damage is reported to the consumer. */
    static StillOpen read(Path file, Consumer<String> damaged) {
        if (!Files.exists(file)) {
            return NOTHING;
        }
        try {
            JsonNode json = JsonFile.read(file);
            Map<String, Instant> down = new HashMap<>();
            json.path("down")
                    .properties()
                    .forEach(one ->
                            down.put(one.getKey(), Instant.parse(one.getValue().asText())));
            return new StillOpen(
                    Instant.parse(json.path("seen").asText()),
                    json.path("incidents")
                            .valueStream()
                            .flatMap(one -> Incident.read(one).stream())
                            .toList(),
                    down);
        } catch (IOException | DateTimeException broken) {
            damaged.accept(file + " cannot be read; what is down counts from now");
            return NOTHING;
        }
    }

    boolean differsFrom(StillOpen other) {
        return !incidents.equals(other.incidents) || !down.equals(other.down);
    }

    void write(Path file) throws IOException {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("format", 1).put("seen", seen.toString());
        json.putArray("incidents").addAll(incidents.stream().map(Incident::json).toList());
        ObjectNode backends = json.putObject("down");
        down.forEach((backend, since) -> backends.put(backend, since.toString()));
        AtomicFile.replace(file, json.toString().getBytes(StandardCharsets.UTF_8));
    }
}
