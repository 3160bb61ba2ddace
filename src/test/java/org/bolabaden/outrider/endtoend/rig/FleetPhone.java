package org.bolabaden.outrider.endtoend.rig;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.blackbox.Sidecar;

/** An ntfy server that all nodes share. It keeps each message with its time. */
public final class FleetPhone {
    private static final int PORT = 8098;
    private static final int HIGHEST_PRIORITY = 5;

    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final String address;

    public record Received(Instant at, String topic, String title, String text, int priority) {
        public boolean rings() {
            return priority == HIGHEST_PRIORITY;
        }

        public boolean reports(String host) {
            return rings() && text.lines().anyMatch(line -> line.startsWith("✖") && line.contains(host));
        }

        public boolean clears(String host) {
            return text.lines().anyMatch(line -> line.startsWith("✔ " + host) || line.startsWith("– " + host));
        }

        @Override
        public String toString() {
            return "%s to %s: %s%n%s".formatted(at, topic, title, text.indent(4).stripTrailing());
        }
    }

    public FleetPhone(FleetNode host) {
        address = host.privateAddress();
        host.serve(PORT, (request, _) -> {
            JsonNode message = new Sidecar.Response(200, "", request.body()).json();
            received.add(new Received(
                    Instant.now(),
                    message.path("topic").asText(),
                    message.path("title").asText(),
                    message.path("message").asText(),
                    message.path("priority").asInt()));
            return HttpMessage.answer(200, Map.of(), "{}");
        });
    }

    /**
     * Returns an entry for {@code notify} whose name and topic are its level. A test has more incidents than the
     * default limit allows.
     *
     * @param alertAfter empty for the default
     */
    public String receiver(String level, String alertAfter) {
        return "{name: %s, ntfy: {url: 'http://%s:%d/%1$s'}, min_level: %1$s, %4$smost_per_hour: 1000}"
                .formatted(level, address, PORT, alertAfter.isEmpty() ? "" : "alert_after: " + alertAfter + ", ");
    }

    public List<Received> since(Instant time, String level) {
        return received.stream()
                .filter(one -> one.topic().equals(level) && one.at().isAfter(time))
                .toList();
    }
}
