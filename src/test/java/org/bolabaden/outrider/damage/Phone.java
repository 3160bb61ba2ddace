package org.bolabaden.outrider.damage;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;

/** The first receiver of docs/status.md#alerting, with an ntfy server on each node's loopback. */
final class Phone {
    // The limit would hold back the end of an alert, for which the next round waits.
    static final String SETTING =
            "notify: [{name: phone, ntfy: {url: 'http://127.0.0.1:8099/topic'}, min_level: error, alert_after: 0s, most_per_hour: 1000}]";

    private static final int PORT = 8099;
    private static final int HIGH_PRIORITY = 4;

    private final List<Sample<String>> alerts = new CopyOnWriteArrayList<>();
    private final Map<FleetNode, Instant> alarmed = new ConcurrentHashMap<>();

    void listenAt(FleetNode node) {
        node.serve(PORT, (request, _) -> {
            JsonNode message = new Sidecar.Response(200, "", request.body()).json();
            if (message.path("title").asText().endsWith(": unclean stop")) {
                // This tells of an earlier round, in which Outrider was killed.
                alarmed.remove(node);
            } else if (message.path("priority").asInt() >= HIGH_PRIORITY) {
                long now = System.nanoTime();
                alerts.add(new Sample<>(now, now, message.path("title").asText()));
                alarmed.put(node, Instant.now());
            } else {
                alarmed.remove(node);
            }
            return HttpMessage.answer(200, Map.of(), "{}");
        });
    }

    /** A message that only says that something is over is no alert. */
    Optional<Sample<String>> firstAlertSince(long nanos) {
        return alerts.stream().filter(alert -> alert.asked() >= nanos).findFirst();
    }

    /** Returns true if each running Outrider has ended its alerts. */
    boolean isQuiet() {
        return alarmed.entrySet().stream()
                .allMatch(last ->
                        last.getValue().isBefore(last.getKey().outrider().startedAt()));
    }
}
