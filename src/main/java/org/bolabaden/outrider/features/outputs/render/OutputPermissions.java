package org.bolabaden.outrider.features.outputs.render;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.secret.FileOwnership;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * Keeps an output with secrets from the machine's other users, where no directory does that. The file is then for its
 * owner alone, and also for the group of a directory that passes its group on (g+s). Only {@link #notes} is
 * thread-safe.
 */
final class OutputPermissions {
    private static final int SET_GROUP = 02000;
    private static final int GROUP_READS = 040;
    private static final int OTHERS_READ = 04;

    private final Faults faults;
    private final Map<Path, ClosedByDefault> closed = new ConcurrentHashMap<>();
    private final Map<Path, Fault> leftOpen = new HashMap<>();

    OutputPermissions(EventSink events) {
        this.faults = new Faults(events);
    }

    /** Returns what the user must know if the text has secrets, and neither the directory nor a mode 640 tells who may read them. */
    static Optional<ClosedByDefault> closing(Path output, TemplateModel model, Supplier<String> text) {
        boolean givenToGroup = FileOwnership.of(output)
                .filter(file -> (file.mode() & (GROUP_READS | OTHERS_READ)) == GROUP_READS)
                .isPresent();
        List<String> kinds = !givenToGroup && SecretFile.isInOpenDirectory(output)
                ? OutputSecrets.kindsIn(text.get(), model)
                : List.of();
        Path directory = output.toAbsolutePath().getParent();
        return kinds.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClosedByDefault(
                        output.toString(),
                        output + " is closed to other users",
                        "it has " + String.join(" and ", kinds) + ", and all users may enter its directory",
                        "If the proxy runs neither as root nor as Outrider's user, run 'chgrp PROXY_GROUP %s && chmod 2750 %s && chmod 644 %s'."
                                .formatted(directory, directory, output)));
    }

    /** Takes note of the text that the output is about to get. */
    void expect(Path output, TemplateModel model, Supplier<String> text) {
        closing(output, model, text).ifPresentOrElse(note -> closed.put(output, note), () -> closed.remove(output));
    }

    /** Returns the mode for the next version of the output, given the one that it would have. */
    Set<PosixFilePermission> limit(Path output, Set<PosixFilePermission> mode) {
        if (!closed.containsKey(output) || !mode.contains(PosixFilePermission.OTHERS_READ)) {
            return mode;
        }
        boolean shared = FileOwnership.above(output).stream()
                .limit(1)
                .anyMatch(directory -> (directory.mode() & SET_GROUP) != 0);
        return PosixFilePermissions.fromString(shared ? "rw-r-----" : "rw-------");
    }

    /** Closes an output that needed no writing. One that cannot be closed is reported once. */
    void close(Path output) {
        try {
            if (closed.containsKey(output) && SecretFile.isExposed(output)) {
                Files.setPosixFilePermissions(output, limit(output, Files.getPosixFilePermissions(output)));
            }
            leftOpen.remove(output);
        } catch (IOException notOurs) {
            closed.remove(output);
            leftOpen.put(
                    output,
                    Fault.of(Event.warn("secret_exposed")
                            .about(output)
                            .reason(output
                                    + ": has secrets that everybody on this machine can read, and Outrider's user"
                                    + " may not change its mode; run chmod o-r on it")));
        }
    }

    void retain(Set<Path> outputs) {
        closed.keySet().retainAll(outputs);
        leftOpen.keySet().retainAll(outputs);
        faults.set(leftOpen.values());
    }

    Stream<Cause> notes() {
        return closed.values().stream().map(one -> one.note());
    }
}
