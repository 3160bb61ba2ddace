package org.bolabaden.outrider.features.outputs.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.OutputStatus.State;
import org.bolabaden.outrider.features.outputs.render.engine.RenderLimits;
import org.bolabaden.outrider.features.outputs.render.model.HopModel;
import org.bolabaden.outrider.features.outputs.render.model.MaintenancePagesModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A template that runs away, or sets off a bug, costs its own output and is named. */
@Tag("slow")
class OutputsRunawayTest {
    private static final String RUNAWAY = "{#for a in 1000}{#for b in 1000}{b}{/for}{/for}";

    @TempDir
    Path directory;

    private OutputsFixture node;

    @BeforeEach
    void node() throws IOException {
        node = new OutputsFixture(directory);
        node.rendering = new RenderLimits(1 << 20, Duration.ofMinutes(5));
        node.restart();
    }

    private double failures() {
        return node.meters
                .get("outrider.render")
                .tags("template", "a.cfg.tmpl", "result", "failure")
                .counter()
                .count();
    }

    @Test
    void aRunawayTemplateIsLeftAloneForAWhile() throws IOException {
        node.template("a.cfg", RUNAWAY);
        node.apply();

        assertThat(node.apply().state()).isEqualTo(State.REJECTED);
        assertThat(failures()).isEqualTo(1);

        node.later(Duration.ofSeconds(11));
        node.apply();
        assertThat(failures()).isEqualTo(2);

        node.later(Duration.ofSeconds(11));
        node.apply();
        assertThat(failures()).as("the pause has doubled").isEqualTo(2);

        node.force();
        assertThat(failures()).isEqualTo(3);
    }

    @Test
    void aRunawayTemplateThatIsMendedIsRenderedAtOnce() throws IOException {
        Template template = node.template("a.cfg", RUNAWAY);
        node.apply();

        Files.writeString(Path.of(template.input()), OutputsFixture.SOURCE);

        assertThat(node.apply().state()).isEqualTo(State.LIVE);
    }

    @Test
    void aRunawayTemplateWhoseIncludedFileIsMendedIsRenderedAtOnce() throws IOException {
        Files.writeString(directory.resolve("part"), RUNAWAY);
        node.template("a.cfg", "{#include part /}");
        assertThat(node.apply().state()).isEqualTo(State.REJECTED);

        Files.writeString(directory.resolve("part"), "# fine\n");

        assertThat(node.apply().state()).isEqualTo(State.LIVE);
    }

    @Test
    void anotherRegistryIsRenderedAtOnce() throws IOException {
        node.template("a.cfg", "{#if registry == 'abc'}" + RUNAWAY + "{/if}");
        assertThat(node.apply().state()).isEqualTo(State.REJECTED);

        TemplateModel old = node.model;
        node.model = new TemplateModel(
                old.version(),
                "def",
                old.node(),
                old.haproxy(),
                old.traefik(),
                old.http(),
                old.tcp(),
                List.of(),
                HopModel.NONE,
                MaintenancePagesModel.NONE);

        assertThat(node.apply().state()).isEqualTo(State.LIVE);
    }

    @Test
    void aBugInAReloadIsBlamedOnTheOutputThatWasReloaded() throws IOException {
        Template reloaded = node.template("a.cfg");
        node.template("b.txt", "never changes");
        node.apply();
        node.crash = true;
        node.model = TestModels.model(100, "redis", "mail");

        assertThatThrownBy(node::apply).hasMessage("crashed");

        assertThat(node.inHand()).isEqualTo(reloaded.input() + " for " + reloaded.output());
    }

    @Test
    void aBugInACheckIsBlamedOnTheOutputsThatWereChecked() throws IOException {
        Template checked = node.template("a.cfg");
        node.template("b.txt", "never changes");
        node.apply();
        node.checks.put(ProxyKind.HAPROXY, candidates -> {
            throw new IllegalStateException("crashed");
        });
        node.restart();
        node.model = TestModels.model(100, "redis", "mail");

        assertThatThrownBy(node::apply).hasMessage("crashed");

        assertThat(node.inHand()).isEqualTo(checked.input() + " for " + checked.output());
    }
}
