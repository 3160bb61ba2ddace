package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A node that {@code bootstrap.sh --root} made in a directory. */
public final class Bootstrapped {
    /** A node of three with all profiles, and without discovery, a shared registry or orders of Outrider's. */
    private static final Map<String, String> NODE = Map.ofEntries(
            Map.entry("NODE", "node1.example.org"),
            Map.entry("NODE_ADDRESS", "127.0.0.1"),
            Map.entry("NODES", "node1.example.org=127.0.0.1 node2.example.org=127.0.0.2 node3.example.org=127.0.0.3"),
            Map.entry("DOMAIN", "example.org"),
            Map.entry("ACME_EMAIL", "admin@example.org"),
            Map.entry("ACME_CA", "http://127.0.0.1:9/directory"),
            Map.entry("PROFILES", "edge redis observability"),
            Map.entry("CERTIFICATES", "traefik"),
            Map.entry("DISCOVERY", "no"),
            Map.entry("REGISTRY", "own"),
            Map.entry("CF_DNS_API_TOKEN", "secret"));

    /** The environment in which restore.sh runs the script. */
    static final Map<String, String> RESTORING = Map.of("RESTORES_BACKUP", "yes");

    private final Path root;

    private Bootstrapped(Path root) {
        this.root = root;
    }

    /** How a script ended, and what it said on both outputs. */
    public record Ended(int exit, String said) {
        public void assertExit(int expected) {
            assertThat(exit).as(said).isEqualTo(expected);
        }
    }

    /** Makes it. */
    public static Bootstrapped in(Path root) {
        return in(root, Map.of());
    }

    /** Makes it with these settings too, or instead. */
    public static Bootstrapped in(Path root, Map<String, String> own) {
        Map<String, String> settings = new HashMap<>(NODE);
        settings.putAll(own);
        return made(root, settings, List.of());
    }

    /** Makes the first node of a fleet by the options alone, with every default of today. */
    public static Bootstrapped first(Path root, Map<String, String> environment) {
        return made(
                root,
                environment,
                List.of(
                        "--domain=example.org",
                        "--email=admin@example.org",
                        "--name=node1.example.org",
                        "--address=10.8.0.1"));
    }

    /** Nodes of the same input may have the same secrets. */
    private static Bootstrapped made(Path root, Map<String, String> environment, List<String> options) {
        FirstRuns.make(root, new TreeMap<>(environment) + " " + options, into -> succeed(into, environment, options));
        return new Bootstrapped(root);
    }

    /** Makes it with {@code --ca-file}. The script only copies that file, so nodes that differ in it share a run. */
    public static void trusting(Path ca, Path root, Map<String, String> environment, List<String> options) {
        List<String> all =
                Stream.concat(Stream.of("--ca-file=" + ca), options.stream()).toList();
        FirstRuns.make(
                root, new TreeMap<>(environment) + " --ca-file " + options, into -> succeed(into, environment, all));
        try {
            Files.write(new Bootstrapped(root).etc().resolve("ca.pem"), Files.readAllBytes(ca));
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private static void succeed(Path root, Map<String, String> environment, List<String> options) {
        Ended ended = run(root, environment, options.toArray(String[]::new));
        ended.assertExit(0);
    }

    /** The node that another script has made there. */
    static Bootstrapped at(Path root) {
        return new Bootstrapped(root);
    }

    /** Runs the script there, with nothing in its environment but that. A new node is public, and only a later run gets an Outrider. */
    public static Ended run(Path root, Map<String, String> settings, String... options) {
        List<String> words =
                new ArrayList<>(List.of("helm-free-deploy/bootstrap.sh", "--no-input", "--root", root.toString()));
        words.addAll(List.of(options));
        Map<String, String> environment = new HashMap<>(settings);
        if (Files.exists(root.resolve("etc/bolabaden/node.env"))) {
            environment.putIfAbsent("OUTRIDER", InProcessOutrider.PATH);
        }
        if (!Files.exists(root.resolve("etc/bolabaden/watcher.yaml"))) {
            environment.putIfAbsent("PUBLIC", "yes");
        }
        return script(words, environment);
    }

    static Ended script(List<String> words, Map<String, String> settings) {
        try {
            ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
            Map<String, String> environment = new HashMap<>(settings);
            environment.put("PATH", System.getenv("PATH"));
            builder.environment().clear();
            builder.environment().putAll(environment);
            Process process = builder.start();
            process.getOutputStream().close();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Ended(process.waitFor(), said);
        } catch (IOException | InterruptedException failed) {
            throw new AssertionError(failed);
        }
    }

    static Map<String, String> node() {
        return NODE;
    }

    /** What is below {@code /etc/bolabaden}. */
    public Path etc() {
        return root.resolve("etc/bolabaden");
    }

    /** What is below {@code /var/lib/bolabaden}. */
    public Path state() {
        return root.resolve("var/lib/bolabaden");
    }

    /** Replaces words in a file of it. */
    public void edit(Path file, String... pairs) {
        try {
            String text = Files.readString(file);
            for (int i = 0; i < pairs.length; i += 2) {
                assertThat(text).as(file.toString()).contains(pairs[i]);
                text = text.replace(pairs[i], pairs[i + 1]);
            }
            Files.writeString(file, text);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Each file and directory with mode, owner, time of its last change and content. */
    public static Map<String, String> tree(Path root) {
        try (Stream<Path> all = Files.walk(root)) {
            Map<String, String> tree = new TreeMap<>();
            for (Path path : (Iterable<Path>) all::iterator) {
                tree.put(
                        root.relativize(path).toString(),
                        Files.readAttributes(path, "unix:mode,uid,gid,lastModifiedTime") + " " + digest(path));
            }
            return tree;
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private static String digest(Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            return "";
        }
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(path)));
        } catch (NoSuchAlgorithmException never) {
            throw new AssertionError(never);
        }
    }
}
