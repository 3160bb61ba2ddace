package org.bolabaden.outrider.core.config.running;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The note by which a command tells the sidecar that it has made a version of the registry on purpose. It is an empty
 * file in the state directory, so the sidecar can see and delete it whichever user has run the command.
 */
public record RegistryChangeApprovalFile(Path stateDirectory, String version) {

    /** Leaves the note. Call it before the registry's files are written. */
    public void note() {
        try {
            Files.write(file(), new byte[0]);
        } catch (IOException noState) {
            // Without the note the sidecar judges the change like an edit by hand, and says so if it holds it.
        }
    }

    boolean isNoted() {
        return Files.exists(file());
    }

    void forget() {
        try {
            Files.deleteIfExists(file());
        } catch (IOException readOnly) {
            // The note stays, and lets this one version pass again.
        }
    }

    private Path file() {
        return stateDirectory.resolve("intended-" + version);
    }
}
