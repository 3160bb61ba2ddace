package org.bolabaden.outrider.features.outputs.render;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.engine.PerServiceRenderedTextCache;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.engine.TemplateException;
import org.bolabaden.outrider.features.outputs.render.model.ServiceModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.features.outputs.render.store.OutputState;
import org.bolabaden.outrider.features.outputs.render.store.OutputText;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * Renders the outputs, and renders no more of a built-in template than has changed. An unchanged model, as at most of
 * the comparisons every ten seconds, is not rendered at all; otherwise only the services that differ are. Not
 * thread-safe.
 */
final class RenderCache {
    private final Renderer renderer;
    private final Map<Template, Last> last = new HashMap<>();
    private final Map<Template, Texts> texts = new HashMap<>();
    private final Map<Template, Optional<FileContent>> files = new HashMap<>();

    /** The last rendering of a template. Its text is that of the output file. */
    private record Last(TemplateModel model, String fingerprint, String structure) {}

    private record Texts(
            PerServiceRenderedTextCache whole,
            PerServiceRenderedTextCache structure,
            KeyedMemoizer<String, ServiceModel> structures) {}

    RenderCache(Renderer renderer) {
        this.renderer = renderer;
    }

    /** Reads the template's output. An unchanged file keeps its object, so that its hash is not computed again. */
    Optional<FileContent> onDisk(Template template) throws IOException {
        Optional<FileContent> same =
                files.getOrDefault(template, Optional.empty()).filter(known -> known.isIn(template.output()));
        Optional<FileContent> now = same.isPresent() ? same : FileContent.read(template.output());
        files.put(template, now);
        return now;
    }

    /**
     * Renders an output, unless its model and file are unchanged. A user's template is rendered each time, since it or
     * its includes may have been edited.
     */
    OutputText of(Template template, TemplateModel model, OutputState state, Optional<FileContent> file)
            throws TemplateException {
        Last before = last.get(template);
        if (before != null
                && file.isPresent()
                && file.get().fingerprint().equals(before.fingerprint)
                && before.model.equals(model)) {
            return new OutputText(template, file.get().text(), before.fingerprint, before.structure);
        }
        OutputText text = render(template, model, state);
        if (template.isBuiltin()) {
            last.put(template, new Last(model, text.fingerprint(), text.structure()));
        }
        return text;
    }

    private OutputText render(Template template, TemplateModel model, OutputState state) throws TemplateException {
        Texts kept = texts.computeIfAbsent(
                template,
                first -> new Texts(
                        new PerServiceRenderedTextCache(), new PerServiceRenderedTextCache(), new KeyedMemoizer<>()));
        String text = renderer.render(template.input(), model, kept.whole());
        String fingerprint = FileContent.of(text).fingerprint();
        boolean asBefore = state.written().equals(Optional.of(fingerprint));
        Optional<String> known = asBefore ? state.structure() : Optional.empty();
        String structure = known.or(() -> structure(template, model, kept)).orElse(fingerprint);
        return new OutputText(template, text, fingerprint, structure);
    }

    /**
     * Returns a hash of the file's structure: its text without what HAProxy can change at run time, such as weights. It
     * is empty if a user's template cannot be rendered without those parts; then every change counts as structural.
     */
    private Optional<String> structure(Template template, TemplateModel model, Texts kept) {
        TemplateModel bare = TemplateModelBuilder.structureOf(model, kept.structures());
        // The bare model has no servers, so its text does not show an edit of the template's line for a server.
        String sources = template.isBuiltin() ? "" : renderer.sources(template.input());
        try {
            // For Traefik's built-in file, hash the model instead of rendering it a second time. No reload depends on
            // this hash, only the history and an event.
            String shape = ProxyKind.of(template) == ProxyKind.TRAEFIK && template.isBuiltin()
                    ? Integer.toString(bare.hashCode())
                    : renderer.render(template.input(), bare, kept.structure());
            return Optional.of(FileContent.of(shape + sources).fingerprint());
        } catch (TemplateException needsStates) {
            return Optional.empty();
        }
    }

    void retain(List<Template> templates) {
        last.keySet().retainAll(templates);
        texts.keySet().retainAll(templates);
        files.keySet().retainAll(templates);
    }
}
