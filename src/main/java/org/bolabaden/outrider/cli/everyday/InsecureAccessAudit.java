package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.warnings.InsecureAccessWarnings;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.secret.FileOwnership;
import org.bolabaden.outrider.support.secret.PathWritableByOtherUsers;

/**
 * Checks this machine for files, sockets and listeners that are open to too many users. {@link InsecureAccessWarnings}
 * has the rules.
 */
final class InsecureAccessAudit {
    private InsecureAccessAudit() {}

    /**
     * Returns one warning for each of them.
     *
     * @param where the directory or file being checked; a single file may lie anywhere, so only sockets are checked for
     *     it
     */
    static List<String> lines(Path where, ConfigurationDirectory directory, NodeSettings settings, Registry registry)
            throws ConfigurationException {
        List<String> lines = new ArrayList<>();
        if (Files.isDirectory(where)) {
            Set<Integer> trusted = groups(settings.stateDir());
            Set<Path> read = new TreeSet<>(directory.watched());
            read.removeIf(Files::notExists);
            read.add(where);
            lines.addAll(
                    InsecureAccessWarnings.of(settings, directory.distribution().orElse(DistributionSettings.NONE)));
            lines.addAll(InsecureAccessWarnings.ofFiles(settings, registry, read, path -> writers(path, trusted)));
        }
        lines.addAll(InsecureAccessWarnings.ofSockets(
                settings,
                socket -> PathWritableByOtherUsers.isForEverybody(
                        FileOwnership.of(socket), FileOwnership.above(socket))));
        return lines;
    }

    private static Optional<PathWritableByOtherUsers> writers(Path path, Set<Integer> trusted) {
        return PathWritableByOtherUsers.of(FileOwnership.of(path), FileOwnership.above(path), trusted);
    }

    /**
     * Returns the trusted groups: Outrider's, which owns the state directory, and that of the user who runs the
     * command.
     */
    private static Set<Integer> groups(Path state) {
        Set<Integer> groups = new HashSet<>();
        for (Path of : List.of(state, Path.of("/proc/self"))) {
            try {
                if (Files.getAttribute(of, "unix:gid") instanceof Integer group) {
                    groups.add(group);
                }
            } catch (IOException | UnsupportedOperationException unknown) {
                // A group that cannot be determined is not trusted.
            }
        }
        return groups;
    }
}
