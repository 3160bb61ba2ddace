package org.bolabaden.outrider.core.haproxy.sync;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.haproxy.desired.BackendServerLines;
import org.bolabaden.outrider.core.haproxy.desired.BackendServerLines.Line;
import org.bolabaden.outrider.core.haproxy.socket.ServerOptions;

/**
 * Works out the options of a server that is added at run time, from the other servers of its backend. {@code add
 * server} takes nothing from {@code default-server}, and a mail server that expects the PROXY protocol hangs up on a
 * client that does not speak it. Pure.
 *
 * <p>All other servers must have the same options. Options that belong to one server (its cookie, its TLS name, its
 * check's address) are filled in for the new server. If they cannot be told from shared options, nothing is guessed.
 *
 * @param configured the backend's servers in haproxy.cfg
 * @param ours whether Outrider wrote that file; the plan then decides which server is {@code backup}
 * @param registered the registry's backend for each server that has one, by the server's name in HAProxy
 * @param added the backend to add
 * @param address the new server's address
 */
record NewServerOptionsResolver(
        BackendServerLines configured, boolean ours, Map<String, Backend> registered, Backend added, String address) {
    private static final String NAME = "\u0001name";
    private static final String ADDRESS = "\u0001address";
    private static final String TLS_NAME = "\u0001tls";
    private static final Set<String> TLS_NAMES = Set.of("sni", "check-sni", "verifyhost");
    private static final Set<String> ADDRESSES = Set.of("addr", "agent-addr");

    ServerConnectionOptions resolve() {
        Optional<Line> own = configured.servers().stream()
                .filter(line -> line.name().equals(added.id().serverName()))
                .findFirst();
        if (own.isPresent()) {
            return sendable(own.get().options());
        }
        List<Line> alike = configured.servers().stream().filter(this::alike).toList();
        if (alike.isEmpty()) {
            return configured.servers().isEmpty()
                    ? alone()
                    : new ServerConnectionOptions.Unknown(
                            "the backend has no server" + " with the same URL scheme to copy them from",
                            ServerOptions.PLAIN);
        }
        List<ServerOptions> patterns = alike.stream().map(this::pattern).toList();
        ServerOptions options = filled(patterns.getFirst());
        if (configured.conditional()) {
            return new ServerConnectionOptions.Unknown("the other servers' options depend on an .if", options);
        }
        for (int i = 1; i < patterns.size(); i++) {
            if (!patterns.get(i).equals(patterns.getFirst())) {
                return new ServerConnectionOptions.Unknown(difference(alike, patterns, i), options);
            }
        }
        return notItsOwn(patterns.getFirst(), patterns.size())
                .<ServerConnectionOptions>map(option -> new ServerConnectionOptions.Unknown(
                        "'" + option + "' of " + alike.getFirst().name() + " may apply only to that server", options))
                .orElseGet(() -> sendable(options));
    }

    /** Returns the options for the first server of a backend, which can only come from {@code default-server}. */
    private ServerConnectionOptions alone() {
        ServerOptions defaults = ServerOptions.of(configured.defaults());
        ServerOptions options = defaults.has("check")
                ? defaults
                : ServerOptions.of(
                        List.of((ServerOptions.PLAIN + " " + defaults).strip().split(" ")));
        return added.tls() && !defaults.has("ssl")
                ? new ServerConnectionOptions.Unknown(
                        "no default-server line says how its certificate is verified", options)
                : sendable(options);
    }

    private static ServerConnectionOptions sendable(ServerOptions options) {
        return options.sendable()
                ? new ServerConnectionOptions.LikeNeighbours(options)
                : new ServerConnectionOptions.Unknown("an option has a variable, a blank or a quote in it", options);
    }

    private boolean alike(Line line) {
        Backend backend = registered.get(line.name());
        return backend == null
                || (backend.tls() == added.tls()
                        && backend.url().isPresent() == added.url().isPresent());
    }

    /** Returns the line's options, with placeholders for the values that belong to this one server. */
    private ServerOptions pattern(Line line) {
        ServerOptions options = ours ? line.options().without("backup") : line.options();
        options = options.with("cookie", value -> value.equals(line.name()) ? NAME : value);
        for (String option : ADDRESSES) {
            options = options.with(option, value -> value.equals(line.host()) ? ADDRESS : value);
        }
        Backend backend = registered.get(line.name());
        if (backend != null) {
            Pattern name =
                    Pattern.compile("(?<![A-Za-z0-9.-])" + Pattern.quote(tlsName(backend)) + "(?![A-Za-z0-9.-])");
            for (String option : TLS_NAMES) {
                options = options.with(option, value -> name.matcher(value).replaceAll(TLS_NAME));
            }
        }
        return options;
    }

    private ServerOptions filled(ServerOptions pattern) {
        ServerOptions options = pattern.with("cookie", value -> added.id().serverName());
        for (String option : ADDRESSES) {
            options = options.with(option, value -> value.equals(ADDRESS) ? address : value);
        }
        for (String option : TLS_NAMES) {
            options =
                    options.with(option, value -> value.replaceAll(TLS_NAME, Matcher.quoteReplacement(tlsName(added))));
        }
        return options;
    }

    private static String tlsName(Backend backend) {
        return backend.backendTls().serverName().orElse(backend.id().endpoint().host());
    }

    /**
     * Finds an option that the new server cannot safely copy from the backend's other servers. Some options always
     * belong to one server; others may, which cannot be told if the backend has only one.
     */
    private static Optional<String> notItsOwn(ServerOptions pattern, int neighbours) {
        return pattern.arguments().entrySet().stream()
                .filter(option -> {
                    String value = String.join(" ", option.getValue());
                    return switch (option.getKey()) {
                        case "cookie" -> !value.equals(NAME);
                        case "track", "redir" -> true;
                        case "addr", "agent-addr" -> neighbours == 1 && !value.equals(ADDRESS);
                        case "sni" -> neighbours == 1 && value.startsWith("str(") && !value.contains(TLS_NAME);
                        case "check-sni", "verifyhost" -> neighbours == 1 && !value.contains(TLS_NAME);
                        default -> false;
                    };
                })
                .map(option -> pattern.text(option.getKey()))
                .findFirst();
    }

    private static String difference(List<Line> lines, List<ServerOptions> patterns, int other) {
        Line first = lines.getFirst();
        Line second = lines.get(other);
        return only(patterns.getFirst(), patterns.get(other))
                .map(option -> differ(first, second, option))
                .or(() -> only(patterns.get(other), patterns.getFirst()).map(option -> differ(second, first, option)))
                .orElse("the other servers' options differ");
    }

    private static String differ(Line one, Line other, String option) {
        return one.name() + " has '" + one.options().text(option) + "' and " + other.name() + " has not";
    }

    /** Returns the name of an option that the other server lacks, or has with another value. */
    private static Optional<String> only(ServerOptions one, ServerOptions other) {
        return one.arguments().entrySet().stream()
                .filter(option -> !option.getValue().equals(other.arguments().get(option.getKey())))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
