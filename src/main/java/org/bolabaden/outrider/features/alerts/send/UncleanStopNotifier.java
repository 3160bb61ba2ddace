package org.bolabaden.outrider.features.alerts.send;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.support.events.AlertType;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.process.BootId;

/**
 * Tells the receivers that the previous process ended without being stopped. After a power cut of a single host, or of
 * all nodes, no other node could. A file in the state directory exists while a process with receivers runs.
 */
public final class UncleanStopNotifier implements Stage {
    private static final StateFile<Running> FILE = StateFile.of(Running.class, "the id of a boot");

    private final Path file;
    private final EventSink receivers;
    private boolean marked;

    @RegisterForReflection
    private record Running(int format, String boot) implements JsonRecord {}

    public UncleanStopNotifier(Path stateDirectory, EventSink receivers) {
        this.file = stateDirectory.resolve("running.json");
        this.receivers = receivers;
    }

    @Override
    public void start() {
        FILE.readIfIntact(file, Running::boot)
                .ifPresent(before -> receivers.emit(Event.error(AlertType.UNCLEAN_STOP.word())
                        .reason(
                                before.equals(BootId.read())
                                        ? "Outrider was killed or has crashed, and is running again"
                                        : "this host went down without a shutdown, as in a"
                                                + " power cut, and is back up")));
    }

    @Override
    public void configure(Configuration running) {
        if (!marked && !running.settings().receivers().isEmpty()) {
            try {
                FILE.write(file, new Running(1, BootId.read()));
                marked = true;
            } catch (IOException refused) {
                // The stages that need the state directory report that it cannot be written.
            }
        }
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException refused) {
            // The next start then reports an unclean stop, which a state directory that fails deserves.
        }
    }
}
