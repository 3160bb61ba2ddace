package org.bolabaden.outrider.config.registry.running;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.load.warnings.SecretFilePaths;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.FaultTracker;
import org.bolabaden.outrider.support.files.OwnerOnlyPermissions;
import org.bolabaden.outrider.support.secret.SecretFile;
import org.bolabaden.outrider.support.secret.SecretWarnings;

/**
 * Warns of secret files that every user of this machine can read, and of tokens that can be guessed. Each file is
 * reported once, until it is fixed.
 */
public final class SecretFileWarnings implements Stage {
    private final Path stateDirectory;
    private final EventSink events;
    private final FaultTracker<Path> exposed = new FaultTracker<>();
    private final FaultTracker<String> guessable = new FaultTracker<>();

    public SecretFileWarnings(Path stateDirectory, EventSink events) {
        this.stateDirectory = stateDirectory;
        this.events = events;
    }

    /** Makes the files in the state directory private, and warns if some remain readable by all users. */
    @Override
    public void start() {
        OwnerOnlyPermissions.closeState(stateDirectory)
                .filter(SecretFile::isExposed)
                .ifPresent(open -> events.emit(Event.warn("secret_exposed")
                        .reason("state_dir: " + open
                                + " can be read by everybody on this machine, and Outrider's user may not"
                                + " change its permissions; run chmod -R go-rwx on it")));
    }

    /** Checks all secret files that the configuration names now. */
    @Override
    public synchronized void configure(Configuration running) {
        Map<String, Path> paths = SecretFilePaths.of(running.settings(), running.registry());
        Set<Path> found = new TreeSet<>();
        paths.forEach((setting, file) -> {
            if (SecretFile.isExposed(file)) {
                found.add(file);
                if (!exposed.isPresent(file)) {
                    events.emit(Event.warn("secret_exposed")
                            .reason(setting + ": " + file
                                    + " can be read by everybody on this machine; it is used all the"
                                    + " same, expected chmod o-r"));
                }
            }
        });
        exposed.update(found);
        warnOfGuessable(paths);
    }

    private void warnOfGuessable(Map<String, Path> paths) {
        Set<String> found = new TreeSet<>();
        paths.forEach((setting, file) -> {
            try {
                SecretWarnings.ofGuessing(setting, file).ifPresent(warning -> {
                    found.add(warning);
                    if (!guessable.isPresent(warning)) {
                        events.emit(Event.warn("token_guessable").reason(setting + ": " + warning));
                    }
                });
            } catch (IOException unreadable) {
                // Skip an unreadable token file: the code that uses the token reports it.
                return;
            }
        });
        guessable.update(found);
    }
}
