package org.bolabaden.outrider.render;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.registry.NodeSettings;

/** Spares the comparison of every ten seconds its rendering, while the model is the same. For one thread. */
final class LastRenderings {
    private final Renderer renderer;
    private final Map<NodeSettings.Template, Last> last = new HashMap<>();

    /** Without the text, which the file has. */
    private record Last(TemplateModel model, String fingerprint, String structure) {}

    LastRenderings(Renderer renderer) {
        this.renderer = renderer;
    }

    /** A user's template is rendered each time: it may have been edited, and so may what it includes. */
    RenderedOutput of(
            NodeSettings.Template template, TemplateModel model, OutputRecord record, Optional<FileContent> file)
            throws TemplateException {
        Last before = last.get(template);
        if (before != null
                && file.isPresent()
                && file.get().fingerprint().equals(before.fingerprint)
                && before.model.equals(model)) {
            return new RenderedOutput(template, file.get().text(), before.fingerprint, before.structure);
        }
        RenderedOutput rendered = RenderedOutput.of(renderer, template, model, record);
        if (template.input().startsWith(Renderer.BUILTIN)) {
            last.put(template, new Last(model, rendered.fingerprint(), rendered.structure()));
        }
        return rendered;
    }

    void retain(List<NodeSettings.Template> templates) {
        last.keySet().retainAll(templates);
    }
}
