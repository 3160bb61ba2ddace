package org.bolabaden.outrider.oracle;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.bolabaden.outrider.endtoend.rig.BareProtocols;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** Asks each node for its {@link OwnContainers} before Outrider starts, and later expects the same answers. */
final class HarmJudge implements AutoCloseable {
    private static final String DATAGRAM = "are you there";

    private final Fleet fleet;
    private final Installation installation;
    private final BareProtocols bare;
    private final Map<Question, String> before = new LinkedHashMap<>();

    private record Question(String text, Supplier<String> response) {}

    HarmJudge(Fleet fleet, Installation installation) throws IOException {
        this.fleet = fleet;
        this.installation = installation;
        bare = new BareProtocols(fleet);
    }

    /**
     * Notes the responses of Traefiks that have read all their containers. A container that does not answer now could
     * show no harm.
     */
    void noteAnswers() {
        for (int number = 1; number <= fleet.nodes().size(); number++) {
            FleetNode node = fleet.node(number);
            for (Probe probe : new OwnContainers(installation, number).probes()) {
                note(
                        node + ": " + probe,
                        () -> ask(node, probe),
                        response -> !response.matches("(0|404|5\\d\\d)\\b.*"));
            }
            if (installation.has(Trait.FURTHER_ENTRY_POINTS)) {
                note(
                        node + ": the mail server's greeting",
                        () -> bare.greetingAt(node, OwnContainers.MAIL),
                        BareProtocols.GREETING::equals);
                note(node + ": UDP", () -> bare.echoAt(node, OwnContainers.UDP, DATAGRAM), DATAGRAM::equals);
            }
        }
    }

    private void note(String text, Supplier<String> request, Predicate<String> works) {
        String response = request.get();
        if (!works.test(response)) {
            throw new AssertionError("without Outrider, %s gets %s".formatted(text, response));
        }
        before.put(new Question(text, request), response);
    }

    /**
     * A text for each response that has changed. A busy machine can lose a response, so a changed one is asked for
     * twice.
     */
    List<String> harm() {
        return before.keySet().stream()
                .flatMap(request -> change(request).flatMap(_ -> change(request)).stream())
                .toList();
    }

    private Optional<String> change(Question request) {
        String now = request.response.get();
        return now.equals(before.get(request))
                ? Optional.empty()
                : Optional.of("HARM: %s%n  before Outrider: %s%n  now:             %s"
                        .formatted(request.text, before.get(request), now));
    }

    private String ask(FleetNode node, Probe probe) {
        try (FleetClient client = fleet.newClient(probe.source())) {
            return Outcome.of(client.ask(node, probe.visit())).toString();
        }
    }

    @Override
    public void close() throws IOException {
        bare.close();
    }
}
