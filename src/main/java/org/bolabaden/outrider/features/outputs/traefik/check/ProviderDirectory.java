package org.bolabaden.outrider.features.outputs.traefik.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.features.fleet.traefik.DynamicConfigFileReader;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.files.UnicodeText;

/**
 * The other files that Traefik reads beside one file.
 *
 * @param files the readable files; for an output that is about to be written, its new content
 * @param complete false if an unreadable file may define more
 */
record ProviderDirectory(List<DynamicConfigFile> files, boolean complete) {
    ProviderDirectory {
        files = List.copyOf(files);
    }

    /**
     * Reads the other files in and below a file's directory.
     *
     * @param candidates the new content of the outputs that are about to be written, this file among them
     * @param outputs the files that are about to be replaced, whose present content is ignored
     */
    static ProviderDirectory of(Path file, List<DynamicConfigFile> candidates, Set<Path> outputs) {
        Path directory = Optional.ofNullable(file.getParent()).orElse(file);
        List<DynamicConfigFile> files = new ArrayList<>(candidates.stream()
                .filter(other -> !other.path().equals(file) && other.path().startsWith(directory))
                .toList());
        boolean complete = true;
        try {
            for (Path path : files(directory)) {
                // Skip the files about to be replaced, and Outrider's file of certificates and keys, which defines
                // nothing that another file can refer to.
                if (!outputs.contains(path) && !path.endsWith(CertificatePaths.TRAEFIK_FILE)) {
                    complete &= add(path, files);
                }
            }
        } catch (IOException | UncheckedIOException unreadable) {
            complete = false;
        }
        return new ProviderDirectory(files, complete);
    }

    /** Returns the files that Traefik reads in a directory, sorted. */
    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> paths =
                Files.exists(directory) ? Files.walk(directory, DynamicConfigFileReader.MAX_DEPTH) : Stream.empty()) {
            return paths.filter(DynamicConfigFileReader::isProvided)
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    private static boolean add(Path path, List<DynamicConfigFile> files) throws IOException {
        if (path.toString().toLowerCase(Locale.ROOT).endsWith(".toml")) {
            return false;
        }
        String text = UnicodeText.of(FileContent.of(path).bytes());
        Optional<DynamicConfigFile> read = DynamicConfigFile.read(path, text, new ConfigFileErrors(path));
        read.ifPresent(files::add);
        return read.isPresent();
    }
}
