package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The workflows for GitHub Actions, and the step that guards a release. {@code ReleaseOfATag} runs the other steps. */
@Tag("slow")
class WorkflowsTest {
    private static final Path WORKFLOWS = Path.of(".github/workflows");
    private static final Path STEPS = Path.of(".ci/release");

    static String tool(String name) {
        Path program = Debian.cache().resolve("actionlint").resolve(name);
        if (!"true".equals(System.getenv("CI"))) {
            assumeTrue(Files.isExecutable(program), name + " is absent: run .ci/actionlint");
        }
        return program.toString();
    }

    private static void passes(Path directory, String... command) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            Debian.succeed(
                    120,
                    Stream.concat(Stream.of(command), files.map(Path::toString)).toArray(String[]::new));
        }
    }

    private static JsonNode workflow(String name) {
        return new ObjectMapper().valueToTree(Deployment.yaml(WORKFLOWS.resolve(name)));
    }

    @Test
    void actionlintFindsNothing() throws IOException {
        passes(WORKFLOWS, tool("actionlint"), "-shellcheck=" + tool("shellcheck"));
    }

    @Test
    void aReleaseRunsEachScriptOnceAndNothingElse() throws IOException {
        try (Stream<Path> scripts = Files.list(STEPS)) {
            assertThat(workflow("release.yml").findValuesAsText("run"))
                    .map(command -> Path.of(command.replaceFirst(" .*", "")))
                    .containsExactlyInAnyOrderElementsOf(
                            scripts.filter(Files::isExecutable).toList());
        }
    }

    @Test
    void onlyTheJobsThatPublishMayWrite() {
        JsonNode release = workflow("release.yml");
        List<String> rights = new ArrayList<>();
        release.path("jobs")
                .forEachEntry((job, keys) -> keys.path("permissions")
                        .forEachEntry((scope, right) -> rights.add(job + " " + scope + " " + right.asText())));

        assertThat(release.path("permissions")).hasToString("{}");
        assertThat(rights)
                .filteredOn(right -> !right.endsWith(" contents read"))
                .containsExactly("push packages write", "publish contents write");
        assertThat(workflow("verify.yml").findValues("permissions")).hasToString("[{\"contents\":\"read\"}]");
    }

    @Test
    void aTagMustBeTheVersionAndHaveNotes(@TempDir Path checkout) throws IOException {
        Debian.succeed(30, "cp", "-r", "--parents", STEPS.toString(), checkout.toString());
        String check = checkout.resolve(STEPS).resolve("check").toString();
        Files.writeString(checkout.resolve("pom.xml"), "<project>\n  <version>1.2.3</version>\n</project>\n");
        Files.writeString(checkout.resolve("CHANGELOG.md"), "## 1.2.3\n\n## 1.2.2\n\n- Earlier.\n");

        assertThat(Debian.run(30, check, "v1.2.4").said()).contains("expected the tag v1.2.3");
        assertThat(Debian.run(30, check, "v1.2.3").said()).contains("expected a section '## 1.2.3'");
        Files.writeString(checkout.resolve("CHANGELOG.md"), "## 1.2.3\n\n- New.\n");
        assertThat(Debian.run(30, check, "v1.2.4").exit()).isEqualTo(2);
        assertThat(Debian.run(30, check, "v1.2.3").exit()).isZero();
    }
}
