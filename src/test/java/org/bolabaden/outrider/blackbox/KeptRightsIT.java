package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What is kept of the user's files is his alone, whatever the umask; what proxies and log collectors read stays theirs.
 */
class KeptRightsIT {
    private static final Set<String> WITHOUT_TEXT = Set.of("lock", "outputs/lock", "api.sock");

    @TempDir
    Path directory;

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS));
    }

    private static void open(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }

    /** What others than the owner may look into. */
    private static Set<String> open(Path state) throws IOException {
        Set<String> open = new TreeSet<>();
        try (Stream<Path> all = Files.walk(state)) {
            for (Path file : all.filter(path -> !path.equals(state) && !Files.isSymbolicLink(path))
                    .toList()) {
                if (!mode(file).endsWith("------")) {
                    open.add(state.relativize(file).toString());
                }
            }
        }
        open.removeAll(WITHOUT_TEXT);
        return open;
    }

    @Test
    void whatIsKeptIsTheOwnersAndWhatAnEarlierReleaseLeftOpenIsClosed() throws IOException {
        Path state = directory.resolve("state");
        open(state.resolve("registry/0001/services.d/old.yaml"), "tcp: {}\n");
        open(state.resolve("distribution/exports/x/services.yaml"), "version: 1\n");
        open(state.resolve("peers.json"), "{\"peers\": []}");
        open(directory.resolve("services.d/more.yaml"), "nodes: {n1: {}}\n");
        String before = mode(state);
        assertThat(open(state)).hasSizeGreaterThan(6);

        try (Sidecar sidecar = new Sidecar(directory)) {
            sidecar.watcher("""
                            node: n1
                            events: {file: events.jsonl}
                            templates: [{input: mine.qute, output: out.cfg}]
                            """)
                    .write("mine.qute", "# nothing\n")
                    .services(
                            "version: 1\ninclude: ['services.d/*']\ntcp: {redis: {port: 6379, backends: ['127.0.0.1:1']}}\n")
                    .through("sh", "-c", "umask 000; exec \"$@\"", "sh")
                    .start();
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> Files.exists(directory.resolve("out.cfg"))
                            && Files.exists(state.resolve("registry/0002/services.d/more.yaml")));
            sidecar.awaitEvent("started", event -> true);

            await().atMost(Sidecar.TIMEOUT)
                    .untilAsserted(() -> assertThat(open(state)).isEmpty());
            assertThat(mode(state)).isEqualTo(before);
            assertThat(List.of(mode(directory.resolve("out.cfg")), mode(directory.resolve("events.jsonl"))))
                    .allMatch(mode -> mode.charAt(6) == 'r');
        }
    }
}
