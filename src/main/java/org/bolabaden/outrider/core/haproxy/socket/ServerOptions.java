package org.bolabaden.outrider.core.haproxy.socket;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options that say how a server of haproxy.cfg is reached and checked: those of {@code default-server}, then those
 * of its own line. Pure.
 *
 * <p>Options that {@code add server} neither takes nor needs are left out: name resolution (an added server has an
 * address), the weight, the state and the id.
 *
 * @param arguments each option's arguments, by its name; a repeated option replaces the earlier one, as in HAProxy
 */
public record ServerOptions(Map<String, List<String>> arguments) {
    private static final Set<String> WITH_ARGUMENT = Set.of("""
        addr agent-addr agent-inter agent-port agent-send alpn ca-file check-alpn check-pool-conn-name
        check-proto check-sni ciphers ciphersuites client-sigalgs cookie crl-file crt curves downinter
        error-limit fall fastinter guid hash-key id idle-ping init-addr init-state inter interface
        log-bufsize log-proto max-reuse maxconn maxqueue minconn namespace npn observe on-error
        on-marked-down on-marked-up pool-conn-name pool-low-conn pool-max-conn pool-purge-delay port proto
        proxy-v2-options redir resolve-net resolve-opts resolve-prefer resolvers rise shard sigalgs
        slowstart sni socks4 source ssl-max-ver ssl-min-ver track usesrc verify verifyhost weight ws
        """.split("\\s+"));
    private static final Set<String> NOT_NEEDED =
            Set.of("init-addr resolvers resolve-prefer resolve-net resolve-opts weight id guid disabled enabled stick"
                    .split(" "));
    // These options switch off a feature that is on by default; any other "no-…" cancels an option of default-server.
    private static final Set<String> OFF = Set.of(
            "no-ssl-reuse no-tls-tickets no-renegotiate no-sslv3 no-tlsv10 no-tlsv11 no-tlsv12 no-tlsv13".split(" "));
    // The characters that are safe on the runtime socket. Spaces, ';' and quotes need escapes that differ by version,
    // and '$' starts a variable.
    private static final Pattern SENDABLE = Pattern.compile("[A-Za-z0-9_.:/@,()%\\[\\]=+*{}?~^!&|-]+");

    /** The options of a plain server. HAProxy's own check is slow, because it is only a safety net beneath ours. */
    public static final ServerOptions PLAIN = of(List.of("check", "inter", "10s", "fall", "3", "rise", "2"));

    public ServerOptions {
        arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
    }

    /** Parses the words after a server's address; those of {@code default-server} must come first. */
    public static ServerOptions of(List<String> words) {
        Map<String, List<String>> options = new LinkedHashMap<>();
        for (int i = 0; i < words.size(); i++) {
            String name = words.get(i);
            boolean more = WITH_ARGUMENT.contains(name) && i + 1 < words.size();
            put(options, name, more ? List.of(words.get(++i)) : List.of());
        }
        options.keySet().removeAll(NOT_NEEDED);
        return new ServerOptions(options);
    }

    /** {@code no-check} takes back a {@code check} of {@code default-server}, and the other way round. */
    private static void put(Map<String, List<String>> options, String name, List<String> values) {
        String opposite = name.startsWith("no-") ? name.substring(3) : "no-" + name;
        boolean says = !name.startsWith("no-") || OFF.contains(name);
        if (options.remove(opposite) == null && says) {
            options.put(name, values);
        }
    }

    /** Returns an option of this server as haproxy.cfg writes it, such as {@code maxconn 100}. */
    public String text(String option) {
        return String.join(
                " ",
                Stream.concat(Stream.of(option), arguments.getOrDefault(option, List.of()).stream())
                        .toList());
    }

    public boolean has(String option) {
        return arguments.containsKey(option);
    }

    public ServerOptions without(String option) {
        Map<String, List<String>> others = new LinkedHashMap<>(arguments);
        others.remove(option);
        return new ServerOptions(others);
    }

    /** Returns a copy with the option's value changed, if the option is present. */
    public ServerOptions with(String option, UnaryOperator<String> value) {
        Map<String, List<String>> changed = new LinkedHashMap<>(arguments);
        changed.computeIfPresent(option, (name, old) -> old.stream().map(value).toList());
        return new ServerOptions(changed);
    }

    /** Returns true if all options can be sent over the runtime socket without escaping. */
    public boolean sendable() {
        return arguments.entrySet().stream()
                .allMatch(option -> SENDABLE.matcher(option.getKey()).matches()
                        && option.getValue().stream()
                                .allMatch(value -> SENDABLE.matcher(value).matches()));
    }

    /** Returns the options as a server line of haproxy.cfg has them. */
    @Override
    public String toString() {
        return arguments.keySet().stream().map(this::text).collect(Collectors.joining(" "));
    }
}
