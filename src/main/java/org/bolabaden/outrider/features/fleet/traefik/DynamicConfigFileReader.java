package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.files.FileContent;

/** Reads the user's files in the directories to which Outrider writes for Traefik. Not thread-safe. */
public final class DynamicConfigFileReader {
    /** Traefik descends into subdirectories without a limit, but no real directory of configurations is deeper. */
    public static final int MAX_DEPTH = 8;

    private static final Set<String> OWN_FILES = Stream.concat(
                    Stream.of(CertificatePaths.TRAEFIK_FILE),
                    Stream.of(OutriderOwnedRouterFile.values()).map(OutriderOwnedRouterFile::fileName))
            .collect(Collectors.toUnmodifiableSet());

    private Map<Path, Optional<String>> texts = Map.of();
    private TraefikConfig config = TraefikConfig.EMPTY;
    private List<UserDynamicFile> each = List.of();

    /**
     * Returns the configuration that the user's files define now. They are parsed again only if one has changed.
     *
     * @param stateDir holds earlier versions of Outrider's own files, and may lie below their directory
     */
    TraefikConfig read(List<Template> templates, Path stateDir) {
        Path history = Template.historyIn(stateDir).toAbsolutePath().normalize();
        Map<Path, Optional<String>> now = new LinkedHashMap<>();
        ofOthers(templates).stream()
                .filter(file -> !file.startsWith(history))
                .forEach(file -> now.put(file, text(file)));
        if (!now.equals(texts)) {
            texts = now;
            Map<Path, TraefikConfig> parsed = new LinkedHashMap<>();
            now.forEach((file, text) -> parsed.put(file, parse(file, text)));
            config = parsed.values().stream().reduce(TraefikConfig.EMPTY, TraefikConfig::with);
            each = parsed.entrySet().stream()
                    .flatMap(file -> now.getOrDefault(file.getKey(), Optional.empty()).stream()
                            .map(text -> UserDynamicFile.of(file.getKey(), text, file.getValue())))
                    .toList();
        }
        return config;
    }

    /** Returns the files of the last reading that could be opened. */
    List<UserDynamicFile> each() {
        return each;
    }

    private static TraefikConfig parse(Path file, Optional<String> text) {
        return text.map(known -> FileConfigParser.read(file.toString(), known))
                .orElseGet(() -> FileConfigParser.unopened(file.toString()));
    }

    /** Returns the file's text; empty if the file cannot be opened. */
    private static Optional<String> text(Path file) {
        try {
            return Optional.of(new String(FileContent.of(file).bytes(), StandardCharsets.UTF_8));
        } catch (NoSuchFileException removed) {
            return Optional.of("");
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** The files that built-in templates write for Traefik. */
    static List<Path> outputs(List<Template> templates) {
        return traefikOutputs(templates.stream().filter(Template::isBuiltinOrCopy));
    }

    private static List<Path> traefikOutputs(Stream<Template> templates) {
        return templates
                .filter(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK)
                .map(template -> template.output().toAbsolutePath().normalize())
                .toList();
    }

    /** Returns the files beside the outputs that Outrider did not write. */
    static List<Path> ofOthers(List<Template> templates) {
        return ofOthers(templates, _ -> {});
    }

    /**
     * Returns the files beside the rendered ones that Outrider did not write.
     *
     * @param deciding gets each other path whose change may change the result: the directories, and the links that
     *     lead to no file
     */
    static List<Path> ofOthers(List<Template> templates, Consumer<Path> deciding) {
        List<Path> builtin = outputs(templates);
        List<Path> ours = builtin.isEmpty() ? traefikOutputs(templates.stream()) : builtin;
        return ours.stream()
                .map(Path::getParent)
                .distinct()
                .flatMap(directory -> files(directory, 1, deciding))
                .filter(file -> !ours.contains(file) && !OWN_FILES.contains(String.valueOf(file.getFileName())))
                .distinct()
                .toList();
    }

    /**
     * Returns the other files that Traefik reads together with that output, except Outrider's small files and its
     * history.
     */
    public static List<Path> beside(Path output, Path stateDir) {
        Path own = output.toAbsolutePath().normalize();
        Path history = Template.historyIn(stateDir).toAbsolutePath().normalize();
        return files(own.resolveSibling(""), 1, _ -> {})
                .filter(file -> !file.equals(own)
                        && !file.startsWith(history)
                        && !OWN_FILES.contains(String.valueOf(file.getFileName())))
                .toList();
    }

    /** Returns true if Traefik's file provider reads a file of this name. */
    public static boolean isProvided(Path path) {
        String name = String.valueOf(path.getFileName()).toLowerCase(Locale.ROOT);
        return name.endsWith(".yaml") || name.endsWith(".yml") || name.endsWith(".toml");
    }

    /** A directory that cannot be listed is returned like a file, and so counts as unreadable. */
    private static Stream<Path> files(Path directory, int depth, Consumer<Path> deciding) {
        deciding.accept(directory);
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> listing = Files.newDirectoryStream(directory)) {
            listing.forEach(entries::add);
        } catch (NoSuchFileException | NotDirectoryException absent) {
            return Stream.empty();
        } catch (IOException | DirectoryIteratorException unreadable) {
            return Stream.of(directory);
        }
        Collections.sort(entries);
        List<Path> found = new ArrayList<>();
        for (Path entry : entries) {
            if (isProvided(entry) && Files.isRegularFile(entry)) {
                found.add(entry);
            } else if (depth < MAX_DEPTH && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                files(entry, depth + 1, deciding).forEach(found::add);
            } else if (isProvided(entry)) {
                deciding.accept(entry);
            }
        }
        return found.stream();
    }
}
