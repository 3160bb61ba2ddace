package org.bolabaden.outrider.features.outputs.render;

import java.io.IOException;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.engine.TemplateException;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.store.OutputHistoryEntry;
import org.bolabaden.outrider.features.outputs.render.store.OutputState;
import org.bolabaden.outrider.features.outputs.render.store.OutputStateStore;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.files.UnicodeText;

/**
 * Adds to a template's model the parts of the previous file that are kept, such as the user's own HAProxy sections. It
 * also recognises edits that touch only those parts.
 */
record UserConfigSectionsMerger(OutputStateStore store, OutputValidator validator) {
    TemplateModel complete(Template template, TemplateModel model, Optional<FileContent> disk, boolean force)
            throws TemplateException {
        Optional<FileContent> file = disk.filter(content -> !content.isWiped());
        Optional<String> text = file.map(FileContent::text);
        // A strict reading takes three times the memory, so a file without a replacement character is spared it.
        if (ProxyKind.of(template) == ProxyKind.HAPROXY
                && template.isBuiltinOrCopy()
                && text.orElse("").contains("\uFFFD")) {
            try {
                text = Optional.of(
                        UnicodeText.of(template.output(), file.orElseThrow().bytes()));
            } catch (IOException other) {
                throw new TemplateException(String.valueOf(other.getMessage()));
            }
        }
        return validator.complete(
                template,
                model,
                new PreviousOutput(
                        template.kind(), template.output(), text, () -> store.texts(template.output()), force));
    }

    /**
     * Accepts an edit that touches only the user's part of an output. By the returned record, the edited file
     * still counts as written by Outrider.
     */
    OutputState withUsersEdit(Template template, OutputState state, Optional<FileContent> disk) {
        if (disk.isEmpty() || disk.get().isWiped() || !state.known() || state.wrote(disk.get())) {
            return state;
        }
        return store.newest(template.output(), state, OutputHistoryEntry::ours)
                .filter(ours ->
                        validator.sameButForUsersPart(template, ours.content().text(), disk.get()))
                .map(ours -> state.edited(disk.get()))
                .orElse(state);
    }
}
