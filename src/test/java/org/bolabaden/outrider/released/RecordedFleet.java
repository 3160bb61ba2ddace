package org.bolabaden.outrider.released;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.blackbox.Namespaces;

/** What the recorder of a release's fleet and the tests that start from its record have in common. */
public final class RecordedFleet {
    /** Where the nodes' directories were. Stored files name their paths, so each run mounts its own directory there. */
    public static final Path ROOT = Path.of("/var/opt");

    private RecordedFleet() {}

    /** The releases whose fleet is recorded. */
    public static List<Path> releases() {
        return Released.releasesWith("fleet");
    }

    /** What the node at that address tells its peers; an empty text while it does not answer. */
    public static String report(Namespaces network, String host, String address, String token) throws IOException {
        List<String> curl = List.of(
                "curl",
                "-sf",
                "-m",
                "30",
                "--noproxy",
                "*",
                "-H",
                "Authorization: Bearer " + token,
                "http://" + address + ":9180/api/v1/local");
        Process process = new ProcessBuilder(network.on(host, curl)).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
