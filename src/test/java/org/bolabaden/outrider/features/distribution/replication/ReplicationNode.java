package org.bolabaden.outrider.features.distribution.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;

/** A node's directories and its local registry version, driven step by step as the stage does it. */
final class ReplicationNode {
    static final String START = "version: 1\ninclude: ['services.d/*.yaml']\nhttp:\n" + service("start");

    final Path etc;
    private final Path state;
    private final ConfigurationDirectory files;
    private LocalRegistryVersion localVersion;

    ReplicationNode(Path directory, String services) throws IOException {
        etc = Files.createDirectories(directory.resolve("etc"));
        state = directory.resolve("state");
        Files.writeString(etc.resolve("watcher.yaml"), "node: here\nregistry_may: nothing\nstate_dir: " + state + "\n");
        Files.writeString(etc.resolve("services.yaml"), services);
        files = new ConfigurationDirectory(etc, Map.of());
        restart();
        note();
    }

    static String service(String name) {
        return "  " + name + ".example.org: {backends: ['10.8.0.9:80']}\n";
    }

    void restart() {
        localVersion = new LocalRegistryVersion(files, state);
    }

    LocalRegistryVersion replica() {
        return localVersion;
    }

    NodeSettings settings() {
        try {
            return files.settings();
        } catch (ConfigurationException error) {
            throw new AssertionError(error);
        }
    }

    void append(String file, String text) throws IOException {
        Files.createDirectories(etc.resolve(file).getParent());
        Files.writeString(etc.resolve(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Completes what a crash has left, and makes a version of the files if they load. */
    void note() throws IOException {
        localVersion.finish(settings());
        try {
            localVersion.note(files.load(settings()), settings(), 0, false);
        } catch (ConfigurationException broken) {
            // Files with an error are not passed on.
        }
    }

    void accept(String text) throws IOException {
        Optional<LocalRegistryVersion.Candidate> candidate = localVersion.validate(text, settings());
        if (candidate.isPresent()) {
            localVersion.accept(candidate.get());
        }
    }

    Optional<PeerRegistryOverwriteResult> pull(ReplicationNode from) throws IOException {
        localVersion.finish(settings());
        accept(from.localVersion.text());
        return localVersion.finish(settings());
    }

    /** All that its files say, conflict copies or the others. */
    String text(boolean conflicts) throws IOException {
        try (Stream<Path> all = Files.walk(etc)) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith("watcher.yaml")
                            && conflicts == file.toString().contains(".sync-conflict-"))
                    .sorted()
                    .map(ReplicationNode::read)
                    .collect(Collectors.joining());
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
