package org.bolabaden.outrider.core.config.load;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.load.services.RegistrySchema;
import org.bolabaden.outrider.core.config.load.settings.DistributionSchema;
import org.bolabaden.outrider.core.config.load.settings.NodeSettingsSchema;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.core.config.yaml.YamlNode;
import org.bolabaden.outrider.core.config.yaml.YamlReader;

/** The kinds of YAML file in a configuration directory. */
public enum ConfigFileKind {
    SERVICES,
    WATCHER,
    DISTRIBUTION;

    /** Returns where Outrider looks for the file of this kind. */
    public Path in(Path directory) {
        return directory.resolve(name().toLowerCase(Locale.ROOT) + ".yaml");
    }

    /** Returns the kind whose usual name the file has. */
    public static Optional<ConfigFileKind> named(Path file) {
        return Stream.of(values())
                .filter(kind -> file.endsWith(kind.in(Path.of(""))))
                .findFirst();
    }

    /** Tells a file's kind by its name, or else by the kind that knows most of its keys. In doubt it is a registry. */
    public static ConfigFileKind of(Path file) {
        return named(file).orElseGet(() -> {
            Set<String> keys = keys(file);
            return Stream.of(values())
                    .reduce(SERVICES, (best, kind) -> kind.known(keys) > best.known(keys) ? kind : best);
        });
    }

    private long known(Set<String> keys) {
        FixedKeyMappingSchema<?> schema = switch (this) {
            case SERVICES -> RegistrySchema.ROOT;
            case WATCHER -> NodeSettingsSchema.SCHEMA;
            case DISTRIBUTION -> DistributionSchema.SCHEMA;
        };
        return schema.keys().stream().map(Key::name).filter(keys::contains).count();
    }

    private static Set<String> keys(Path file) {
        ErrorCollector reportedByTheLoad = new ErrorCollector();
        Optional<YamlNode> tree = SourceFile.read(file, reportedByTheLoad)
                .flatMap(new YamlReader(reportedByTheLoad, KnownConfigKeys::has)::read);
        return tree.orElse(null) instanceof YamlNode.Mapping mapping
                ? mapping.entries().stream().map(entry -> entry.key().text()).collect(Collectors.toSet())
                : Set.of();
    }
}
