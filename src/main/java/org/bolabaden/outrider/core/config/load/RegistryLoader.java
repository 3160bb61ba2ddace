package org.bolabaden.outrider.core.config.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.services.DecodedRegistryFile;
import org.bolabaden.outrider.core.config.load.services.IncludePattern;
import org.bolabaden.outrider.core.config.load.services.RegistryAssembler;
import org.bolabaden.outrider.core.config.load.services.RegistrySchema;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.NonConfigFileDetector;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.core.config.yaml.SourcePosition;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;
import org.bolabaden.outrider.core.config.yaml.YamlDecodeCursor;
import org.bolabaden.outrider.core.config.yaml.YamlFileDecodeOptions;
import org.bolabaden.outrider.core.config.yaml.YamlNode;
import org.bolabaden.outrider.core.config.yaml.YamlReader;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/** Reads services.yaml and everything that it includes, once; each instance is one load. */
public final class RegistryLoader {
    private static final int MAX_FILES = 2_000;
    // The limits of all files together. The largest registry, with a line for each backend, has 2 MiB and 200,000
    // values.
    private static final int MAX_MIB = 32;
    private static final int MAX_VALUES = 3 * YamlReader.MAX_VALUES;

    /** The kind of directory that the registry's files are read from. */
    public enum Origin {
        /** The files are the user's own, in the configuration directory. */
        USER,
        /**
         * The files are a copy of an earlier registry that Outrider saved, beside a file that describes the copy. A
         * missing include is not an error here, because a file that was reached under two names is saved only under
         * the first. The registry's hash shows whether the copy is intact.
         */
        GENERATION;

        /** The name of the extra file that describes a saved generation. */
        public static final String DESCRIPTION = "generation.json";
    }

    private final Origin origin;
    private final Path base;
    private final ErrorCollector errors;
    private final RegistryAssembler assembler;
    private final YamlFileDecodeOptions options;

    private final IncludedFileFinder finder = new IncludedFileFinder();
    private final Set<Path> begun = new HashSet<>();
    private final Set<Path> watched = new TreeSet<>();
    private final TreeMap<String, byte[]> contents = new TreeMap<>();
    private long bytes;
    private long values;

    RegistryLoader(
            Origin origin,
            Path source,
            YamlFileDecodeOptions options,
            RegistryAssembler assembler,
            ErrorCollector errors) {
        this.origin = origin;
        this.base = Optional.ofNullable(source.getParent()).orElse(Path.of(""));
        this.errors = errors;
        this.assembler = assembler;
        this.options = options;
    }

    /**
     * Returns the registry with the bytes that it was read from. The result is valid only if no error was reported.
     *
     * @param earlier an unchanged service keeps its object of that registry, so that later comparisons succeed at once
     */
    LoadedRegistry load(Path source, Registry earlier) {
        read(source, RegistrySchema.ROOT, new ArrayList<>());
        Registry registry = assembler.build(
                ContentHash.of(contents),
                service ->
                        earlier.service(service.name()).filter(service::equals).orElse(service));
        return new LoadedRegistry(registry, base.relativize(source).toString(), contents);
    }

    /** Every file that was read or looked for, and every directory where a further one could match. */
    Set<Path> watched() {
        Set<Path> all = new TreeSet<>(watched);
        all.addAll(finder.directories());
        return all;
    }

    private void read(Path file, FixedKeyMappingSchema<DecodedRegistryFile> schema, List<Path> chain) {
        watched.add(file);
        Optional<SourceFile> source =
                assembler.isTooLarge() || isTooLarge() ? Optional.empty() : open(file, chain.isEmpty());
        if (source.isEmpty()) {
            return;
        }
        begun.add(realPath(file).orElse(file));
        contents.put(base.relativize(file).toString(), source.get().bytes());
        Optional<DecodedRegistryFile> written = decode(source.get(), schema, !chain.isEmpty());
        bytes += source.get().bytes().length;
        if (isTooLarge()) {
            errors.add(
                    SourcePosition.startOf(file),
                    "services.yaml is too large once this file is read, expected at most " + MAX_MIB + " MiB and "
                            + MAX_VALUES + " values in all its files");
            return;
        }
        List<Path> deeper = new ArrayList<>(chain);
        deeper.add(file);
        written.ifPresent(content -> {
            assembler.add(content);
            content.keys().list(RegistrySchema.INCLUDE).forEach(include -> include(file, include, deeper));
        });
    }

