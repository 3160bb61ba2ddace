package org.bolabaden.outrider.apply.render;

import java.nio.file.Path;
import org.bolabaden.outrider.apply.render.model.TemplateModel;
import org.bolabaden.outrider.apply.render.store.OutputText;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.FaultTracker;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * Reports each output with secrets that all users can read: once, and again if its permissions were right in
 * between. Not thread-safe.
 */
final class WorldReadableSecretsReporter {
    private final EventSink events;
    private final FaultTracker<Path> reported = new FaultTracker<>();

    WorldReadableSecretsReporter(EventSink events) {
        this.events = events;
    }

    void check(OutputText written, TemplateModel model) {
        Path output = written.output();
        if (reported.isPresent(output)) {
            if (!SecretFile.isExposed(output)) {
                reported.ends(output);
            }
            return;
        }
        ExposedSecretsDetector.exposure(output, model, written::text).ifPresent(warning -> {
            reported.begins(output);
            events.emit(Event.warn("secret_exposed").reason(warning));
        });
    }
}
