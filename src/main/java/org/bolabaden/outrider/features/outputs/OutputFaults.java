package org.bolabaden.outrider.features.outputs;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.report.overview.NotReadyDiagnostics;
import org.bolabaden.outrider.features.outputs.render.OutputStatus;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/**
 * Says why an output is not in force, or why Traefik's routers are not read, with the step that fixes just that.
 */
public final class OutputFaults {
    private OutputFaults() {}

    /** Returns the cause of an output, as an outage of the services that no proxy knows without it. */
    static Optional<Cause> of(OutputStatus output, Supplier<List<String>> missingServices) {
        return of(output).map(cause -> {
            List<String> missing = missingServices.get();
            return missing.isEmpty() ? cause : cause.asOutageOf(missing);
        });
    }

    static Optional<Cause> of(OutputStatus output) {
        return switch (output.state()) {
            case LIVE -> Optional.empty();
            case CHECKING -> Optional.of(beingChecked(output));
            case PENDING ->
                cause(
                        output,
                        "differs from the configuration that its proxy has loaded",
                        output.isNotRun()
                                ? "Add that option to those that HAProxy has, as in EXTRAOPTS of its systemd unit, and restart HAProxy."
                                : "Reload the proxy to apply the file.");
            case HELD ->
                cause(
                        output,
                        "has content that Outrider did not write",
                        "Run 'outrider render --diff' to see what would be lost if Outrider overwrote the file.");
            case REJECTED ->
                cause(
                        output,
                        "is not up to date",
                        "Correct the template or services.yaml: 'outrider lint' shows the error.");
            case FAILED ->
                output.isUnwritable()
                        ? cause(
                                output,
                                "cannot be written",
                                writable(String.valueOf(
                                        output.template().output().getParent())))
                        : cause(output, "was not loaded by its proxy", "Look at the proxy's log.");
        };
    }

    private static Cause beingChecked(OutputStatus output) {
        Path file = output.template().output();
        return NotReadyDiagnostics.waiting(
                file.toString(),
                file.getFileName() + " is being checked",
                output.reason().orElse(""),
                output.since());
    }

    private static Optional<Cause> cause(OutputStatus output, String title, String remedy) {
        Path file = output.template().output();
        String reason = output.reason().orElse("");
        return Optional.of(Cause.of(
                        CauseKind.OUTPUT,
                        file.toString(),
                        file.getFileName() + " " + title,
                        reason.startsWith(file.toString()) ? reason : file + ": " + reason,
                        remedy)
                .began(output.since()));
    }

    private static String writable(String directory) {
        return "See that " + directory
                + " exists, is mounted where Outrider runs, has free space, and is writable by Outrider's user.";
    }
}
