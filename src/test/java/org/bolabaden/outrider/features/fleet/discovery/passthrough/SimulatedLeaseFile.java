package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Gives the simulation the file of the leases, which is not public. */
public final class SimulatedLeaseFile {

    private SimulatedLeaseFile() {}

    /** Writes the file into that directory, and returns what the next process reads from it. */
    public static PassthroughStateFile.Content reopened(PassthroughStateFile.Content saved, Path stateDirectory) {
        PassthroughStateFile file = PassthroughStateFile.in(stateDirectory);
        try {
            file.write(saved);
        } catch (IOException unwritten) {
            throw new UncheckedIOException(unwritten);
        }
        return file.read();
    }
}
