package org.bolabaden.outrider.released;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** The program of an earlier release, which {@code .ci/released} builds; where it is absent, its tests are skipped. */
public final class ReleasedProgram {
    private ReleasedProgram() {}

    /** How the release of that commit is started, without its arguments. */
    public static List<String> command(String commit) {
        String cache = System.getenv("OUTRIDER_CACHE");
        Path root = cache != null ? Path.of(cache) : Path.of(System.getProperty("user.home"), ".cache", "outrider");
        Path program = root.resolve("released").resolve(commit).resolve("quarkus-app/quarkus-run.jar");
        Assumptions.assumeTrue(Files.exists(program), "release " + commit + " is absent: run .ci/released");
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                program.toString());
    }
}
