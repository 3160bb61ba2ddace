package org.bolabaden.outrider.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.support.json.JsonTrees;

/** Reads what one node's Outrider and HAProxy say. A result is empty while they do not say it, or do not answer. */
record NodeStatusReader(DemoNode node) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The weight of one server in HAProxy, and that of the other server in its pool. Outrider may change both. */
    record Weights(int own, int other) {
        boolean areEqual() {
            return own > 0 && own == other;
        }

        boolean hasFallen() {
            return own > 0 && 2 * own <= other;
        }

        @Override
        public String toString() {
            return own + ":" + other;
        }
    }

    /**
     * Returns the last event since then whose line, "NAME SERVICE BACKEND: CHANGE OR REASON", begins with a match of
     * the pattern.
     */
    Optional<String> event(Instant since, String pattern) {
        try {
            return JsonTrees.parse(get("/api/v1/events?limit=200"))
                    .valueStream()
                    .filter(event ->
                            !Instant.parse(event.path("ts").asText()).isBefore(since.truncatedTo(ChronoUnit.MILLIS)))
                    .map(NodeStatusReader::line)
                    .filter(Pattern.compile("^" + pattern).asPredicate())
                    .reduce((earlier, later) -> later);
        } catch (IOException cutShort) {
            return Optional.empty();
        }
    }

    private static String line(JsonNode event) {
        // Not every step of a weight has an event, so its number may be outdated.
        String detail = event.hasNonNull("to") && !event.path("event").asText().equals("weight_changed")
                ? event.path("from").asText() + " -> " + event.path("to").asText()
                : event.path("reason").asText();
        return Stream.of("event", "service", "backend")
                .filter(event::hasNonNull)
                .map(field -> event.path(field).asText())
                .collect(Collectors.joining(" ", "", ": " + detail));
    }

    /** Returns the line of /metrics that has this name, this value, and a match of each pattern in its labels. */
    Optional<String> metric(String name, int value, String... labels) {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith(name + "{") && line.matches(".* " + value + "(\\.0)?"))
                .filter(line -> Stream.of(labels)
                        .allMatch(label -> Pattern.compile(label).matcher(line).find()))
                .findFirst();
    }

    /** Returns the weights that HAProxy has for the site's servers on these nodes. */
    Optional<Weights> weights(String site, DemoNode owner, DemoNode other) {
        try {
            ActualState state =
                    ActualState.read(new RuntimeSocket(node.haproxySocket().toString(), TIMEOUT));
            return weight(state, site, owner)
                    .flatMap(own -> weight(state, site, other).map(its -> new Weights(own, its)));
        } catch (IOException reloading) {
            return Optional.empty();
        }
    }

    private static Optional<Integer> weight(ActualState state, String site, DemoNode owner) {
        return state.servers().values().stream()
                .filter(server -> server.ref().backend().contains(site)
                        && server.address().map(InetAddress::getHostAddress).equals(Optional.of(owner.address())))
                .map(ServerState::weight)
                .findFirst();
    }

    private String get(String path) {
        DemoResponse response = DemoRequestSender.get(node.api(), node.api().toString(), path);
        return response.served() ? response.text() : "[]";
    }
}
