package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Compiles C helpers for things that Java cannot do. The sources are in the test resources, under {@code faults}. */
final class CProgram {
    private CProgram() {}

    /**
     * Compiles one source file with gcc.
     *
     * @param name the source's name, without {@code .c}
     * @param options the compiler's options
     * @return the compiled file, in that directory
     */
    static Path compile(Path directory, String name, String... options) {
        Path source = directory.resolve(name + ".c");
        Path made = directory.resolve(name + ".bin");
        List<String> command = new ArrayList<>(List.of("gcc", "-O1", "-o", made.toString(), source.toString()));
        command.addAll(List.of(options));
        try (InputStream text =
                Objects.requireNonNull(CProgram.class.getResourceAsStream("/faults/" + name + ".c"), name)) {
            Files.copy(text, source, StandardCopyOption.REPLACE_EXISTING);
            Process compiler = new ProcessBuilder(command).inheritIO().start();
            if (!compiler.waitFor(60, TimeUnit.SECONDS) || compiler.exitValue() != 0) {
                throw new AssertionError(source + " does not compile");
            }
            return made;
        } catch (IOException | InterruptedException failed) {
            throw new AssertionError(failed);
        }
    }
}
