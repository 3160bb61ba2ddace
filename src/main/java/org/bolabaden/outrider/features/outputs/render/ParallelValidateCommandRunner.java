package org.bolabaden.outrider.features.outputs.render;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.check.ValidateCommand;
import org.bolabaden.outrider.features.outputs.render.check.ValidateResult;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Runs the user's validate commands in parallel, at most one for each output. A round waits a moment for the commands
 * that it started. If one takes longer, the round goes on without its output, and a later round takes up the result. So
 * a command that hangs holds up only its own output.
 *
 * <p>A candidate that passed late is written even if another text is due by then, which is checked next. Otherwise an
 * output that changes often would never be written under a slow command.
 */
final class ParallelValidateCommandRunner {
    // Most validate commands take some hundredths of a second. One that hangs delays the round's other outputs by this
    // much.
    private static final Duration ROUND_WAIT = Duration.ofSeconds(1);

    private final ValidateCommand command;
    private final Runnable onLateResult;
    private final Map<Path, ValidateCommandExecution> postponed = new LinkedHashMap<>();
    // The output files whose validate command was slow the last time. A rendering does not wait for these.
    private final Set<Path> slow = ConcurrentHashMap.newKeySet();

    /**
     * Creates the runner without starting a command.
     *
     * @param onLateResult is run, on any thread, when a postponed command has its result
     */
    ParallelValidateCommandRunner(ValidateCommand command, Runnable onLateResult) {
        this.command = command;
        this.onLateResult = onLateResult;
    }

    ValidateCommandExecution begin(FileOverwriteDecision.Due due, AtomicFile.Pending file) {
        Deadline roundEnds = Deadline.after(ROUND_WAIT);
        Path output = due.text().output();
        CompletableFuture<ValidateResult> result = command.begin(ValidateCommandExecution.candidate(due, file))
                .whenComplete((found, fault) -> {
                    if (roundEnds.hasPassed()) {
                        slow.add(output);
                    } else {
                        slow.remove(output);
                    }
                });
        return new ValidateCommandExecution(due, file, result);
    }

    /** Waits a moment for the results of the validate commands. */
    void await(List<ValidateCommandExecution> runs) {
        CompletableFuture<?>[] results = runs.stream()
                .filter(run -> !slow.contains(run.output()))
                .map(ValidateCommandExecution::result)
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(results).get(ROUND_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException ignored) {
            // Nothing to do here: the caller checks each validate command for being unfinished or failed.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Postpones a validate command that is still running, so that a later rendering uses its result. The temporary file
     * that it checks is kept.
     */
    void postpone(ValidateCommandExecution run) {
        postponed.put(run.output(), run);
        var _ = run.result().whenComplete((found, fault) -> onLateResult.run());
    }

    /**
     * Returns true if the template has a postponed validate command that still runs, or whose result is not used yet.
     */
    boolean pending(Template template) {
        ValidateCommandExecution run = postponed.get(template.output());
        return run != null && run.template().equals(template);
    }

    /** Removes and returns the postponed validate commands that have finished. */
    List<ValidateCommandExecution> resumed() {
        List<ValidateCommandExecution> ended = new ArrayList<>();
        for (ValidateCommandExecution run : List.copyOf(postponed.values())) {
            if (run.result().isDone()) {
                postponed.remove(run.output());
                ended.add(run);
            }
        }
        return ended;
    }

    /**
     * Forgets the postponed validate commands of templates that are not in the list, and deletes the temporary files
     * that they check.
     */
    void retain(List<Template> templates) {
        Set<Template> desired = Set.copyOf(templates);
        for (ValidateCommandExecution run : List.copyOf(postponed.values())) {
            if (!desired.contains(run.template())) {
                postponed.remove(run.output());
                discard(run.file());
            }
        }
    }

    /** Blocks until every postponed command has its result, at most for a command's time limit. */
    void awaitAll() {
        try {
            CompletableFuture.allOf(postponed.values().stream()
                            .map(ValidateCommandExecution::result)
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException fault) {
            // Ignored here: the rendering that later uses the validate command's result reports the failure.
        }
    }

    boolean anyPending() {
        return !postponed.isEmpty();
    }

    Duration timeout() {
        return command.timeout();
    }

    static void discard(AtomicFile.Pending file) {
        try {
            file.close();
        } catch (IOException readOnly) {
            // A leftover candidate does no harm: no proxy reads its name, and the next write removes it.
        }
    }
}
