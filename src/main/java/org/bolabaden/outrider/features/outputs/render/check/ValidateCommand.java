package org.bolabaden.outrider.features.outputs.render.check;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * Runs the user's {@code validate} command on a candidate.
 *
 * @param timeout the time after which the command is killed
 */
public record ValidateCommand(ProcessRunner runner, Duration timeout) {
    /** Starts the command on a thread of its own. The candidate's file must stay until the result is there. */
    public CompletableFuture<ValidateResult> begin(CandidateOutput candidate) {
        if (candidate.template().validate().isEmpty()) {
            return CompletableFuture.completedFuture(new ValidateResult.Passed());
        }
        return CompletableFuture.supplyAsync(
                () -> validate(candidate),
                task -> Thread.ofVirtual().name("validate").start(task));
    }

    private ValidateResult validate(CandidateOutput candidate) {
        Template template = candidate.template();
        Map<String, String> environment = Map.of(
                "OUTRIDER_CANDIDATE", candidate.file().toString(),
                "OUTRIDER_OUTPUT", template.output().toString());
        String name = "validate (" + MissingExecutableCheck.program(template.validate()) + ")";
        return switch (runner.run(words(template, candidate.file()), environment, timeout)) {
            case ProcessRunner.Result.Ended ended when ended.exit() == 0 -> new ValidateResult.Passed();
            case ProcessRunner.Result.Ended ended ->
                new ValidateResult.Refused(errorLines(name + " ended with " + ended.exit(), ended.output(), candidate));
            case ProcessRunner.Result.TimedOut late ->
                new ValidateResult.Hung(errorLines(
                        name + " did not end within " + late.limit().toMillis() / 1e3 + " s and was killed",
                        late.output(),
                        candidate));
            case ProcessRunner.Result.NotStarted not ->
                new ValidateResult.Refused(List.of(name + " cannot be started: " + reason(template.validate(), not)));
            case ProcessRunner.Result.Stopped stopped -> new ValidateResult.Unknown();
        };
    }

    /**
     * Returns Java's reason why a command did not start. That reason repeats the program, which is shortened as in
     * other messages.
     */
    public static String reason(List<String> words, ProcessRunner.Result.NotStarted not) {
        return not.reason().replace(words.getFirst(), MissingExecutableCheck.program(words));
    }

    /**
     * Returns the validate command with the candidate's path in place of {@code %s}, {@code {}} and the output's path.
     */
    public static List<String> words(Template template, Path candidate) {
        String file = candidate.toString();
        List<String> words = new ArrayList<>();
        for (String word : template.validate()) {
            boolean program = words.isEmpty();
            boolean output = word.equals(template.output().toString());
            words.add(program ? word : output ? file : word.replace("%s", file).replace("{}", file));
        }
        return words;
    }

    private static List<String> errorLines(String how, String output, CandidateOutput candidate) {
        // The command may print the line that it refuses, so secrets are hidden from the readers of the status.
        ProgramOutputRedactor redactor = ProgramOutputRedactor.about(candidate.text());
        List<String> lines = new ArrayList<>(List.of(how));
        CandidateOutput.settledPlaces(output.lines().toList(), List.of(candidate)).stream()
                .filter(line -> !line.isBlank())
                .map(redactor::shown)
                .forEach(lines::add);
        return lines;
    }
}
