package org.bolabaden.outrider.cli.checktraefik;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * The directory of Traefik's file provider, into which Outrider writes. It is the one that Traefik has, if that is on
 * the host. Otherwise Traefik gets a directory of Outrider's, and the user's single files are mounted into that.
 *
 * @param onHost where it is on the host, now or once Traefik has what it lacks
 * @param mounted the host's files that Traefik sees in it by mounts of their own, by their path below it
 */
record FileProviderDirectory(Path onHost, Map<Path, Path> mounted) {
    // Not below /etc/traefik: Docker cannot make a mount point in a directory that is mounted read-only.
    private static final Path NEW = Path.of("/outrider");

    /**
     * Chooses the directory for Outrider's files, and adds to {@code changes} what Traefik needs to read it.
     *
     * @param spare the directory on the host to use if Traefik has none there
     */
    static FileProviderDirectory find(
            TraefikContainer traefik, TraefikConfigTree settings, Path spare, RequiredTraefikChanges changes)
            throws TraefikInspectionException {
        TraefikConfigTree provider = settings.at("providers", "file");
        String directory = provider.at("directory").text();
        FileProviderDirectory found = directory.isEmpty()
                ? ofFile(traefik, provider.at("filename").text(), spare, changes)
                : ofDirectory(traefik, traefik.resolve(directory), spare, changes);
        if (provider.at("watch").text().matches("(?i)0|f|false")) {
            changes.settings.add(RequiredTraefikSetting.on("providers", "file", "watch"));
        }
        return found;
    }

    private static FileProviderDirectory ofDirectory(
            TraefikContainer traefik, Path directory, Path spare, RequiredTraefikChanges changes)
            throws TraefikInspectionException {
        Map<Path, Path> mounted = new TreeMap<>();
        traefik.mounts().stream()
                .filter(mount ->
                        mount.target().startsWith(directory) && !mount.target().equals(directory))
                .forEach(mount ->
                        mount.source().ifPresent(source -> mounted.put(directory.relativize(mount.target()), source)));
        if (traefik.mountOf(directory).isPresent()) {
            return new FileProviderDirectory(onHost(traefik, directory), mounted);
        }
        if (mounted.isEmpty()) {
            changes.before.add("docker cp " + traefik + ":" + directory + "/. " + spare);
        }
        changes.mounts.add(spare + ":" + directory);
        return new FileProviderDirectory(spare, mounted);
    }

    /**
     * Plans a new directory for a Traefik that reads a single file or none. Traefik cannot read both a file and a
     * directory, so the file is mounted or copied into the new one. The file's own directory is not used: it may have
     * files that are not for Traefik.
     */
    private static FileProviderDirectory ofFile(
            TraefikContainer traefik, String filename, Path spare, RequiredTraefikChanges changes)
            throws TraefikInspectionException {
        changes.settings.add(RequiredTraefikSetting.text(NEW.toString(), "providers", "file", "directory"));
        changes.mounts.add(spare + ":" + NEW);
        if (filename.isEmpty()) {
            return new FileProviderDirectory(spare, Map.of());
        }
        changes.removals.add(List.of("providers", "file", "filename"));
        Path file = traefik.resolve(filename);
        if (traefik.mountOf(file).isEmpty()) {
            changes.before.add("docker cp " + traefik + ":" + file + " " + spare);
            return new FileProviderDirectory(spare, Map.of());
        }
        Path name = Optional.ofNullable(file.getFileName()).orElse(file);
        Path source = onHost(traefik, file);
        changes.mounts.add(source + ":" + NEW.resolve(name) + ":ro");
        return new FileProviderDirectory(spare, Map.of(name, source));
    }

    private static Path onHost(TraefikContainer traefik, Path path) throws TraefikInspectionException {
        return traefik.onHost(path)
                .orElseThrow(() -> new TraefikInspectionException(path + " of " + traefik
                        + " is in a tmpfs or in a volume whose driver is not 'local', where Outrider cannot write:"
                        + " mount a directory of the host there"));
    }
}
