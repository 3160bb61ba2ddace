package org.bolabaden.outrider.support.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Where the tests find programs. Under {@code ./verify} that is one directory, which has only those of
 * {@code .ci/programs}.
 */
public final class Programs {
    /** The PATH of a Debian system, for a root file system that has programs of its own. */
    public static final String DEBIAN_PATH = "/usr/sbin:/usr/bin:/sbin:/bin";

    private Programs() {}

    /** Returns that directory, or nothing if Maven was started by hand. */
    public static Optional<String> listed() {
        return Optional.ofNullable(System.getenv("OUTRIDER_PROGRAMS"));
    }

    /** Returns the PATH for a program that a test starts. */
    public static String path() {
        return listed().orElse(System.getenv("PATH") + ":" + DEBIAN_PATH);
    }

    /** Returns the PATH for a simulated host or container, which shares this machine's {@code /usr}. */
    public static String pathOfHosts() {
        return listed().orElse(DEBIAN_PATH);
    }

    public static Optional<Path> find(String program) {
        return Stream.of(path().split(":"))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Returns the executable. Without it the test fails under {@code ./verify} or {@code CI=true}, and is skipped
     * otherwise.
     */
    public static Path need(String program, String debianPackage) {
        return find(program).orElseGet(() -> {
            if (listed().isPresent() || "true".equals(System.getenv("CI"))) {
                throw new AssertionError(program
                        + " is not on the tests' PATH: .ci/programs must list it, with the package " + debianPackage);
            }
            return Assumptions.abort(program + " is absent: install the Debian package " + debianPackage);
        });
    }
}
