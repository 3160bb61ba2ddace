package org.bolabaden.outrider.blackbox;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.support.process.Programs;

/**
 * Provides a minimal Debian root, made once by debootstrap and cached, and runs programs to completion. A missing
 * prerequisite skips the test, or fails it with CI=true.
 */
public final class Debian {
    private Debian() {}

    /** A program's exit code, and its standard output and error combined. */
    public record Ended(int exit, String said) {}

    /** Skips the test unless the program is there. */
    public static void need(String program, String debianPackage) {
        Programs.need(program, debianPackage);
    }

    public static void needRoot() {
        require("root".equals(System.getProperty("user.name")), "needs root: run as root to test this");
    }

    /** Returns the native executable, or skips the test if it has not been built. */
    public static Path executable() {
        Path executable = Path.of(System.getProperty("outrider.build.directory", "target"), "outrider")
                .toAbsolutePath();
        assumeTrue(Files.isExecutable(executable), "no native executable in target/: ./verify --native builds it");
        return executable;
    }

    private static void require(boolean condition, String reason) {
        if (!condition && "true".equals(System.getenv("CI"))) {
            throw new AssertionError(reason);
        }
        assumeTrue(condition, reason);
    }

    /** Where the scripts of {@code .ci} keep what is slow to make. */
    public static Path cache() {
        return Path.of(Optional.ofNullable(System.getenv("OUTRIDER_CACHE"))
                .orElse(System.getProperty("user.home") + "/.cache/outrider"));
    }

    /** Returns the cached Debian root. Do not change it: work on a copy. */
    static synchronized Path root() {
        needRoot();
        need("debootstrap", "debootstrap");
        Path cache = cache();
        Path root = cache.resolve("debian-bookworm-minbase");
        try {
            Files.createDirectories(cache);
            // Tests run in several processes: one makes it, and the others wait.
            try (FileChannel turn = FileChannel.open(
                            cache.resolve("debian.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock _ = turn.lock()) {
                if (!Files.isDirectory(root)) {
                    make(root);
                }
            }
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
        return root;
    }

    private static void make(Path root) throws IOException {
        Path unfinished = root.resolveSibling(
                root.getFileName() + "." + ProcessHandle.current().pid());
        // debootstrap uses the programs of its own package's dependencies, and those of the new root.
        Ended ended = run(
                300,
                "env",
                "PATH=" + Programs.DEBIAN_PATH,
                "debootstrap",
                "--variant=minbase",
                "bookworm",
                unfinished.toString());
        require(ended.exit() == 0, "debootstrap cannot reach a Debian mirror: " + last(ended.said()));
        Files.move(unfinished, root);
    }

    private static String last(String said) {
        return said.lines().reduce((first, second) -> second).orElse("it said nothing");
    }

    /** Runs the command and returns its output. Fails unless it exits with 0. */
    public static String succeed(int seconds, String... words) {
        Ended ended = run(seconds, words);
        if (ended.exit() != 0) {
            throw new AssertionError(String.join(" ", words) + " ended with " + ended.exit() + ": " + ended.said());
        }
        return ended.said();
    }

    public static Ended run(int seconds, String... words) {
        Path output = null;
        try {
            output = Files.createTempFile("outrider-it", ".log");
            ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(List.of(words)))
                    .redirectErrorStream(true)
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectOutput(output.toFile());
            builder.environment().put("PATH", Programs.path());
            Process process = builder.start();
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                throw new AssertionError("did not end within " + seconds + " s: " + String.join(" ", words));
            }
            return new Ended(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
        } catch (IOException | InterruptedException failed) {
            throw new AssertionError(failed);
        } finally {
            if (output != null) {
                output.toFile().delete();
            }
        }
    }
}
