package org.bolabaden.outrider.features.outputs.render;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.text.Diffs;
import org.bolabaden.outrider.support.events.ClosedByDefault;

/**
 * The text that an output would get if it were written now.
 *
 * @param text the rendered text; empty if the template has an error, which {@code errors} names
 * @param errors the reasons not to write it, one line each
 * @param current the file's present text; empty if there is no such file
 * @param held why the file would be left alone, with the remedy; empty if Outrider may write it
 */
public record RenderPreview(
        Template template,
        Optional<String> text,
        List<String> errors,
        Optional<String> current,
        Optional<String> held) {
    public RenderPreview {
        errors = List.copyOf(errors);
    }

    /** Returns the note that the file is closed to other users for its secrets, or is about to be. */
    public Optional<ClosedByDefault> closing(TemplateModel model) {
        return OutputPermissions.closing(template.output(), model, () -> current.orElse("") + text.orElse(""));
    }

    /**
     * Returns the change to the file as {@code diff -u} prints it; empty if nothing changes or nothing was rendered.
     */
    public String diff() {
        return text.map(next -> Diffs.unified(
                        current.orElse(""), next, template.output().toString()))
                .orElse("");
    }
}
