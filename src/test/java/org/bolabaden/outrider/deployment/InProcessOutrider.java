package org.bolabaden.outrider.deployment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** A program for the scripts' variable {@code OUTRIDER}, which has this JVM run the command. It needs no build. */
final class InProcessOutrider {
    static final String PATH = start().toString();

    private InProcessOutrider() {}

    private static Path start() {
        try {
            Path directory = Files.createTempDirectory("outrider");
            Path socket = directory.resolve("commands");
            Path program = directory.resolve("outrider");
            for (Path made : new Path[] {directory, socket, program}) {
                made.toFile().deleteOnExit();
            }
            CommandsOfHosts _ = new CommandsOfHosts(socket, () -> {});
            Files.writeString(program, "#!/bin/bash\n" + CommandsOfHosts.client(socket) + "\n");
            return Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
