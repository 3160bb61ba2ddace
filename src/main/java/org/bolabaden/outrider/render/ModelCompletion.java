package org.bolabaden.outrider.render;

import java.io.IOException;
import java.util.Optional;
import org.bolabaden.outrider.registry.NodeSettings.Template;

/**
 * Completes a model with the parts that its rendering takes over from the file that it replaces, and recognises edits
 * in the user's part of that file.
 */
record ModelCompletion(OutputStore store, CandidateChecks checking) {
    TemplateModel complete(Template template, TemplateModel model, boolean force) throws IOException {
        Optional<FileContent> disk = FileContent.read(template.output());
        return checking.complete(
                template,
                model,
                new PreviousOutput(
                        template.input(),
                        template.output(),
                        disk.map(FileContent::text),
                        () -> store.texts(template.output()),
                        force));
    }

    /**
     * Returns the record with an edit in the user's part of the file accepted, so that the file still counts as
     * Outrider's.
     */
    OutputRecord withUsersEdit(Template template, OutputRecord record, Optional<FileContent> disk) {
        if (disk.isEmpty() || !record.known() || record.wrote(disk.get())) {
            return record;
        }
        return store.newest(template.output(), record, HistoryEntry::ours)
                .filter(ours ->
                        checking.sameButForUsersPart(template, ours.content().text(), disk.get()))
                .map(ours -> record.edited(disk.get()))
                .orElse(record);
    }
}
