package org.bolabaden.outrider.registry.load;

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
import org.bolabaden.outrider.registry.DistributionSettings;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.registry.Loopback;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.secret.Writers;

/**
 * What is open to people who may have no business there: each line says which setting, what it lets whom do, and what to do
 * about it. Pure but for what it is told of the machine's files.
 */
public final class AccessAdvice {
    private final NodeSettings settings;
    private final List<String> lines = new ArrayList<>();

    private AccessAdvice(NodeSettings settings) {
        this.settings = settings;
    }

    /** What the files say by themselves: who reaches this node's interface, and what comes from elsewhere. */
    public static List<String> of(NodeSettings settings, Registry registry, DistributionSettings distribution) {
        AccessAdvice advice = new AccessAdvice(settings);
        advice.lookAtInterface();
        advice.lookAtPeers(registry);
        advice.lookAtForwardedHeaders();
        if (distribution.method() != DistributionSettings.Method.NONE
                && settings.registryMay().isEmpty()) {
            advice.say(
                    "registry_may",
                    "is not set, so that whoever may change the registry where it comes from (distribution.yaml, method: "
                            + distribution.method().key()
                            + ") may run commands and read files on this node; expected 'registry_may: nothing' in watcher.yaml,"
                            + " or what the registry needs");
        }
        if (distribution.method() == DistributionSettings.Method.PEERS
                && settings.peers().tokenFile().isEmpty()) {
            advice.say(
                    "peers.token_file",
                    "is not set, so the registry does not travel (distribution.yaml, method: peers); expected a file with the"
                            + " same token on all nodes: openssl rand -hex 32");
        }
        return advice.lines;
    }

    private void lookAtInterface() {
        NodeSettings.Api api = settings.api();
        if (api.tokenFile().isPresent()) {
            return;
        }
        if (!api.hosts().isEmpty()) {
            say(
                    "api.token_file",
                    "is not set, and api.hosts has names for a reverse proxy, so that a token is all that could tell an operator"
                            + " who comes by it from a visitor; expected a file with a token");
        } else if (isReachedByOthers()) {
            say(
                    "api.token_file",
                    "is not set, so that every user of this machine may drain and reload at " + api.listen()
                            + "; expected a file with a token");
        }
    }

    private void lookAtPeers(Registry registry) {
        NodeSettings.Peers peers = settings.peers();
        boolean vouched = peers.tokenFile().isPresent()
                || settings.api().tls().flatMap(NodeSettings.ApiTls::clientCa).isPresent();
        boolean alone = peers.list().isEmpty()
                && registry.nodes().keySet().stream().allMatch(node -> registry.isSelf(node, settings.node()));
        if (vouched || peers.store().isPresent()) {
            return;
        }
        if (settings.api().readTokenFile().isPresent()) {
            say(
                    "peers.token_file",
                    "is not set, so that what peers are told (/api/v1/local) is read without the token of api.read_token_file;"
                            + " expected a file with a token that is the same on all nodes");
        } else if (!alone && isReachedByOthers()) {
            say(
                    "peers.token_file",
                    "is not set, so that any program that answers at another node's address can drain backends here"
                            + (settings.discovery().isPresent()
                                    ? ". With discovery it can also claim host names and get their visitors, or have routes refused"
                                    : "")
                            + "; expected a file with a token that is the same on all nodes");
        }
    }

    private void lookAtForwardedHeaders() {
        if (settings.haproxy().trustedProxies().isEmpty()
                && settings.templates().stream()
                        .anyMatch(template -> template.input().equals("builtin:haproxy-http"))) {
            say(
                    "haproxy.trusted_proxies",
                    "is not set, so that any visitor can give applications a false address in X-Forwarded-For or X-Real-Ip,"
                            + " and pass their address lists; expected the addresses of the proxies in front of HAProxy, or []");
        }
    }

    private boolean isReachedByOthers() {
        String host = settings.api().listen().host();
        return HostName.isAddress(host) ? !InetAddress.ofLiteral(host).isLoopbackAddress() : !Loopback.has(host);
    }

    /**
     * What can be exchanged by others, each place once.
     *
     * @param files that Outrider goes by, besides those that the settings name
     * @param writers of a path; empty: who should be
     */
    public static List<String> ofFiles(
            NodeSettings settings,
            Registry registry,
            Collection<Path> files,
            Function<Path, Optional<Writers>> writers) {
        AccessAdvice advice = new AccessAdvice(settings);
        Set<Path> told = new HashSet<>();
        Look look = (setting, path, consequence) -> writers.apply(path)
                .filter(open -> told.add(open.at()))
                .ifPresent(open -> advice.say(
                        setting,
                        open.at() + " can be written by " + open.who() + ", which is enough to " + consequence
                                + "; expected " + open.remedy()));
        files.forEach(file -> look.at("configuration", file, "decide what this node serves and runs"));
        settings.templates().stream()
                .map(NodeSettings.Template::input)
                .filter(Predicate.not(input -> input.startsWith(TemplateSchema.BUILTIN)))
                .forEach(input -> look.at("templates", Path.of(input), "write the proxies' configuration"));
        for (Map.Entry<String, Path> secret : SecretPaths.of(settings, registry).entrySet()) {
            // A secret that others may write themselves is refused, and told elsewhere.
            Path directory = secret.getValue().toAbsolutePath().resolveSibling("");
            look.at(secret.getKey(), directory, "exchange the secret");
        }
        settings.rights()
                .readFilesIn()
                .orElse(List.of())
                .forEach(place ->
                        look.at("registry_may.read_files_in", place, "have the registry read other files, by links"));
        look.at("state_dir", settings.stateDir(), "change what is served after a restart");
        return advice.lines;
    }

    /** Looks at who may write a path. */
    @FunctionalInterface
    private interface Look {
        void at(String setting, Path path, String consequence);
    }

    /**
     * HAProxy's sockets that anybody may speak to.
     *
     * @param isForEverybody whether the UNIX socket there is
     */
    public static List<String> ofSockets(NodeSettings settings, Predicate<Path> isForEverybody) {
        AccessAdvice advice = new AccessAdvice(settings);
        NodeSettings.Haproxy haproxy = settings.haproxy();
        haproxy.socket().ifPresent(socket -> advice.look("haproxy.socket", socket, isForEverybody));
        haproxy.masterSocket().ifPresent(socket -> advice.look("haproxy.master_socket", socket, isForEverybody));
        return advice.lines;
    }

    private void look(String setting, String socket, Predicate<Path> isForEverybody) {
        boolean path = HaproxySchema.isPath(socket);
        if (!path || isForEverybody.test(Path.of(socket))) {
            say(
                    setting,
                    socket + " is open to everybody " + (path ? "on this machine" : "who reaches it")
                            + ", which is enough to take every service down; expected a UNIX socket with 'mode 660'");
        }
    }

    private void say(String setting, String what) {
        lines.add(setting + ": " + what);
    }
}
