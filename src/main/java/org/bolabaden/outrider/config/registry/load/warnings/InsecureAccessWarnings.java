package org.bolabaden.outrider.config.registry.load.warnings;

import java.net.InetAddress;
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
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.load.settings.HaproxySchema;
import org.bolabaden.outrider.config.registry.settings.DistributionSettings;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.LoopbackHostMatcher;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.secret.PathWritableByOtherUsers;

/**
 * Warns of settings and files that give access to too many people. Each warning names the setting, who can do what, and
 * the remedy. This class does no I/O; the caller supplies the details about files.
 */
public final class InsecureAccessWarnings {
    private final NodeSettings settings;
    private final List<String> lines = new ArrayList<>();

    private InsecureAccessWarnings(NodeSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns the warnings that follow from the configuration alone: who can reach this node's API, and what a
     * distributed registry may do.
     */
    public static List<String> of(NodeSettings settings, Registry registry, DistributionSettings distribution) {
        InsecureAccessWarnings warnings = new InsecureAccessWarnings(settings);
        warnings.checkApi();
        warnings.checkPeers(registry);
        
        if (distribution.method() != DistributionSettings.Method.NONE
                && settings.registryMay().isEmpty()) {
            warnings.warn(
                    "registry_may",
                    "is not set, so every user who can change services.yaml at its source (distribution.yaml, method: "
                            + distribution.method().key()
                            + ") may run commands and read files on this node; expected 'registry_may: nothing' in watcher.yaml,"
                            + " or only the permissions that services.yaml needs");
        }
        if (distribution.method() == DistributionSettings.Method.PEERS
                && settings.peers().tokenFile().isEmpty()) {
            warnings.warn(
                    "peers.token_file",
                    "is not set, so services.yaml is not shared (distribution.yaml, method: peers); expected a file with the"
                            + " same token on all nodes: openssl rand -hex 32");
        }
        return warnings.lines;
    }

    private void checkApi() {
        NodeSettings.Api api = settings.api();
        if (api.tokenFile().isPresent()) {
            return;
        }
        if (!api.hosts().isEmpty()) {
            warn(
                    "api.token_file",
                    "is not set, and api.hosts suggests that the API is behind a reverse proxy, where Outrider"
                            + " needs a token to tell an operator from other clients; expected a file with a token");
        } else if (isReachedByOthers()) {
            warn(
                    "api.token_file",
                    "is not set, so every user of this machine may drain and reload at " + api.listen()
                            + "; expected a file with a token");
        }
    }

    private void checkPeers(Registry registry) {
        NodeSettings.Peers peers = settings.peers();
        boolean authenticated = peers.tokenFile().isPresent()
                || settings.api().tls().flatMap(NodeSettings.ApiTls::clientCa).isPresent();
        boolean alone = peers.list().isEmpty()
                && registry.nodes().keySet().stream().allMatch(node -> registry.isSelf(node, settings.node()));
        if (authenticated || peers.store().isPresent()) {
            return;
        }
        if (settings.api().readTokenFile().isPresent()) {
            warn(
                    "peers.token_file",
                    "is not set, so the report for peers (/api/v1/local) can be read without the token of"
                            + " api.read_token_file; expected a file with a token that is the same on all nodes");
        } else if (!alone && isReachedByOthers()) {
            warn(
                    "peers.token_file",
                    "is not set, so any program that answers at another node's address can drain backends here"
                            + (settings.discovery().isPresent()
                                    ? ". With discovery it can also claim host names to receive their traffic,"
                                            + " or make this node reject routes"
                                    : "")
                            + "; expected a file with a token that is the same on all nodes");
        }
    }

    private boolean isReachedByOthers() {
        String host = settings.api().listen().host();
        return HostName.isAddress(host)
                ? !InetAddress.ofLiteral(host).isLoopbackAddress()
                : !LoopbackHostMatcher.has(host);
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
        InsecureAccessWarnings warnings = new InsecureAccessWarnings(settings);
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
        InsecureAccessWarnings warnings = new InsecureAccessWarnings(settings);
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
