package org.bolabaden.outrider.core.config.load.warnings;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.settings.HaproxySchema;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.secret.PathWritableByOtherUsers;

/**
 * Warns of settings and files that give access to too many people. Each warning names the setting, who can do what, and
 * the remedy. This class does no I/O; the caller supplies the details about files.
 */
public final class InsecureAccessWarnings {
    private final List<String> lines = new ArrayList<>();

    private InsecureAccessWarnings() {}

    /** Returns the warnings that follow from the configuration alone. */
    public static List<String> of(NodeSettings settings, DistributionSettings distribution) {
        InsecureAccessWarnings warnings = new InsecureAccessWarnings();
        if (distribution.method() == DistributionSettings.Method.PEERS
                && settings.peers().tokenFile().isEmpty()) {
            warnings.warn(
                    "peers.token_file",
                    "is not set, so services.yaml is not shared (distribution.yaml, method: peers); expected a file with the"
                            + " same token on all nodes: openssl rand -hex 32");
        }
        return warnings.lines;
    }

    /**
     * Warns of files and directories that other users can replace, once for each path.
     *
     * @param files the configuration files that Outrider reads, in addition to those that the settings name
     * @param writers returns who can write a path, or empty if only trusted users can
     */
    public static List<String> ofFiles(
            NodeSettings settings,
            Registry registry,
            Collection<Path> files,
            Function<Path, Optional<PathWritableByOtherUsers>> writers) {
        InsecureAccessWarnings warnings = new InsecureAccessWarnings();
        Set<Path> reported = new HashSet<>();
        PathCheck check = (setting, path, consequence) -> writers.apply(path)
                .filter(open -> reported.add(open.at()))
                .ifPresent(open -> warnings.warn(
                        setting,
                        open.at() + " can be written by " + open.who() + ", which is enough to " + consequence
                                + "; expected " + open.remedy()));
        files.forEach(file -> check.at("configuration", file, "decide what this node serves and runs"));
        settings.templates().stream()
                .map(NodeSettings.Template::input)
                .filter(Predicate.not(input -> input.startsWith(NodeSettings.Template.BUILTIN)))
                .forEach(input -> check.at("templates", Path.of(input), "write the proxies' configuration"));
        for (Map.Entry<String, Path> secret :
                SecretFilePaths.of(settings, registry).entrySet()) {
            // Only the directory is checked here. A secret file that others can write is refused and reported
            // elsewhere.
            Path directory = secret.getValue().toAbsolutePath().resolveSibling("");
            check.at(secret.getKey(), directory, "replace the secret");
        }
        settings.rights()
                .readFilesIn()
                .orElse(List.of())
                .forEach(place -> check.at(
                        "registry_may.read_files_in",
                        place,
                        "make services.yaml read other files through" + " symbolic links"));
        check.at("state_dir", settings.stateDir(), "change what is served after a restart");
        return warnings.lines;
    }

    /** Checks who can write a path, and adds a warning with the given consequence. */
    @FunctionalInterface
    private interface PathCheck {
        void at(String setting, Path path, String consequence);
    }

    /**
     * Warns of HAProxy sockets that any user can connect to.
     *
     * @param isForEverybody tests whether the UNIX socket at a path is open to all users
     */
    public static List<String> ofSockets(NodeSettings settings, Predicate<Path> isForEverybody) {
        InsecureAccessWarnings warnings = new InsecureAccessWarnings();
        NodeSettings.Haproxy haproxy = settings.haproxy();
        haproxy.socket().ifPresent(socket -> warnings.checkSocket("haproxy.socket", socket, isForEverybody));
        haproxy.masterSocket()
                .ifPresent(socket -> warnings.checkSocket("haproxy.master_socket", socket, isForEverybody));
        return warnings.lines;
    }

    private void checkSocket(String setting, String socket, Predicate<Path> isForEverybody) {
        boolean path = HaproxySchema.isPath(socket);
        if (!path || isForEverybody.test(Path.of(socket))) {
            warn(
                    setting,
                    socket + " is open to everybody " + (path ? "on this machine" : "who reaches it")
                            + ", which is enough to take every service down; expected a UNIX socket with 'mode 660'");
        }
    }

    private void warn(String setting, String what) {
        lines.add(setting + ": " + what);
    }
}
