package org.bolabaden.outrider.features.outputs.render;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.features.outputs.render.engine.RenderLimits;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.bolabaden.outrider.features.outputs.render.store.OutputStateStore;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.RecordedEvents;
import org.bolabaden.outrider.support.process.ProcessRunner;

/** A node's outputs in a directory, with reloads and checks that are recorded, and a clock that is set. */
final class OutputsFixture {
    /** Services and weights: the first are structure, the latter state. */
    static final String SOURCE =
            "{#for s in tcp}backend {s.name}\n{#for v in s.servers} weight {v.weight}\n{/for}{/for}";

    final Path directory;
    final Path stateDir;
    final RecordedEvents events = new RecordedEvents();
    final List<Template> reloaded = new ArrayList<>();
    final List<List<CandidateOutput>> checked = new ArrayList<>();
    final List<Template> templates = new ArrayList<>();
    final Map<ProxyKind, OutputCheck> checks = new EnumMap<>(ProxyKind.class);
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    ReloadStrategy.Outcome outcome = new ReloadStrategy.Outcome.Live(Duration.ofMillis(7));
    boolean crash;
    boolean carriesStates;
    List<String> missing = List.of();
    private final ReloadStrategy haproxy = new ReloadStrategy() {
        @Override
        public Outcome reload(Template template) {
            return OutputsFixture.this.reload(template);
        }

        @Override
        public List<String> missing(String text) {
            return missing;
        }

        @Override
        public boolean carriesStates(List<Template> all) {
            return carriesStates;
        }
    };
    List<String> errors = List.of();
    Instant now = Instant.parse("2026-11-22T21:00:00Z");
    Duration limit = Duration.ofSeconds(10);
    RenderLimits rendering = RenderLimits.DEFAULT;
    TemplateModel model = TestModels.model(100, "redis");
    private ProcessRunner runner = new ProcessRunner();
    private OutputUpdater outputs;
    private volatile Runnable judged = () -> {};

    OutputsFixture(Path directory) throws IOException {
        this.directory = directory;
        this.stateDir = directory.resolve("state/outputs");
        Files.createDirectories(directory.resolve("traefik"));
        checks.put(ProxyKind.TRAEFIK, this::check);
        checks.put(ProxyKind.HAPROXY, this::check);
        restart();
    }

    private List<String> check(List<CandidateOutput> candidates) {
        checked.add(candidates);
        return errors;
    }

    /** As a new process. */
    void restart() {
        runner.close();
        runner = new ProcessRunner();
        outputs = new OutputUpdater(
                new Renderer(rendering),
                new OutputStateStore(stateDir, events, () -> now, () -> {}),
                checks,
                Map.of(ProxyKind.HAPROXY, haproxy, ProxyKind.TRAEFIK, this::reload, ProxyKind.OTHER, this::reload),
                runner,
                () -> judged.run(),
                events,
                new RenderMetrics(meters),
                () -> now,
                limit);
    }

    private ReloadStrategy.Outcome reload(Template template) {
        reloaded.add(template);
        if (crash) {
            throw new IllegalStateException("crashed");
        }
        return outcome;
    }

    /** A user's own template of {@link #SOURCE}. */
    Template template(String output) throws IOException {
        return template(output, SOURCE);
    }

    /** A user's own template for this output, which is HAProxy's by a name that ends in {@code .cfg}. */
    Template template(String output, String source) throws IOException {
        return template(output, source, List.of(), List.of());
    }

    Template template(String output, String source, List<String> validate, List<String> reload) throws IOException {
        Path input = directory.resolve(output.replace('/', '-') + ".tmpl");
        Files.writeString(input, source);
        return add(Templates.of(input.toString(), directory.resolve(output), validate, reload));
    }

    Template add(Template template) {
        templates.add(template);
        return template;
    }

    OutputStatus apply() {
        return all().getFirst();
    }

    List<OutputStatus> all() {
        return outputs.apply(templates, template -> model, OutputUpdater.Mode.NORMAL);
    }

    /** What a round that breaks off would be blamed on. */
    String inHand() {
        return outputs.inProgress().orElseThrow();
    }

    List<Cause> causes() {
        return Stream.concat(outputs.causes(now).stream(), events.causes().stream())
                .toList();
    }

    OutputStatus force() {
        return outputs.apply(templates, template -> model, OutputUpdater.Mode.FORCE)
                .getFirst();
    }

    List<RenderPreview> preview() {
        return outputs.preview(templates, template -> model);
    }

    /** Waits for the judges that the last round did not wait for. */
    boolean awaitJudges() {
        return outputs.awaitValidation();
    }

    void whenJudged(Runnable round) {
        judged = round;
    }

    /** As when the process is about to end. */
    void stop() {
        outputs.close();
    }

    /** The names of the events since the last time. */
    List<String> told() {
        List<String> names = events.stream().map(Event::name).toList();
        events.clear();
        return names;
    }

    String reason(String event) {
        return events.stream()
                .filter(one -> one.name().equals(event))
                .findFirst()
                .flatMap(Event::reason)
                .orElseThrow();
    }

    List<Path> history(Template template) {
        return new OutputStateStore(stateDir, events, () -> now, () -> {}).history(template.output());
    }

    void later(Duration time) {
        now = now.plus(time);
    }
}
