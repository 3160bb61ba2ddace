package org.bolabaden.outrider.features.outputs.render;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.check.MissingExecutableCheck;
import org.bolabaden.outrider.features.outputs.render.check.ValidateCommand;
import org.bolabaden.outrider.features.outputs.render.text.ErrorText;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * Reloads a proxy by the user's command alone. The command's exit code 0 is the only proof of success.
 *
 * @param timeout the time after which the command is killed, with all processes that it started
 */
public record ReloadCommandRunner(ProcessRunner runner, Duration timeout) implements ReloadStrategy {
    @Override
    public Outcome reload(Template template) {
        if (template.reload().isEmpty()) {
            return new Outcome.Idle("no reload command is configured", true);
        }
        String name = "the reload command " + MissingExecutableCheck.program(template.reload());
        long start = System.nanoTime();
        Map<String, String> environment =
                Map.of("OUTRIDER_OUTPUT", template.output().toString());
        return switch (runner.run(template.reload(), environment, timeout)) {
            case ProcessRunner.Result.Ended ended
            when ended.exit() == 0 -> new Outcome.Live(Duration.ofNanos(System.nanoTime() - start));
            case ProcessRunner.Result.Ended ended ->
                new Outcome.Failed(ErrorText.line(name + " ended with " + ended.exit() + suffix(ended.output())));
            case ProcessRunner.Result.TimedOut late ->
                new Outcome.Failed(ErrorText.line(name + " did not end within "
                        + late.limit().toMillis() / 1e3 + " s and was killed" + suffix(late.output())));
            case ProcessRunner.Result.NotStarted not ->
                new Outcome.Failed(
                        ErrorText.line(name + " cannot be started: " + ValidateCommand.reason(template.reload(), not)));
            case ProcessRunner.Result.Stopped stopped -> new Outcome.Cut();
        };
    }

    private static String suffix(String output) {
        return output.isBlank()
                ? ""
                : ": "
                        + output.lines()
                                .map(ProgramOutputRedactor.ofAny()::shown)
                                .collect(Collectors.joining("\n"));
    }
}
