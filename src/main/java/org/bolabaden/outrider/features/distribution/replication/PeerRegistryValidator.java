package org.bolabaden.outrider.features.distribution.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Decides whether a registry from a peer may be written on this node. It must load under this node's settings,
 * including {@code registry_may}, and may replace no file that is not part of the registry.
 *
 * @param scratch a directory in this node's state, where the peer's registry is loaded as a trial
 */
record PeerRegistryValidator(ConfigurationDirectory directory, NodeSettings settings, Path scratch) {
    private static final Set<String> OWN_SETTINGS = Set.of("watcher.yaml", "distribution.yaml");
    private static final int MAX_FILES = 2_000;
    private static final int MAX_NAME = 200;

    /**
     * Returns a peer's registry as it loads here, if its files may replace {@code held}.
     *
     * @throws IOException with the reason and the remedy, if it is refused
     */
    Registry validate(RegistryVersionBundle incoming, RegistryVersionBundle held) throws IOException {
        Optional<String> fault = filesFault(incoming, held);
        if (fault.isPresent()) {
            throw new IOException(fault.get());
        }
        return load(incoming);
    }

    private Optional<String> filesFault(RegistryVersionBundle incoming, RegistryVersionBundle held) throws IOException {
        if (!incoming.source().equals(held.source()) || !incoming.contents().containsKey(incoming.source())) {
            return Optional.of("the peer's services file is not called " + held.source()
                    + "; set 'source' in watcher.yaml to the same file name on" + " all nodes");
        }
        if (incoming.contents().size() > MAX_FILES) {
            return Optional.of("it has more than " + MAX_FILES + " files, expected fewer");
        }
        Set<Path> own = Stream.concat(
                        held.contents().keySet().stream().map(base()::resolve), directory.watched().stream())
                .map(path -> path.toAbsolutePath().normalize())
                .collect(Collectors.toSet());
        for (String name : incoming.contents().keySet()) {
            Optional<String> fault = placeFault(name, own);
            if (fault.isPresent()) {
                return Optional.of(PrintableText.line(name, MAX_NAME) + " " + fault.get());
            }
        }
        return Optional.empty();
    }

    private Path base() {
        return settings.source().toAbsolutePath().normalize().resolveSibling("").normalize();
    }

    private Optional<String> placeFault(String name, Set<Path> own) throws IOException {
        if (!isPlain(name)) {
            return Optional.of("is not a valid name for a shared file, expected a .yaml, .yml or .json file that is not"
                    + " hidden and is"
                    + " called neither watcher.yaml nor distribution.yaml");
        }
        Path file = base().resolve(name);
        if (!own.contains(file) && (Files.exists(file, LinkOption.NOFOLLOW_LINKS) || isBesideOutput(file))) {
            return Optional.of(
                    "would overwrite a file that services.yaml does not include; rename it, or remove the one on this node");
        }
        Path directory = file.resolveSibling("").normalize();
        while (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            directory = directory.resolveSibling("").normalize();
        }
        if (!directory.toRealPath().startsWith(base().toRealPath())) {
            return Optional.of("leads out of " + base() + " through a symbolic link, expected a file inside it");
        }
        return Files.isWritable(directory)
                ? Optional.empty()
                : Optional.of("cannot be written; let Outrider's user write into " + directory);
    }

    private static boolean isPlain(String name) {
        try {
            return name.matches("([^./][^/]*/)*[^./][^/]*\\.(ya?ml|json)")
                    && name.length() <= MAX_NAME
                    && !OWN_SETTINGS.contains(String.valueOf(Path.of(name).getFileName()));
        } catch (InvalidPathException unusable) {
            return false;
        }
    }

    /**
     * Returns whether the file is in an output directory, all of whose files a proxy reads, or in Outrider's state
     * directory.
     */
    private boolean isBesideOutput(Path file) {
        return Stream.concat(
                        settings.templates().stream()
                                .map(template ->
                                        template.output().toAbsolutePath().resolveSibling("")),
                        Stream.of(settings.stateDir().toAbsolutePath()))
                .map(Path::normalize)
                .anyMatch(directory -> !base().startsWith(directory) && file.startsWith(directory));
    }

    /**
     * Loads a peer's registry in a scratch directory. It is refused if it has errors, or a file that the registry does
     * not include.
     */
    private Registry load(RegistryVersionBundle incoming) throws IOException {
        DirectoryListing.delete(scratch);
        try {
            for (Map.Entry<String, byte[]> file : incoming.contents().entrySet()) {
                Path copy = scratch.resolve(file.getKey());
                Files.createDirectories(copy.resolveSibling("").normalize(), DurableDirectory.PRIVATE);
                Files.write(copy, file.getValue());
            }
            return directory
                    .wholeCopy(
                            scratch.resolve(incoming.source()),
                            settings,
                            incoming.contents().keySet(),
                            incoming.version().hash())
                    .orElseThrow(() -> new IOException("the peer sent files that its services.yaml does not include;"
                            + " edit services.yaml on any node"
                            + " to publish a new version"));
        } catch (ConfigurationException errors) {
            throw new IOException(
                    "it does not load here: "
                            + errors.errors().getFirst().toString().replace(scratch + "/", ""),
                    errors);
        } finally {
            DirectoryListing.delete(scratch);
        }
    }
}
