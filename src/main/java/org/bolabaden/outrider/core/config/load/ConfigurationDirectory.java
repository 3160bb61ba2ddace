package org.bolabaden.outrider.core.config.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.RegistryLoader.Origin;
import org.bolabaden.outrider.core.config.load.services.RegistryAssembler;
import org.bolabaden.outrider.core.config.load.services.SyncthingRsyncTempFileMatcher;
import org.bolabaden.outrider.core.config.load.settings.DistributionSchema;
import org.bolabaden.outrider.core.config.load.settings.NodeSettingsSchema;
import org.bolabaden.outrider.core.config.load.settings.TemplateOutputPathValidator;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.RegistryRightsCheck;
import org.bolabaden.outrider.core.config.yaml.ConfigurationError;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.EnvironmentOverlay;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.NonConfigFileDetector;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.core.config.yaml.SourcePosition;
import org.bolabaden.outrider.core.config.yaml.YamlDecodeCursor;
import org.bolabaden.outrider.core.config.yaml.YamlFileDecodeOptions;
import org.bolabaden.outrider.core.config.yaml.YamlNode;
import org.bolabaden.outrider.core.config.yaml.YamlReader;
import org.bolabaden.outrider.support.files.DirectoryListing;

/**
 * The directory with the user's configuration files. Each call reads the files again; of the registry it decodes only
 * what differs from the last good load. All errors of all files are reported at once. The class is thread-safe.
 */
public final class ConfigurationDirectory {
    private final Path directory;
    private final Map<String, String> environment;
    // The single file that is being checked, which takes the place of the usual file of its kind.
    private final Map<ConfigFileKind, Path> given;
    private volatile Set<Path> registryPaths = Set.of();
    private volatile Registry lastGood = Registry.EMPTY;

    /**
     * Creates the object without reading any file.
     *
     * @param directory as the user gave it: paths in errors begin with it
     * @param environment the process's variables; those named {@code OUTRIDER_…} override watcher.yaml
     */
    public ConfigurationDirectory(Path directory, Map<String, String> environment) {
        this(directory, environment, Map.of());
    }

    private ConfigurationDirectory(Path directory, Map<String, String> environment, Map<ConfigFileKind, Path> given) {
        this.directory = directory;
        this.environment = Map.copyOf(environment);
        this.given = given;
    }

    /**
     * Returns the directory of a file, for checking that file in place of the usual one of its {@link ConfigFileKind}.
     * A registry is then not taken from git, and the other kinds need no registry beside them.
     *
     * @param environment the process's variables, as for the constructor
     */
    public static ConfigurationDirectory ofFile(Path file, Map<String, String> environment) {
        Map<String, String> with = new HashMap<>(environment);
        ConfigFileKind kind = ConfigFileKind.of(file);
        if (kind == ConfigFileKind.SERVICES) {
            with.put("OUTRIDER_SOURCE", file.toAbsolutePath().toString());
        }
        return new ConfigurationDirectory(
                file.toAbsolutePath().resolveSibling("").normalize(), with, Map.of(kind, file));
    }

