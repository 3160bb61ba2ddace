package org.bolabaden.outrider.features.otlp.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.KnownSecretsRedactor;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * The headers that the OTLP collector requires. They are read from their file at each delivery, so that a secret can be
 * changed.
 */
final class CollectorRequestHeaders {
    private static final int MAX_BYTES = 65_536;

    private final Path file;
    private final Faults unreadable;

    /** Uses a file that has one {@code Name: value} per line. */
    CollectorRequestHeaders(Path file, EventSink events) {
        this.file = file;
        this.unreadable = new Faults(events);
    }

    /** Returns the headers. If the file cannot be read, that is reported once and no header is returned. */
    Map<String, String> read() {
        Map<String, String> headers = new HashMap<>();
        try {
            for (String line : SecretFile.read(file, MAX_BYTES).lines().toList()) {
                int colon = line.indexOf(':');
                if (colon > 0) {
                    // Only the value after a scheme such as "Bearer" is a secret.
                    KnownSecretsRedactor.ALL.add(
                            line.substring(colon + 1).strip().replaceFirst("^[A-Za-z]+ +", ""));
                    headers.put(
                            line.substring(0, colon).strip(),
                            line.substring(colon + 1).strip());
                }
            }
            unreadable.clear();
        } catch (IOException fault) {
            unreadable.set(Fault.of(Event.warn("otlp_failed")
                    .about("otlp.headers_file")
                    .reason("otlp.headers_file: " + fault.getMessage())));
        }
        return headers;
    }
}