    /** A followed HAProxy brings the services, so services.yaml need not exist. */
    private Optional<SourceFile> open(Path file, boolean first) {
        return first && assembler.followsHaproxy() && Files.notExists(file, LinkOption.NOFOLLOW_LINKS)
                ? Optional.of(SourceFile.of(file, "version: 1\n".getBytes(StandardCharsets.UTF_8)))
                : SourceFile.read(file, errors);
    }

    private boolean isTooLarge() {
        return bytes > MAX_MIB << 20 || values > MAX_VALUES;
    }

    private Optional<DecodedRegistryFile> decode(
            SourceFile source, FixedKeyMappingSchema<DecodedRegistryFile> schema, boolean included) {
        ErrorCollector own = new ErrorCollector();
        Optional<YamlNode> tree = new YamlReader(own, options.keys()).read(source);
        Optional<DecodedRegistryFile> written =
                tree.flatMap(read -> schema.decode(read, new YamlDecodeCursor(own, options)));
        values += tree.map(YamlNode::size).orElse(0);
        if (!own.none()
                && (included
                        ? NonConfigFileDetector.isNoPartOf(schema, source, tree)
                        : tree.filter(read -> NonConfigFileDetector.is(read, schema))
                                .isPresent())) {
            errors.add(
                    SourcePosition.startOf(source.path()),
                    "cannot be included in services.yaml, expected " + schema.expected()
                            + (included
                                    ? "; list only service files in 'include', and keep secrets in another directory"
                                    : ""));
        } else {
            errors.addAll(own);
        }
        return written;
    }

    private void include(Path from, ValueWithPosition<String> pattern, List<Path> chain) {
        Path directory = Optional.ofNullable(from.getParent()).orElse(Path.of(""));
        try {
            List<Path> found = finder.find(directory, pattern.value());
            if (found.isEmpty() && !IncludePattern.isGlob(pattern.value()) && origin == Origin.USER) {
                // The missing file is watched, so that it is noticed when it appears.
                watched.add(directory.resolve(pattern.value()).normalize());
                errors.add(
                        pattern,
                        "no such file: " + ConfigExcerptRedactor.name(pattern.value()) + ", expected a file or a glob");
            }
            found.forEach(file -> includeFile(file, pattern, chain));
        } catch (IOException failed) {
            errors.add(
                    pattern,
                    "cannot be looked up: " + failed.getMessage() + ", expected directories that can be listed");
        }
    }

    private void includeFile(Path file, ValueWithPosition<String> pattern, List<Path> chain) {
        if (origin == Origin.GENERATION && file.equals(base.resolve(Origin.DESCRIPTION))) {
            return;
        }
        Optional<Path> real = realPath(file);
        if (real.isEmpty()) {
            watched.add(file);
            errors.add(pattern, "'" + file + "' is a broken symbolic link, expected a file");
        } else if (!real.get().startsWith(realPath(base).orElse(base))) {
            watched.add(file);
            errors.add(pattern, "'" + file + "' leads out of the configuration directory, expected a file inside it");
        } else if (chain.stream().anyMatch(open -> realPath(open).equals(real))) {
            List<String> names =
                    new ArrayList<>(chain.stream().map(Path::toString).toList());
            names.add(file.toString());
            errors.add(
                    pattern, "include cycle: " + String.join(" -> ", names) + ", expected no file to include itself");
        } else if (begun.size() >= MAX_FILES) {
            errors.add(pattern, "more than " + MAX_FILES + " files, expected fewer");
        } else if (!begun.contains(real.get())) {
            read(file, RegistrySchema.INCLUDED, chain);
        }
    }

    private static Optional<Path> realPath(Path path) {
        try {
            return Files.exists(path.toAbsolutePath())
                    ? Optional.of(path.toAbsolutePath().toRealPath())
                    : Optional.empty();
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }
}
