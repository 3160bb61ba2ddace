package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An address and a port that a configuration binds.
 *
 * @param host as HAProxy takes it: an address or a name without brackets; {@code *} for all of IPv4, {@code ::} for
 *     IPv6
 * @param ipv6 whether it is to be an IPv6 socket
 * @param port 1 to 65535
 */
public record BindAddress(String host, boolean ipv6, int port) {
    // Larger port ranges are skipped: they are hardly real, and trying them would take some hundred milliseconds.
    private static final int MAX_PORTS = 1_000;
    private static final Pattern BIND = Pattern.compile("\\s*bind\\s+(.*)");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:(ipv4|ipv6|tcp|tcp4|tcp6)@)?(.*):([0-9]{1,5})(?:-([0-9]{1,5}))?");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._:-]*|\\*");
    // Bind lines with these options are skipped: the kernel allows them what it would refuse us, or binds elsewhere.
    private static final Set<String> ELSEWHERE = Set.of("transparent", "namespace", "interface");

    /**
     * Returns the TCP addresses that a configuration binds, except those that depend on HAProxy's environment. An
     * address that several lines share by {@code thread} is listed once.
     */
    public static List<BindAddress> parse(String configuration) {
        List<BindAddress> binds = new ArrayList<>();
        Set<BindAddress> shared = new HashSet<>();
        linesWith("bind", configuration).forEach(line -> {
            Matcher bind = BIND.matcher(line);
            if (bind.matches()) {
                List<String> words = List.of(bind.group(1).strip().split("\\s+"));
                if (words.stream().noneMatch(ELSEWHERE::contains)) {
                    for (String one :
                            words.getFirst().replace("\"", "").replace("'", "").split(",", -1)) {
                        for (BindAddress address : addresses(one)) {
                            if (!words.contains("thread") || shared.add(address)) {
                                binds.add(address);
                            }
                        }
                    }
                }
            }
        });
        return binds;
    }

    private static List<BindAddress> addresses(String text) {
        Matcher matcher = ADDRESS.matcher(text);
        if (text.startsWith("/") || text.indexOf('$') >= 0 || !matcher.matches()) {
            return List.of();
        }
        String family = Optional.ofNullable(matcher.group(1)).orElse("");
        String host = matcher.group(2).replace("[", "").replace("]", "");
        int first = Integer.parseInt(matcher.group(3));
        int last = matcher.group(4) == null ? first : Integer.parseInt(matcher.group(4));
        if (!HOST.matcher(host).matches() || first < 1 || last > 65_535 || last - first >= MAX_PORTS) {
            return List.of();
        }
        boolean ipv6 = host.indexOf(':') >= 0 || family.endsWith("6");
        boolean any = host.isEmpty() || host.equals("*") || host.equals("0.0.0.0") || host.equals("::");
        String plain = any ? (ipv6 ? "::" : "*") : host;
        return IntStream.rangeClosed(first, last)
                .mapToObj(port -> new BindAddress(plain, ipv6, port))
                .toList();
    }

    /** Returns true if this is one address, and not all of a family. */
    public boolean isSpecific() {
        return !host.equals("*") && !host.equals("::");
    }

    /** Returns true if both take connections to one address and port. */
    public boolean overlaps(BindAddress other) {
        return port == other.port
                && ipv6 == other.ipv6
                && (host.equals(other.host) || !isSpecific() || !other.isSpecific());
    }

    /** The address for {@link java.net.InetAddress#getByName}. */
    public String literal() {
        return host.equals("*") ? "0.0.0.0" : host;
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    /** Returns the lines that have the word, without making a string of each of the others. */
    private static List<String> linesWith(String word, String text) {
        List<String> lines = new ArrayList<>();
        for (int at = text.indexOf(word); at >= 0; ) {
            int end = text.indexOf('\n', at) < 0 ? text.length() : text.indexOf('\n', at);
            text.substring(text.lastIndexOf('\n', at) + 1, end).lines().forEach(lines::add);
            at = text.indexOf(word, end);
        }
        return lines;
    }
}
