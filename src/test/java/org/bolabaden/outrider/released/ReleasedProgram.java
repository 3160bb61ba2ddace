package org.bolabaden.outrider.released;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** The program of the last release, which {@code .ci/released} builds; where it is absent, its tests are skipped. */
public final class ReleasedProgram {
    /** The commit of 0.8.0. */
    public static final String COMMIT = "b64fe6d";

    private ReleasedProgram() {}

    /** Returns true if the command starts the release. */
    public static boolean isIn(List<String> command) {
        return command.stream().anyMatch(word -> word.matches(".*/released/\\w+/quarkus-app/.*"));
    }

    /** How the release is started, without its arguments. */
    public static List<String> command() {
        String cache = System.getenv("OUTRIDER_CACHE");
        Path root = cache != null ? Path.of(cache) : Path.of(System.getProperty("user.home"), ".cache", "outrider");
        Path program = root.resolve("released").resolve(COMMIT).resolve("quarkus-app/quarkus-run.jar");
        Assumptions.assumeTrue(Files.exists(program), "release " + COMMIT + " is absent: run .ci/released");
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                // A release starts many times in a run. These spare a start two full collections and a quarter of its
                // time.
                "-XX:MetaspaceSize=128m",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-jar",
                program.toString());
    }
}
