package org.bolabaden.outrider.cli.edit;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.HostName;

/**
 * A word of a setting that may be an address, in the spellings of Traefik, HAProxy and Outrider. It has no user,
 * password or path of a URL, so it may be shown. Pure.
 *
 * @param host in lower case and without brackets; empty if only a port is written; the path for a UNIX socket
 * @param port empty if neither the word nor its scheme has one
 */
record WrittenAddress(String host, String port) {
    private static final Pattern SEPARATORS = Pattern.compile("[\\s,;=\"'`(){}<>]+");
    private static final Pattern SOCKET = Pattern.compile("(?:unix:(?://)?|(?:unix|abnsz?|uxst|uxdg)@)(.+)");
    private static final Pattern FAMILY = Pattern.compile("^(ipv[46]|(tcp|udp|quic)[46]?)@");
    private static final Pattern ADDRESS = Pattern.compile(
            "\\[?(?:(?<scheme>[a-z][\\w+.-]*)://)?(?<user>[^/]*@)?"
                    + "(?:\\[(?<v6>[0-9a-f:.]+)(?:%\\w+)?]|(?<host>[\\w.*-]*))(?::(?<port>[0-9]*)(?:-[0-9]+)?)?(?<rest>[/?#].*|])?");

    static List<WrittenAddress> in(String value) {
        return Stream.of(SEPARATORS.split(value.toLowerCase(Locale.ROOT)))
                .flatMap(word -> of(FAMILY.matcher(word).replaceFirst("")).stream())
                .toList();
    }

    private static Optional<WrittenAddress> of(String word) {
        Matcher socket = SOCKET.matcher(word);
        if (socket.matches()) {
            return Optional.of(socket(socket.group(1)));
        }
        Matcher parts = ADDRESS.matcher(word);
        return parts.matches() ? of(parts) : withoutBrackets(word);
    }

    private static Optional<WrittenAddress> of(Matcher parts) {
        String scheme = Objects.requireNonNullElse(parts.group("scheme"), "");
        String host = Objects.requireNonNullElse(parts.group("v6"), parts.group("host"));
        String port = Objects.requireNonNullElse(parts.group("port"), "");
        boolean bare = scheme.isEmpty() && port.isEmpty();
        // These are a mail address, a range of addresses, and a path.
        if (bare
                && (parts.group("user") != null
                        || Objects.requireNonNullElse(parts.group("rest"), "").startsWith("/"))) {
            return Optional.empty();
        }
        if (port.isEmpty() && scheme.matches("https?")) {
            port = scheme.equals("http") ? "80" : "443";
        }
        // A number or a version is no address, although the C library would read it as one.
        boolean number = scheme.isEmpty() && host.matches("[0-9][0-9a-fx.]*") && !HostName.isAddress(host);
        return number || (host.isEmpty() && port.isEmpty())
                ? Optional.empty()
                : Optional.of(new WrittenAddress(host.replaceFirst("^\\*$|\\.$", ""), port));
    }

    /** HAProxy takes what follows the last colon for the port. */
    private static Optional<WrittenAddress> withoutBrackets(String word) {
        int colon = word.lastIndexOf(':');
        if (colon > 0 && HostName.isIpv6(word.substring(0, colon))) {
            return Optional.of(new WrittenAddress(word.substring(0, colon), word.substring(colon + 1)));
        }
        return Optional.of(new WrittenAddress(word, "")).filter(_ -> HostName.isIpv6(word));
    }

    static WrittenAddress socket(String path) {
        return new WrittenAddress(path.startsWith("/") ? path : "@" + path, "");
    }

    boolean isSocket() {
        return host.startsWith("/") || host.startsWith("@");
    }

    /** Returns true if a program that listens here gets the connections to that address of the loopback. */
    boolean takes(WrittenAddress target) {
        String targetHost = target.host.replaceFirst("^(localhost)?$", "127.0.0.1");
        return port.equals(target.port)
                && (host.replace("localhost", "127.0.0.1").equals(targetHost)
                        || (host.matches("|0\\.0\\.0\\.0|::") && targetHost.matches("127\\.0\\.0\\.1|::1")));
    }

    @Override
    public String toString() {
        if (port.isEmpty()) {
            return host;
        }
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
