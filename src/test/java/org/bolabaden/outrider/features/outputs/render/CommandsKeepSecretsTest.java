package org.bolabaden.outrider.features.outputs.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.MissingExecutableCheck;
import org.bolabaden.outrider.features.outputs.render.check.ValidateCommand;
import org.bolabaden.outrider.features.outputs.render.check.ValidateResult;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.engine.TemplateException;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.bolabaden.outrider.support.process.ProcessRunner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Who judges a file, or reloads its proxy, may print the line that it does not like; what is told of it has no secret.
 */
class CommandsKeepSecretsTest {
    private static final String TEXT = """
            userlist admins
              user ops insecure-password swordfish
              user dev insecure-password "correct horse"
            """;

    @TempDir
    Path directory;

    @AutoClose
    private final ProcessRunner runner = new ProcessRunner();

    private Template template(List<String> validate, List<String> reload) {
        return Templates.of("in.qute", directory.resolve("out.cfg"), validate, reload);
    }

    @Test
    void aValidateCommandThatPrintsTheFileIsToldWithoutItsPasswords() throws IOException {
        Path file = Files.writeString(directory.resolve("candidate"), TEXT);
        Template template =
                template(List.of("sh", "-c", "echo line 2 is wrong; cat $OUTRIDER_CANDIDATE; exit 3"), List.of());

        ValidateResult result = new ValidateCommand(runner, Duration.ofSeconds(30))
                .begin(new CandidateOutput(template, file, TEXT))
                .join();

        assertThat(result)
                .isInstanceOfSatisfying(
                        ValidateResult.Refused.class,
                        refused -> assertThat(refused.errors())
                                .contains("validate (sh) ended with 3", "line 2 is wrong", "userlist admins")
                                .noneMatch(line -> line.contains("swordfish") || line.contains("horse")));
    }

    @Test
    void aReloadCommandIsToldWithoutWhatItCallsASecret() {
        Template template = template(List.of(), List.of("sh", "-c", "echo 'no: token=swordfish'; exit 1"));

        ReloadStrategy.Outcome outcome = new ReloadCommandRunner(runner, Duration.ofSeconds(30)).reload(template);

        assertThat(outcome)
                .isEqualTo(new ReloadStrategy.Outcome.Failed("the reload command sh ended with 1: no: token=…"));
    }

    @Test
    void aCommandInOneWordIsNamedByItsProgram() {
        Template template = template(List.of(), List.of("reload-it --password swordfish"));

        ReloadStrategy.Outcome outcome = new ReloadCommandRunner(runner, Duration.ofSeconds(30)).reload(template);

        assertThat(outcome.toString())
                .contains("reload-it …", "cannot be started")
                .doesNotContain("swordfish");
        assertThat(MissingExecutableCheck.of(List.of(template), "/bin"))
                .singleElement()
                .asString()
                .contains("'reload-it …'")
                .doesNotContain("swordfish");
    }

    @Test
    void aTemplateThatCannotBeFilledInIsToldWithoutItsPasswords() throws IOException {
        Path input = Files.writeString(
                directory.resolve("in.qute"),
                "user ops insecure-password swordfish\nuser dev insecure-password {swordfish}\n");

        TemplateException error = catchThrowableOfType(
                TemplateException.class, () -> new Renderer().render(input.toString(), TestModels.model(100, "redis")));

        assertThat(error.getMessage()).contains("in.qute:2:").doesNotContain("swordfish");
    }
}
