package org.bolabaden.outrider.released;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** The program of an earlier release, which {@code .ci/released} builds; where it is absent, its tests are skipped. */
public final class ReleasedProgram {
    /** All releases, from the oldest to the newest. */
    public static final List<String> COMMITS =
            List.of("7df14a8", "151b60d", "0946195", "a2d4c0e", "633e50a", "a80d493", "19d3e08", "0c4a58c");

    private ReleasedProgram() {}

    /** The first and the last of those releases, for a long story. {@code -Doutrider.releases=all} takes them all. */
    public static <T> List<T> spanning(List<T> releases) {
        return "all".equals(System.getProperty("outrider.releases"))
                ? releases
                : List.of(releases.getFirst(), releases.getLast());
    }

    /** Returns true if the command starts an earlier release. */
    public static boolean isIn(List<String> command) {
        return command.stream().anyMatch(word -> word.matches(".*/released/\\w+/quarkus-app/.*"));
    }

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
                // A release starts many times in a run. These spare a start two full collections and a quarter of its
                // time.
                "-XX:MetaspaceSize=128m",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-jar",
                program.toString());
    }
}