    /** Returns the same files with one more variable, which overrides its key of watcher.yaml. */
    public ConfigurationDirectory with(String variable, String value) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(variable, value);
        return new ConfigurationDirectory(directory, more, given);
    }

    /** Returns the same files with {@code haproxy.follow} set to that socket. */
    public ConfigurationDirectory following(String socket) {
        return with("OUTRIDER_HAPROXY_FOLLOW", socket);
    }

    /**
     * Reads watcher.yaml; a missing one, or one with comments alone, means the defaults.
     *
     * @throws ConfigurationException with every error of the file and the environment
     */
    public NodeSettings settings() throws ConfigurationException {
        ErrorCollector errors = new ErrorCollector();
        NodeSettings settings = settings(errors);
        errors.throwIfAny();
        return settings;
    }

    /**
     * Reads the registry with everything that it includes.
     *
     * @param settings supply the file's path, this node's name and the fallback defaults of checks
     * @throws ConfigurationException with every error of all its files
     */
    public Registry registry(NodeSettings settings) throws ConfigurationException {
        return load(settings).registry();
    }

    /**
     * Reads the registry, and returns it together with the bytes of its files.
     *
     * @throws ConfigurationException with every error of all its files
     */
    public LoadedRegistry load(NodeSettings settings) throws ConfigurationException {
        ErrorCollector errors = new ErrorCollector();
        LoadedRegistry loaded = registry(settings, errors);
        errors.throwIfAny();
        return loaded;
    }

    /**
     * Reads a registry from a copy of its files in another directory. The result equals the original registry: it has
     * the same version, and its paths are relative to this directory.
     *
     * @param source the copy of the first file
     * @throws ConfigurationException with every error of all its files
     */
    public Registry registryOf(Path source, NodeSettings settings) throws ConfigurationException {
        ErrorCollector errors = new ErrorCollector();
        Registry registry = loader(Origin.GENERATION, source, settings, errors)
                .load(source, Registry.EMPTY)
                .registry();
        errors.throwIfAny();
        return registry;
    }

    /**
     * Returns the registry of a copy in another directory, if it has the given version and exactly the given files.
     *
     * @throws ConfigurationException with every error of all its files
     */
    public Optional<Registry> wholeCopy(Path source, NodeSettings settings, Set<String> names, String version)
            throws ConfigurationException {
        ErrorCollector errors = new ErrorCollector();
        LoadedRegistry loaded =
                loader(Origin.GENERATION, source, settings, errors).load(source, Registry.EMPTY);
        errors.throwIfAny();
        return loaded.contents().keySet().equals(names)
                        && loaded.registry().version().equals(version)
                ? Optional.of(loaded.registry())
                : Optional.empty();
    }

    /** Returns the directory's absolute path, which does not depend on the working directory. */
    public String location() {
        return directory.toAbsolutePath().normalize().toString();
    }

    /**
     * Reads distribution.yaml; empty when there is none.
     *
     * @throws ConfigurationException with every error of the file
     */
    public Optional<DistributionSettings> distribution() throws ConfigurationException {
        ErrorCollector errors = new ErrorCollector();
        Optional<DistributionSettings> settings = distribution(errors);
        errors.throwIfAny();
        return settings;
    }

    /** Every error of every file, sorted by file, line and column; empty when all is well. */
    public List<ConfigurationError> lint() {
        return lint(any -> {});
    }

    /**
     * Returns every error of every file, and passes on the registry if there is no error.
     *
     * @param found receives the registry, if there is one and it is valid
     */
    public List<ConfigurationError> lint(Consumer<Registry> found) {
        ErrorCollector errors = new ErrorCollector();
        NodeSettings settings = settings(errors);
        Optional<DistributionSettings> distribution = distribution(errors);
        boolean settingsAlone = !given.isEmpty()
                && !given.containsKey(ConfigFileKind.SERVICES)
                && distribution.flatMap(DistributionSettings::git).isEmpty()
                && Files.notExists(settings.source());
        if (locator(settings, distribution).isThere() && !settingsAlone) {
            Registry registry = registry(settings, errors).registry();
            if (errors.none()) {
                found.accept(registry);
            }
        }
        return errors.sorted();
    }

    /**
     * Returns Syncthing's conflict copies in the directories of the last load. Syncthing makes one when two nodes
     * change the same file.
     */
    public Set<Path> conflicts() {
        Set<Path> found = new TreeSet<>();
        registryPaths.stream()
                .map(path -> Files.isDirectory(path) ? path : path.resolveSibling(""))
                .distinct()
                .forEach(place -> addConflicts(place, found));
        return found;
    }

    private static void addConflicts(Path place, Set<Path> found) {
        try {
            DirectoryListing.of(place).stream()
                    .filter(file -> SyncthingRsyncTempFileMatcher.isConflict(
                            file.getFileName().toString()))
                    .forEach(found::add);
        } catch (IOException gone) {
            // The load itself reports a directory that cannot be listed.
        }
    }

    /**
     * Returns the paths that the last load read or looked for, whether it succeeded or not: files (also missing ones),
     * and directories in which a new file could match an include. A change of any of them calls for a new load.
     */
    public Set<Path> watched() {
        Set<Path> all = new TreeSet<>(registryPaths);
        all.add(watcherFile());
        all.add(distributionFile());
        return all;
    }

    /** Returns true if no configuration file exists at all, as before the first use. */
    public boolean isEmpty() {
        return Files.notExists(watcherFile())
                && Files.notExists(distributionFile())
                && !Files.isRegularFile(directory)
                && !settings(new ErrorCollector()).haproxy().followed()
                && Files.notExists(settings(new ErrorCollector()).source(), LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns where watcher.yaml is, or would be. */
    public Path watcherFile() {
        return given.getOrDefault(ConfigFileKind.WATCHER, ConfigFileKind.WATCHER.in(directory));
    }

    /** Where distribution.yaml is, or would be. */
    public Path distributionFile() {
        return given.getOrDefault(ConfigFileKind.DISTRIBUTION, ConfigFileKind.DISTRIBUTION.in(directory));
    }

    private NodeSettings settings(ErrorCollector errors) {
        Path path = watcherFile();
        YamlNode nothing = new YamlNode.Mapping(SourcePosition.startOf(path), List.of());
        YamlNode written = Files.notExists(path)
                ? nothing
                : SourceFile.read(path, errors)
                        .flatMap(file -> settings(file, nothing, errors))
                        .orElse(nothing);
        TemplateOutputPathValidator.check(written, directory, errors);
        NodeSettings settings = decoded(written, nothing, errors);
        return settings.registryMay().isEmpty() && isDistributed()
                ? with("OUTRIDER_REGISTRY_MAY", "nothing").decoded(written, nothing, new ErrorCollector())
                : settings;
    }

    /** Returns true if others than this node's operator may write services.yaml, or distribution.yaml does not tell. */
    private boolean isDistributed() {
        return !Files.notExists(distributionFile())
                && distribution(new ErrorCollector())
                        .filter(settings -> settings.method() == DistributionSettings.Method.NONE)
                        .isEmpty();
    }

    private NodeSettings decoded(YamlNode written, YamlNode nothing, ErrorCollector errors) {
        return NodeSettingsSchema.SCHEMA
                .decode(
                        new EnvironmentOverlay(environment).over(written, NodeSettingsSchema.SCHEMA),
                        new YamlDecodeCursor(errors, ownFile()))
                .or(() -> NodeSettingsSchema.SCHEMA.decode(
                        nothing, new YamlDecodeCursor(new ErrorCollector(), ownFile())))
                .orElseThrow(() -> new IllegalStateException("an empty watcher.yaml means the defaults"));
    }

    private YamlFileDecodeOptions ownFile() {
        return new YamlFileDecodeOptions(directory, KnownConfigKeys::has, Optional.empty());
    }

    /**
     * Reads watcher.yaml. A file with only comments means the defaults. A completely empty file is an error, because a
     * full disk or a broken copy leaves one.
     */
    private static Optional<YamlNode> settings(SourceFile file, YamlNode nothing, ErrorCollector errors) {
        if (YamlReader.isEmpty(file)) {
            errors.add(
                    SourcePosition.startOf(file.path()),
                    "the file is empty, expected this node's settings; to use the defaults, delete the file or"
                            + " put a comment in it");
            return Optional.empty();
        }
        return YamlReader.isBlank(file) ? Optional.of(nothing) : read(file, NodeSettingsSchema.SCHEMA, errors);
    }

    /** Parses the file. If none of its keys belongs to the schema, it is reported as the wrong kind of file. */
    private static Optional<YamlNode> read(SourceFile file, FixedKeyMappingSchema<?> schema, ErrorCollector errors) {
        Optional<YamlNode> tree = new YamlReader(errors, KnownConfigKeys::has).read(file);
        if (tree.filter(read -> NonConfigFileDetector.is(read, schema)).isEmpty()) {
            return tree;
        }
        errors.add(SourcePosition.startOf(file.path()), "has no recognised key, expected " + schema.expected());
        return Optional.empty();
    }

    private LoadedRegistry registry(NodeSettings settings, ErrorCollector errors) {
        RegistryFileLocator locator = locator(settings, distribution(errors));
        Optional<Path> file = locator.file(errors);
        if (file.isEmpty()) {
            registryPaths = locator.watched();
            return new LoadedRegistry(Registry.EMPTY, "", Collections.emptySortedMap());
        }
        ErrorCollector found = new ErrorCollector();
        RegistryLoader loader = loader(Origin.USER, file.get(), settings, found);
        LoadedRegistry loaded = loader.load(file.get(), lastGood);
        if (found.none()) {
            lastGood = loaded.registry();
        }
        errors.addAll(found);
        Set<Path> paths = new TreeSet<>(loader.watched());
        paths.addAll(locator.watched());
        registryPaths = Set.copyOf(paths);
        return loaded;
    }

    private RegistryFileLocator locator(NodeSettings settings, Optional<DistributionSettings> distribution) {
        return new RegistryFileLocator(
                directory,
                settings,
                given.containsKey(ConfigFileKind.SERVICES)
                        ? DistributionSettings.NONE
                        : distribution.orElse(DistributionSettings.NONE));
    }

    private RegistryLoader loader(Origin origin, Path source, NodeSettings settings, ErrorCollector errors) {
        return new RegistryLoader(
                origin,
                source,
                new YamlFileDecodeOptions(
                        directory, KnownConfigKeys::has, Optional.of(new RegistryRightsCheck(settings.rights()))),
                new RegistryAssembler(settings, errors),
                errors);
    }

    private Optional<DistributionSettings> distribution(ErrorCollector errors) {
        Path path = distributionFile();
        return Files.notExists(path)
                ? Optional.empty()
                : SourceFile.read(path, errors)
                        .flatMap(file -> read(file, DistributionSchema.SCHEMA, errors))
                        .flatMap(tree ->
                                DistributionSchema.SCHEMA.decode(tree, new YamlDecodeCursor(errors, ownFile())));
    }
}
