package org.bolabaden.outrider.support.events;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The JSON Schema (draft 2020-12) of a line of the event log, for programs that read the log. */
public final class EventSchema {
    private EventSchema() {}

    /** The schema, as indented JSON. */
    public static String text() {
        try (InputStream in = EventSchema.class.getResourceAsStream("/schema/event.json")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("the built-in JSON schema of events cannot be read", unreadable);
        }
    }
}
