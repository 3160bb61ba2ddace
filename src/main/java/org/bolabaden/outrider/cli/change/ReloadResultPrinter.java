package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.offline.OfflinePlan;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.core.report.api.json.StatusJson.Output;
import org.bolabaden.outrider.core.report.api.json.StatusJson.RegistryStatus;
import org.bolabaden.outrider.features.outputs.OutputsFeature;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Prints the state of each output file after a reload, one per line. Outputs that do not wait for a validate command
 * come first.
 *
 * @param registry whether it also counts as a failure that the registry in force differs from the files
 */
record ReloadResultPrinter(Terminal terminal, boolean json, boolean registry) {
    // A validate command may take 30 s. Acting on its result takes a second or two more, or a proxy's reload.
    private static final Duration MAX_CHECK = Duration.ofSeconds(45);
    private static final Duration POLL = Duration.ofMillis(250);

    /**
     * The state of the registry and the outputs after one round of rendering.
     *
     * @param registry empty if the command rendered without a sidecar
     */
    private record Round(Optional<RegistryStatus> registry, List<Output> outputs) {
        boolean isChecking() {
            return outputs.stream().anyMatch(ReloadResultPrinter::isChecking);
        }

        String error() {
            return registry.flatMap(RegistryStatus::error).orElse("");
        }
    }

    /** Gets the state of the outputs again, for those whose validate command was still running. */
    private interface Later {
        Round next() throws IOException;
    }

    /** Prints the outputs that the command writes itself, and returns the exit code. */
    int print(OfflinePlan.Delivery delivery) throws IOException {
        return print(
                new Round(Optional.empty(), OutputsFeature.json(delivery.first())),
                () -> new Round(Optional.empty(), OutputsFeature.json(delivery.next())));
    }

    /** Prints the result of a reload by the sidecar, and returns the exit code. */
    int print(StatusJson.Reloaded reloaded, SidecarClient sidecar) throws IOException {
        return print(new Round(Optional.of(reloaded.registry()), reloaded.outputs()), () -> {
            LockSupport.parkNanos(POLL.toNanos());
            StatusJson.Status status = sidecar.get("/api/v1/status", StatusJson.Status.class);
            return new Round(Optional.of(status.registry()), status.outputs());
        });
    }

    private int print(Round first, Later later) throws IOException {
        Set<String> printed = new HashSet<>();
        if (!json) {
            print(first, printed, false);
        }
        Deadline deadline = Deadline.after(MAX_CHECK);
        Round last = first;
        while (last.isChecking() && !deadline.hasPassed()) {
            last = later.next();
        }
        String error = registry ? last.error() : "";
        boolean ok = error.isEmpty() && last.outputs().stream().allMatch(ReloadResultPrinter::isLive);
        if (json) {
            ObjectNode whole = JsonNodeFactory.instance.objectNode().put("status", ok ? "ok" : "degraded");
            if (registry) {
                last.registry().ifPresent(known -> whole.set("registry", ApiJsonMapper.tree(known)));
            }
            terminal.say(
                    whole.set("outputs", ApiJsonMapper.tree(last.outputs())).toString());
        } else {
            print(last, printed, true);
            if (last.outputs().isEmpty()) {
                terminal.say("watcher.yaml has no templates: there is nothing to render");
            }
            if (!error.isEmpty()) {
                terminal.remark(terminal.bad(error));
            }
        }
        return ok ? BaseCommand.FINE : BaseCommand.UNHEALTHY;
    }

    private static boolean isLive(Output output) {
        return output.state().equals("live");
    }

    private static boolean isChecking(Output output) {
        return output.state().equals("checking");
    }

    private void print(Round round, Set<String> printed, boolean unfinished) {
        for (Output output : round.outputs()) {
            if (isChecking(output) && !unfinished) {
                terminal.remark(terminal.faint(output.reason().orElse("")));
            } else if (printed.add(output.output())) {
                String state = "%-9s".formatted(output.state().equals("held") ? "skipped" : output.state());
                terminal.say((isLive(output) ? terminal.good(state) : terminal.bad(state)) + output.output() + "  ("
                        + output.template() + ")");
                output.reason().ifPresent(why -> terminal.say(why.indent(10).stripTrailing()));
            }
        }
    }
}
