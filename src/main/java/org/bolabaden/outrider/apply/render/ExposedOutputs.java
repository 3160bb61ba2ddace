package org.bolabaden.outrider.apply.render;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * Reports each rendered file with secrets that all users can read: once, and again if its permissions were right in
 * between. Not thread-safe.
 */
final class ExposedOutputs {
    private final EventSink events;
    private final Set<Path> reported = new HashSet<>();

    ExposedOutputs(EventSink events) {
        this.events = events;
    }

    void look(RenderedOutput written, TemplateModel model) {
        Path output = written.output();
        if (reported.contains(output)) {
            if (!SecretFile.isExposed(output)) {
                reported.remove(output);
            }
            return;
        }
        OutputSecrets.exposure(output, model, written::text).ifPresent(warning -> {
            reported.add(output);
            events.emit(Event.warn("secret_exposed").reason(warning));
        });
    }
}
