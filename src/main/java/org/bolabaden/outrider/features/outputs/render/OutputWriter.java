package org.bolabaden.outrider.features.outputs.render;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.store.OutputHistoryEntry;
import org.bolabaden.outrider.features.outputs.render.store.OutputState;
import org.bolabaden.outrider.features.outputs.render.store.OutputStateStore;
import org.bolabaden.outrider.features.outputs.render.store.OutputText;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.files.StagingDirectory;

/**
 * Replaces output files, and undoes a replacement. Content that Outrider did not write is saved in the history first.
 */
record OutputWriter(
        OutputStateStore store, OutputStatusReporter reporter, OutputPermissions permissions, InstantSource clock) {
    AtomicFile.Pending prepare(OutputText next) throws IOException {
        return prepare(next.template(), FileContent.of(next.text()));
    }

    private AtomicFile.Pending prepare(Template template, FileContent content) throws IOException {
        if (ProxyKind.of(template) == ProxyKind.TRAEFIK) {
            StagingDirectory.makeBeside(template.output());
        }
        return AtomicFile.prepareLimited(
                template.output(), content.bytes(), mode -> permissions.limit(template.output(), mode));
    }

    /** Replaces the output. If that fails, the old file is untouched. */
    WrittenOutput commit(FileOverwriteDecision.Due due, AtomicFile.Pending pending) throws IOException {
        Path output = due.text().output();
        // The checks take a while, and an edit that an operator saved meanwhile must not be overwritten.
        if (!FileContent.areSame(FileContent.read(output), due.disk())) {
            throw new FileSystemException(
                    output.toString(),
                    null,
                    "the file was changed by another program" + " while Outrider was validating its replacement");
        }
        OutputState state = kept(due);
        OutputState before = due.disk().map(state::seen).orElse(state);
        store.save(output, before.aboutToWrite(due.text()));
        try {
            pending.commit();
        } catch (IOException failed) {
            store.save(output, before);
            throw failed;
        }
        OutputState after = before.wrote(due.text(), clock.instant());
        return new WrittenOutput(due.text(), before, after, due.disk(), true);
    }

    private OutputState kept(FileOverwriteDecision.Due due) {
        Path output = due.text().output();
        Optional<FileContent> foreign = switch (due.origin()) {
            case NOBODY, CRASH, US -> Optional.empty();
            case PREDECESSOR, EDITOR -> due.disk();
        };
        if (due.origin() == FileOverwriteDecision.Origin.CRASH) {
            reporter.once(
                    output,
                    Event.warn("output_restored")
                            .reason(output + ": was empty, as after a power cut, and is written again"));
            // The proxy may have started with the empty file.
            return due.state().live(Optional.empty());
        }
        if (foreign.isEmpty()) {
            return due.state();
        }
        OutputState state = store.keep(due.state(), output, foreign.get());
        String where = store.copy(output, state, foreign.get())
                .map(copy -> "kept as " + copy)
                .orElse("not kept, because state_dir cannot be written");
        if (due.origin() == FileOverwriteDecision.Origin.PREDECESSOR) {
            reporter.once(
                    output,
                    Event.info("output_adopted")
                            .reason(output + ": is written by Outrider from now on; its previous content is " + where));
        } else {
            reporter.once(
                    output,
                    Event.warn("output_overwritten")
                            .reason(output + ": was edited by hand and is overwritten as asked; the edit is " + where));
        }
        // The proxy may have loaded the content that Outrider did not write, so forget which version it runs.
        return state.live(Optional.empty());
    }

    /** Leaves a foreign edit of the output alone, but saves a copy in the history. */
    void hold(FileOverwriteDecision.Held held) {
        Path output = held.text().output();
        OutputState kept = store.keep(held.state(), output, held.disk()).live(Optional.empty());
        if (!kept.equals(held.state())) {
            store.save(output, kept);
        }
    }

    /**
     * Undoes a write by restoring the file's previous content. If the proxy never loaded that content, restores the
     * last version that it is known to have loaded, provided the history has it.
     */
    void undo(WrittenOutput written) throws IOException {
        Template template = written.text().template();
        Path output = template.output();
        OutputState state = written.now() ? written.before() : written.after();
        boolean unproven =
                !written.now() || written.replaced().map(state::unproven).orElse(false);
        Optional<OutputStateStore.Kept> proven = unproven ? proven(output, state) : Optional.empty();
        if (proven.isPresent()) {
            replace(template, proven.get().content());
            store.save(output, state.putBack(proven.get().entry(), clock.instant()));
        } else if (written.now()) {
            if (written.replaced().isPresent()) {
                replace(template, written.replaced().get());
            } else {
                Files.deleteIfExists(output.toRealPath());
            }
            store.save(output, written.before());
        }
    }

    private Optional<OutputStateStore.Kept> proven(Path output, OutputState state) {
        return state.live()
                .flatMap(mark -> store.newest(
                        output,
                        state,
                        entry -> entry.ours()
                                && (entry.structure().equals(Optional.of(mark))
                                        || entry.fingerprint().equals(mark))));
    }

    /**
     * Puts Outrider's last good content back if the output file is missing or has lost its content, and returns the
     * copy's path; empty if the file is intact or nothing is kept.
     */
    Optional<Path> restore(Template template) throws IOException {
        Path output = template.output();
        OutputState state = store.state(output);
        if (Files.exists(output) && !isWiped(output, state)) {
            return Optional.empty();
        }
        Optional<OutputStateStore.Kept> good = store.newest(output, state, OutputHistoryEntry::ours);
        if (good.isPresent()) {
            replace(template, good.get().content());
            store.save(output, state.putBack(good.get().entry(), clock.instant()));
        }
        return good.flatMap(kept -> store.copy(output, state, kept.content()));
    }

    private static boolean isWiped(Path output, OutputState state) {
        try {
            FileContent content = FileContent.of(output);
            return content.isWiped() && !state.wrote(content);
        } catch (IOException reportedByTheRound) {
            return false;
        }
    }

    private void replace(Template template, FileContent content) throws IOException {
        try (AtomicFile.Pending pending = prepare(template, content)) {
            pending.commit();
        }
    }
}
