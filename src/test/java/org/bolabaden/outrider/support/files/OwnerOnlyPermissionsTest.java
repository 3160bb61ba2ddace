package org.bolabaden.outrider.support.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of the user's files are closed to others, and nothing else that lies beside them. */
class OwnerOnlyPermissionsTest {
    @TempDir
    Path state;

    @BeforeEach
    void anEarlierReleaseRanHere() throws IOException {
        open("registry/0001/services.d/a.yaml");
        open("outputs/haproxy.cfg-1/0001.cfg");
        open("distribution/exports/c/services.yaml");
        open("drains.json.unreadable");
        open("haproxy/out.cfg");
        open("events.jsonl");
        Files.createSymbolicLink(state.resolve("distribution/current"), state.resolve("haproxy"));
        Files.setPosixFilePermissions(state, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void open(String name) throws IOException {
        Path file = state.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, name);
        for (Path at = file; !at.equals(state); at = at.resolveSibling("")) {
            at = at.normalize();
            Files.setPosixFilePermissions(
                    at, PosixFilePermissions.fromString(Files.isDirectory(at) ? "rwxr-xr-x" : "rw-r--r--"));
        }
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(state.resolve(name)));
    }

    @Test
    void copiesAreClosedAndWhatOthersReadIsNot() throws IOException {
        assertThat(OwnerOnlyPermissions.closeState(state)).isEmpty();

        for (String directory :
                new String[] {"registry", "registry/0001/services.d", "outputs", "distribution/exports"}) {
            assertThat(mode(directory)).as(directory).isEqualTo("rwx------");
        }
        for (String file : new String[] {
            "registry/0001/services.d/a.yaml",
            "outputs/haproxy.cfg-1/0001.cfg",
            "distribution/exports/c/services.yaml",
            "drains.json.unreadable"
        }) {
            assertThat(mode(file)).as(file).isEqualTo("rw-------");
        }
        assertThat(mode("")).isEqualTo("rwxr-xr-x");
        assertThat(mode("haproxy")).isEqualTo("rwxr-xr-x");
        assertThat(mode("haproxy/out.cfg")).isEqualTo("rw-r--r--");
        assertThat(mode("events.jsonl")).isEqualTo("rw-r--r--");
    }

    @Test
    void aDirectoryThatIsNotThereIsNoFault() {
        assertThat(OwnerOnlyPermissions.closeState(state.resolve("none"))).isEmpty();
    }

    @Test
    void whatBelongsToSomebodyElseIsNamed() throws Exception {
        assumeThat(System.getProperty("user.name")).as("needs root").isEqualTo("root");

        Process unprivileged = new ProcessBuilder(
                        "setpriv",
                        "--reuid=65534",
                        "--regid=65534",
                        "--clear-groups",
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Closing.class.getName(),
                        state.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(unprivileged.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        unprivileged.waitFor();
        assumeThat(said).as("the class path is readable for all").doesNotContain("Could not find or load");

        assertThat(said).contains(state.resolve("registry").toString());
        assertThat(mode("registry")).isEqualTo("rwxr-xr-x");
    }

    /** Closes the directory that it is given, for a user whose it is not. */
    static final class Closing {
        public static void main(String[] arguments) {
            Optional<Path> open = OwnerOnlyPermissions.closeState(Path.of(arguments[0]));
            System.out.println(open);
        }
    }
}
