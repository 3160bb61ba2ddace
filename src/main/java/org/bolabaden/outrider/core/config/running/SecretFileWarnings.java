package org.bolabaden.outrider.core.config.running;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.load.warnings.SecretFilePaths;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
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
    private final Faults faults;

    public SecretFileWarnings(Path stateDirectory, EventSink events) {
        this.stateDirectory = stateDirectory;
        this.events = events;
        this.faults = new Faults(events);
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
        List<Fault> found = new ArrayList<>();
        SecretFilePaths.of(running.settings(), running.registry()).forEach((setting, file) -> {
            if (SecretFile.isExposed(file)) {
                found.add(
                        Fault.of(
                                Event.warn("secret_exposed")
                                        .about(file)
                                        .reason(
                                                setting + ": " + file
                                                        + " can be read by everybody on this machine; it is used all the same, expected chmod o-r")));
            }
            try {
                SecretWarnings.ofGuessing(setting, file)
                        .ifPresent(warning -> found.add(Fault.of(
                                Event.warn("token_guessable").about(warning).reason(setting + ": " + warning))));
            } catch (IOException unreadable) {
                // The code that uses the token reports this.
            }
        });
        faults.set(found);
    }
}
