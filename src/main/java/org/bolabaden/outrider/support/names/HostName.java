package org.bolabaden.outrider.support.names;

import java.net.IDN;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Validates hosts. A host is a DNS name (RFC 1123, underscores allowed because Docker's names have them), an IPv4
 * address or an IPv6 address without brackets. Checked by shape alone: a name need not resolve when a file is loaded.
 */
public final class HostName {

    private static final Pattern IPV6_CHARACTERS = Pattern.compile("[0-9A-Fa-f:.]{2,45}");

    // IDN takes symbols, and turns a sharp s into ss and a final sigma into a sigma, which gives another host.
    private static final Pattern UNCONVERTED =
            Pattern.compile("[\u00df\u03c2[^\\p{ASCII}\\p{L}\\p{M}\\p{Nd}\u00b7\u3002\uff0e]]");
    private static final int FIRST_BEYOND_ASCII = 128;
    private static final int MAX_SHOWN = 100;
    private static final int MAX_NAME = 253;
    private static final int MAX_LABEL = 63;

    private HostName() {}

    /** Whether the string is a DNS name or an IP address by shape. */
    public static boolean isValid(String host) {
        if (isIpv6(host)) {
            return true;
        }
        // Text of only digits and dots must be a full IPv4 address, because a resolver would read 10.1 as 10.0.0.1.
        return isDigitsAndDots(host) ? isIpv4(host) : isName(host);
    }

    // These tests use no regular expressions, which took a fifth of the time to load a registry.
    private static boolean isDigitsAndDots(String host) {
        for (int at = 0; at < host.length(); at++) {
            if (host.charAt(at) != '.' && (host.charAt(at) < '0' || host.charAt(at) > '9')) {
                return false;
            }
        }
        return true;
    }

    private static boolean isIpv4(String digitsAndDots) {
        int parts = 0;
        int begin = 0;
        int value = 0;
        for (int at = 0; at <= digitsAndDots.length(); at++) {
            if (at < digitsAndDots.length() && digitsAndDots.charAt(at) != '.') {
                value = 10 * value + digitsAndDots.charAt(at) - '0';
                continue;
            }
            int digits = at - begin;
            if (digits == 0 || digits > 3 || value > 255 || (digits == 3 && value < 100)) {
                return false;
            }
            parts++;
            begin = at + 1;
            value = 0;
        }
        return parts == 4;
    }

    private static boolean isName(String host) {
        int label = 0;
        for (int at = 0; at <= host.length(); at++) {
            char c = at == host.length() ? '.' : host.charAt(at);
            boolean fits = switch (c) {
                case '.' -> label > 0 && label <= MAX_LABEL && host.charAt(at - 1) != '-';
                case '-' -> label > 0;
                default -> c == '_' || (c <= 'z' && Character.isLetterOrDigit(c));
            };
            if (!fits) {
                return false;
            }
            label = c == '.' ? 0 : label + 1;
        }
        return host.length() <= MAX_NAME;
    }

    /**
     * Normalises a host that a user wrote: removes a trailing dot and converts non-ASCII letters. Returns empty if the
     * text is not a host.
     */
    public static Optional<String> parse(String written) {
        boolean dotted = written.length() > 1 && written.endsWith(".") && !written.endsWith("..");
        try {
            String name = toAscii(dotted ? written.substring(0, written.length() - 1) : written);
            return Optional.of(name).filter(host -> isValid(host) && !(dotted && isAddress(host)));
        } catch (IllegalArgumentException noName) {
            return Optional.empty();
        }
    }

    private static String toAscii(String name) {
        if (name.chars().allMatch(c -> c < FIRST_BEYOND_ASCII)) {
            return name;
        }
        if (UNCONVERTED.matcher(name).find()) {
            throw new IllegalArgumentException("not a name that browsers convert as IDN does");
        }
        return IDN.toASCII(name).toLowerCase(Locale.ROOT);
    }

    /** Whether the string is an IPv4 or IPv6 address, so that no resolver is needed. */
    public static boolean isAddress(String host) {
        return (isDigitsAndDots(host) && isIpv4(host)) || isIpv6(host);
    }

    public static boolean isIpv6(String host) {
        if (host.indexOf(':') < 0 || !IPV6_CHARACTERS.matcher(host).matches()) {
            return false;
        }
        return literal("[" + host + "]").isPresent();
    }

    /**
     * Returns the host as given.
     *
     * @throws IllegalArgumentException when it is neither a DNS name nor an address
     */
    public static String requireValid(String host) {
        if (!isValid(host)) {
            throw new IllegalArgumentException(
                    "not a host name or IP address: '" + PrintableText.escaped(host, MAX_SHOWN) + "'");
        }
        return host;
    }

    /** Parses an IP address without any DNS lookup. Returns empty if the text is not an address. */
    public static Optional<InetAddress> literal(String text) {
        // A text that begins with a letter and has no colon is no address. This test spares most names a costly
        // exception below.
        if (!text.isEmpty() && Character.isLetter(text.charAt(0)) && text.indexOf(':') < 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException notAnAddress) {
            return Optional.empty();
        }
    }
}
