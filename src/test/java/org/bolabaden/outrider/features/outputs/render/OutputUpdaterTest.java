package org.bolabaden.outrider.features.outputs.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.haproxy.files.CompositeHaproxyConfigCheck;
import org.bolabaden.outrider.features.outputs.haproxy.files.TemplateEnvironment;
import org.bolabaden.outrider.features.outputs.render.OutputStatus.State;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputUpdaterTest {
    @TempDir
    Path directory;

    private OutputsFixture node;

    @BeforeEach
    void node() throws IOException {
        node = new OutputsFixture(directory);
    }

    private double count(String template, String result) {
        return node.meters
                .get("outrider.render")
                .tags("template", template, "result", result)
                .counter()
                .count();
    }

    private static List<Path> hidden(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith("."))
                    .toList();
        }
    }

    @Test
    void traefiksFileIsWrittenBeforeHaproxysIsRendered() throws IOException {
        Path routers = node.directory.resolve("routers.yaml");
        node.checks.put(ProxyKind.HAPROXY, new OutputCheck() {
            @Override
            public TemplateModel complete(TemplateModel model, PreviousOutput earlier) {
                assertThat(routers).exists();
                return model;
            }

            @Override
            public List<String> errors(List<CandidateOutput> candidates) {
                return List.of();
            }
        });
        node.restart();
        node.template("a.cfg");
        node.add(Templates.of("builtin:traefik-http", routers));

        assertThat(node.all()).extracting(OutputStatus::state).containsExactly(State.LIVE, State.LIVE);
    }

    @Test
    void anOutputIsWrittenOnceAndThenLeftAlone() throws IOException {
        Template template = node.template("a.cfg");

        assertThat(node.apply().state()).isEqualTo(State.LIVE);
        assertThat(template.output()).hasContent("backend redis\n weight 100");
        assertThat(Files.getPosixFilePermissions(template.output()))
                .isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(node.reason("output_written")).isEqualTo(template.output() + ": new, 2 lines");
        assertThat(node.told()).containsExactly("output_written");
        var written = Files.getLastModifiedTime(template.output());
        Object inode = Files.getAttribute(template.output(), "unix:ino");

        node.later(Duration.ofSeconds(10));
        OutputStatus status = node.apply();

        assertThat(status.state()).isEqualTo(State.LIVE);
        assertThat(status.since()).isEqualTo(node.now.minusSeconds(10));
        assertThat(Files.getLastModifiedTime(template.output())).isEqualTo(written);
        assertThat(Files.getAttribute(template.output(), "unix:ino")).isEqualTo(inode);
        assertThat(node.told()).isEmpty();
        assertThat(count("a.cfg.tmpl", "success")).isEqualTo(1);
        assertThat(count("a.cfg.tmpl", "unchanged")).isEqualTo(1);
    }

    @Test
    void aRestartNeitherWritesNorReloadsWhatIsThere() throws IOException {
        node.template("a.cfg");
        node.apply();
        node.reloaded.clear();
        node.told();

        node.restart();

        assertThat(node.apply().state()).isEqualTo(State.LIVE);
        assertThat(node.reloaded).isEmpty();
        assertThat(node.told()).isEmpty();
    }

    @Test
    void aTemplateWithAnErrorIsRejectedAloneAndItsOldFileStays() throws IOException {
        Template bad = node.template("a.cfg");
        Template good = node.template("b.cfg");
        node.apply();
        node.told();
        Files.writeString(Path.of(bad.input()), "{tcp.nothing}");
        node.model = TestModels.model(50, "redis");

        List<OutputStatus> statuses = node.all();

        assertThat(statuses).extracting(OutputStatus::state).containsExactly(State.REJECTED, State.LIVE);
        assertThat(bad.output()).hasContent("backend redis\n weight 100");
        assertThat(good.output()).hasContent("backend redis\n weight 50");
        assertThat(node.reason("output_rejected"))
                .startsWith(bad.output() + ": " + bad.input() + ":1:")
                .endsWith(bad.output() + " stays as it is");
        node.all();
        assertThat(node.told()).containsExactly("output_rejected");
        assertThat(count("a.cfg.tmpl", "failure")).isEqualTo(2);
    }

    @Test
    void theLastGoodContentComesBackWhenTheFileIsMissingAndItsTemplateIsBroken() throws IOException {
        Template template = node.template("a.cfg");
        node.apply();
        node.model = TestModels.model(70, "redis");
        node.apply();
        Files.writeString(Path.of(template.input()), "{tcp.nothing}");
        Files.delete(template.output());
        node.restart();
        node.told();

        assertThat(node.apply().state()).isEqualTo(State.REJECTED);

        assertThat(template.output()).hasContent("backend redis\n weight 70");
        assertThat(node.told()).containsExactly("output_rejected", "output_restored");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4_096})
    void aFileThatAPowerCutHasEmptiedIsWrittenAgain(int zeros) throws IOException {
        Template template = node.template("a.cfg");
        node.apply();
        String rendered = Files.readString(template.output());
        Files.write(template.output(), new byte[zeros]);
        node.restart();
        node.told();

        assertThat(node.apply().state()).isEqualTo(State.LIVE);

        assertThat(template.output()).hasContent(rendered);
        assertThat(node.told()).contains("output_restored").doesNotContain("output_edited");
    }

    @Test
    void theLastGoodContentComesBackWhenTheFileIsEmptiedAndItsTemplateIsBroken() throws IOException {
        Template template = node.template("a.cfg");
        node.apply();
        String rendered = Files.readString(template.output());
        Files.writeString(Path.of(template.input()), "{tcp.nothing}");
        Files.writeString(template.output(), "");
        node.restart();

        assertThat(node.apply().state()).isEqualTo(State.REJECTED);

        assertThat(template.output()).hasContent(rendered);
    }

    @Test
    void anEditBySomebodyElseIsHeldAndOverwrittenOnlyByForce() throws IOException {
        Template template = node.template("a.cfg");
        node.apply();
        node.told();
        Files.writeString(template.output(), "by hand");
        node.model = TestModels.model(50, "redis", "mail");

        assertThat(node.preview().getFirst().held())
                .as("foretold")
                .hasValueSatisfying(line -> assertThat(line).contains("left alone"));
        assertThat(node.apply().state()).isEqualTo(State.HELD);
        assertThat(node.reason("output_edited"))
                .contains(template.output().toString(), "delete it", "outrider render --overwrite");
        node.apply();
        node.restart();
        node.events.clear();
        assertThat(node.apply().state()).isEqualTo(State.HELD);
        assertThat(template.output()).hasContent("by hand");
        assertThat(node.history(template)).anySatisfy(file -> assertThat(file).hasContent("by hand"));
        assertThat(node.told()).containsExactly("output_edited");
        node.reloaded.clear();

        assertThat(node.force().state()).isEqualTo(State.LIVE);

        assertThat(template.output()).hasContent("backend redis\n weight 50\nbackend mail\n weight 50");
        assertThat(node.told()).containsExactly("output_overwritten", "output_written");
        assertThat(node.reloaded).hasSize(1);
    }

    @Test
    void aHeldFileThatIsDeletedIsWrittenAnewAndReloadedForItsProxyMayHaveReadTheEdit() throws IOException {
        Template template = node.template("a.cfg");
        node.apply();
        Files.writeString(template.output(), "by hand");
        node.apply();
        node.reloaded.clear();
        node.told();
        Files.delete(template.output());

        assertThat(node.apply().state()).isEqualTo(State.LIVE);

        assertThat(template.output()).hasContent("backend redis\n weight 100");
        assertThat(node.reloaded).hasSize(1);
        assertThat(node.told()).containsExactly("output_written");
    }

    @Test
    void whatWasThereBeforeUsIsAdoptedAndACopyKept() throws IOException {
        Template template = node.template("a.cfg");
        Files.writeString(template.output(), "of the operator");
        assertThat(node.preview().getFirst().held()).isEmpty();

        assertThat(node.apply().state()).isEqualTo(State.LIVE);

        assertThat(template.output()).hasContent("backend redis\n weight 100");
        Path copy = node.history(template).getLast();
        assertThat(copy).hasContent("of the operator");
        assertThat(copy.getFileName().toString()).isEqualTo("0001-2026-11-22T21-00-00Z.cfg");
        assertThat(node.reason("output_adopted")).endsWith("kept as " + copy);
        assertThat(node.told()).containsExactly("output_adopted", "output_written");
    }

    @Test
    void whatWasThereBeforeUsIsHeldWhileItDefinesWhatWouldBeLost() throws IOException {
        node.checks.put(ProxyKind.HAPROXY, losing("frontend stats"));
        node.restart();
        Template template = node.template("a.cfg");
        Files.writeString(template.output(), "frontend stats\n");

        assertThat(node.preview().getFirst().held())
                .as("foretold")
                .hasValueSatisfying(line -> assertThat(line).contains("would lose frontend stats"));
        assertThat(node.apply().state()).isEqualTo(State.HELD);
        assertThat(node.reason("output_not_adopted"))
                .contains(template.output().toString(), "frontend stats", "second -f", "outrider render --overwrite");
        node.restart();
        node.events.clear();
        assertThat(node.apply().state()).isEqualTo(State.HELD);
        assertThat(template.output()).hasContent("frontend stats");
        assertThat(node.told()).containsExactly("output_not_adopted");
        assertThat(node.reloaded).isEmpty();

        Files.writeString(template.output(), "global\n");
        assertThat(node.apply().state()).isEqualTo(State.LIVE);

        assertThat(template.output()).hasContent("backend redis\n weight 100");
        assertThat(node.told()).containsExactly("output_adopted", "output_written");
        assertThat(node.reloaded).hasSize(1);
    }

    @Test
    void forceReplacesWhatWasThereBeforeUsAndKeepsACopy() throws IOException {
        node.checks.put(ProxyKind.HAPROXY, losing("frontend stats"));
        node.restart();
        Template template = node.template("a.cfg");
        Files.writeString(template.output(), "frontend stats\n");
        node.apply();
        node.told();

        assertThat(node.force().state()).isEqualTo(State.LIVE);

        assertThat(node.history(template)).anySatisfy(copy -> {
            assertThat(copy).hasContent("frontend stats");
            assertThat(node.reason("output_adopted")).endsWith("kept as " + copy);
        });
        assertThat(node.told()).containsExactly("output_adopted", "output_written");
    }

    @Test
    void whatAUserWritesIntoHisPartIsCheckedAndMadeLive() throws IOException {
        node.checks.put(
                ProxyKind.HAPROXY,
                new CompositeHaproxyConfigCheck(
                        List.of(node.checks.get(ProxyKind.HAPROXY)),
                        new TemplateEnvironment(OptionalLong::empty, event -> {})));
        node.restart();
        Template template = node.add(Templates.of("builtin:haproxy-tcp", node.directory.resolve("a.cfg")));
        Files.writeString(template.output(), "global\n  nbthread 2\n");
        node.apply();
        node.checked.clear();

        edit(template, "nbthread 2", "nbthread 3");
        assertThat(node.apply().state()).isEqualTo(State.LIVE);
        assertThat(node.checked)
                .singleElement()
                .satisfies(
                        candidates -> assertThat(candidates.getFirst().text()).contains("nbthread 3"));
        assertThat(node.reloaded).hasSize(2);

        edit(template, "nbthread 3", "nbthread 4");
        node.model = TestModels.model(50, "redis");
        assertThat(node.apply().state()).isEqualTo(State.LIVE);
        assertThat(template.output()).content().contains("nbthread 4", "weight 50");

        edit(template, "hard-stop-after 30m", "hard-stop-after 1m");
        assertThat(node.apply().state()).isEqualTo(State.HELD);
        assertThat(node.force().state()).isEqualTo(State.LIVE);
        assertThat(template.output()).content().contains("nbthread 4", "hard-stop-after 30m");
    }

    private static void edit(Template template, String old, String text) throws IOException {
        String before = Files.readString(template.output());
        assertThat(before).contains(old);
        Files.writeString(template.output(), before.replace(old, text));
    }

    private static OutputCheck losing(String section) {
        return new OutputCheck() {
            @Override
            public List<String> errors(List<CandidateOutput> candidates) {
                return List.of();
            }

            @Override
            public List<String> lost(String before, String after) {
                return before.contains(section) ? List.of(section) : List.of();
            }
        };
    }

    @Test
    void aFileThatIsThereAsRenderedIsTakenOverWithoutAReload() throws IOException {
        Template template = node.template("a.cfg");
        Files.writeString(template.output(), "backend redis\n weight 100\n");

        assertThat(node.apply().state()).isEqualTo(State.LIVE);
        assertThat(node.reloaded).isEmpty();

        Files.writeString(template.output(), "by hand");
        assertThat(node.apply().state()).isEqualTo(State.HELD);
    }

    @Test
    void aCrashBeforeTheCommitLeavesNothingThatAProxyReads() throws IOException {
        Template template = node.template("a.cfg");
        AtomicFile.prepare(template.output(), new byte[] {1});
        assertThat(hidden(directory)).hasSize(1);

        node.apply();

        assertThat(hidden(directory)).isEmpty();
    }

    @Test
    void aCrashRightAfterTheCommitDoesNotMakeOurFileLookLikeSomebodyElses() throws IOException {
        Template template = node.template("a.cfg");
        node.apply();
        node.crash = true;
        node.model = TestModels.model(100, "redis", "mail");
        assertThatThrownBy(node::apply).hasMessage("crashed");
        assertThat(template.output()).content().contains("backend mail");

        node.crash = false;
        node.reloaded.clear();
        node.restart();
        node.model = TestModels.model(50, "redis", "mail");

        assertThat(node.apply().state()).isEqualTo(State.LIVE);
        assertThat(node.reloaded).as("the crash came before the reload").hasSize(1);
        assertThat(template.output()).content().contains("weight 50");
    }

    @Test
    void anEditThatIsOverwrittenAtOnceIsReloadedForItsProxyMayHaveReadIt() throws IOException {
        Template template = node.template("a.cfg");
        node.apply();
        Files.writeString(template.output(), "by hand");
        node.reloaded.clear();

        assertThat(node.force().state()).isEqualTo(State.LIVE);

        assertThat(node.reloaded).hasSize(1);
    }

    @Test
    void historyIsBoundedAndStatesAloneDoNotFillIt() throws IOException {
        Template template = node.template("a.cfg");
        for (int i = 0; i < 15; i++) {
            node.later(Duration.ofSeconds(1));
            node.model = TestModels.model(i, "redis", "s" + i);
            node.apply();
            node.model = TestModels.model(i + 100, "redis", "s" + i);
            node.apply();
        }

        List<Path> history = node.history(template);
        assertThat(history).hasSize(10);
        assertThat(history.getFirst()).hasContent("backend redis\n weight 114\nbackend s14\n weight 114");
        assertThat(history.getFirst().getFileName().toString()).startsWith("0015-");
        try (Stream<Path> kept = Files.list(history.getFirst().getParent())) {
            assertThat(kept.filter(file -> file.toString().endsWith(".cfg"))).hasSize(10);
        }
    }

    @Test
    void aLinkStaysALink() throws IOException {
        Path real = Files.createDirectory(directory.resolve("real")).resolve("a.cfg");
        Template template = node.template("a.cfg");
        Files.createSymbolicLink(template.output(), real);

        node.apply();

        assertThat(template.output()).isSymbolicLink();
        assertThat(real).hasContent("backend redis\n weight 100");
    }

    @Test
    void previewShowsTextsAndErrorsAndChangesNothing() throws IOException {
        Template good = node.template("not/there/a.txt");
        Template bad = node.template("b.cfg", "{nothing}");
        Template checked = node.template("traefik/c.yaml");
        Files.writeString(checked.output(), "old\n");
        node.errors = List.of("c: wrong");

        List<RenderPreview> previews = node.preview();

        assertThat(previews).extracting(RenderPreview::template).containsExactly(good, bad, checked);
        assertThat(previews.get(0).text()).contains("backend redis\n weight 100\n");
        assertThat(previews.get(0).errors()).isEmpty();
        assertThat(previews.get(1).text()).isEmpty();
        assertThat(previews.get(1).errors()).singleElement().asString().startsWith(bad.input() + ":1:");
        assertThat(previews.get(2).errors()).containsExactly("c: wrong");
        assertThat(previews.get(2).diff()).contains("-old\n", "+backend redis\n");
        assertThat(node.checked.getFirst().getFirst().file()).doesNotExist();
        assertThat(checked.output()).hasContent("old");
        assertThat(directory.resolve("not")).doesNotExist();
        assertThat(directory.resolve("state")).doesNotExist();
        assertThat(node.told()).isEmpty();
    }
}
