package org.bolabaden.outrider.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.features.fleet.ChangeOutcome;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * What a command's change has achieved: where it is in force, and whether it outlasts a restart.
 *
 * @param outcome empty if the sidecar does not tell
 */
public record ChangeReport(Optional<ChangeOutcome> outcome) {
    // A peer hears of a change within one poll, and this node hears its answer within another.
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(50);

    /**
     * Asks the sidecar, and waits a moment for the other nodes that answer.
     *
     * @param kind {@code drains}, {@code gone} or {@code primaries}
     */
    public static ChangeReport await(SidecarClient sidecar, String kind) throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(MAX_WAIT);
        try {
            while (true) {
                ChangeOutcome now = sidecar.get("/api/v1/outcomes/" + kind, ChangeOutcome.class);
                if (now.pending().stream().allMatch(now.node()::equals) || deadline.hasPassed()) {
                    return new ChangeReport(Optional.of(now));
                }
                Thread.sleep(POLL);
            }
        } catch (IOException failed) {
            if (failed instanceof SidecarClient.RefusedException refused && refused.isUnknown()) {
                return new ChangeReport(Optional.empty());
            }
            throw new IOException(
                    "the sidecar has taken the change, but whether it is saved is unknown: " + failed.getMessage(),
                    failed);
        }
    }

    /** Returns false if the change is not saved, or this node's proxies cannot get it. */
    public boolean holds() {
        return outcome.map(
                        known -> known.unsaved().isEmpty() && known.obstacles().isEmpty())
                .orElse(true);
    }

    /** Returns true if another node answers, and lacks the change. */
    public boolean isPendingElsewhere() {
        return outcome.filter(known -> !known.pending().stream().allMatch(known.node()::equals))
                .isPresent();
    }

    /** Returns the command's JSON with the field {@code outcome}. */
    public JsonNode addedTo(Object result) {
        JsonNode json = ApiJsonMapper.tree(result);
        outcome.ifPresent(known -> ((ObjectNode) json).set("outcome", ApiJsonMapper.tree(known)));
        return json;
    }

    /** Prints a line on the nodes and the disk, and on standard error why the change does not hold. */
    public void print(Terminal terminal) {
        outcome.ifPresent(known -> {
            terminal.say(sentence(known));
            known.obstacles()
                    .forEach(why -> terminal.remark(
                            "outrider: a proxy on " + known.node() + " does not get the change: " + why));
            known.unsaved()
                    .ifPresent(
                            why -> terminal.remark(
                                    "outrider: the change is not saved (" + why + "), so a restart of Outrider on "
                                            + known.node()
                                            + " may undo it. Make room in state_dir, or make it writable; Outrider then saves the change by itself"));
        });
    }

    private static String sentence(ChangeOutcome outcome) {
        return Stream.of(
                        on("in force on ", outcome.inForce()),
                        on("not in force yet on ", outcome.pending()),
                        on("not confirmed, because Outrider does not answer there: ", outcome.silent()),
                        Optional.of(outcome.unsaved().isEmpty() ? "saved for a restart" : "not saved"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
    }

    private static Optional<String> on(String words, List<String> nodes) {
        return nodes.isEmpty() ? Optional.empty() : Optional.of(words + String.join(", ", nodes));
    }
}
