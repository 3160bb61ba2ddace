package org.bolabaden.outrider.deployment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.files.Sha256;

/**
 * Keeps what the first run of {@code bootstrap.sh --root} makes of each input, for all test processes. A run starts
 * about 800 processes, and most tests give the same answers.
 */
final class FirstRuns {
    private static final Path KEPT = Path.of(System.getProperty("outrider.build.directory", "target"), "first-runs")
            .toAbsolutePath();
    private static final String HOSTS = "etc/hosts";
    private static final Map<String, String> SCRIPTS = Bootstrapped.tree(Path.of("helm-free-deploy"));

    private FirstRuns() {}

    /**
     * Copies into the root what the run makes of that input. A root with files that the script may read gets a run of
     * its own.
     */
    static void make(Path root, String input, Consumer<Path> run) {
        try {
            if (!isBare(Files.createDirectories(root))) {
                run.accept(root);
                return;
            }
            String hosts = Files.exists(root.resolve(HOSTS)) ? Files.readString(root.resolve(HOSTS)) : "";
            Path kept = KEPT.resolve(key(input + hosts));
            if (!Files.exists(kept)) {
                keep(kept, hosts, run);
            }
            List<String> words = new ArrayList<>(List.of("cp", "--archive", "--target-directory=" + root));
            entries(kept).forEach(entry -> words.add(entry.toString()));
            succeed(words);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Of what a {@code FleetNode} has before it is installed, the script reads only {@link #HOSTS}. */
    private static boolean isBare(Path root) throws IOException {
        Path etc = root.resolve("etc");
        List<Path> usual = List.of(root.resolve(HOSTS), etc.resolve("resolv.conf"), etc.resolve("watcher.yaml"));
        return !Files.exists(root.resolve("usr"))
                && !Files.exists(root.resolve("var"))
                && (!Files.exists(etc) || usual.containsAll(entries(etc)));
    }

    /** The files have owners, and a certificate that expires, so the user and the day count as input. */
    private static String key(String input) {
        String all = List.of(input, SCRIPTS, System.getProperty("user.name"), LocalDate.now())
                .toString();
        MessageDigest digest = Sha256.digest();
        return HexFormat.of().formatHex(digest.digest(all.getBytes(StandardCharsets.UTF_8)));
    }

    private static void keep(Path kept, String hosts, Consumer<Path> run) throws IOException {
        Path made = Files.createTempDirectory(Files.createDirectories(KEPT), "new");
        Files.createDirectory(made.resolve("etc"));
        Files.writeString(made.resolve(HOSTS), hosts);
        run.accept(made);
        Files.delete(made.resolve(HOSTS));
        // This fails if another test was quicker, whose node is as good.
        if (!made.toFile().renameTo(kept.toFile())) {
            succeed(List.of("rm", "-rf", made.toString()));
        }
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    private static void succeed(List<String> words) {
        Bootstrapped.Ended ended = Bootstrapped.script(words, Map.of());
        if (ended.exit() != 0) {
            throw new AssertionError(words + ": " + ended.said());
        }
    }
}
