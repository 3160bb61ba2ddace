package org.bolabaden.outrider.support.files;

/** Quotes any text so that it is a single word in a proxy's configuration. */
public final class ProxyConfigQuoting {
    private ProxyConfigQuoting() {}

    /**
     * Quotes one argument for haproxy.cfg. In single quotes HAProxy expands nothing; control characters, which could
     * end the line, are refused.
     */
    public static String haproxy(String text) {
        StringBuilder quoted = new StringBuilder("'");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\'') {
                // A single quote is written by closing the quotes, escaping it, and opening them again.
                quoted.append("'\\''");
            } else if (c < ' ' || c == 0x7f) {
                throw new IllegalArgumentException("a value inserted into haproxy.cfg contains a control character,"
                        + " such as a line break or a tab; remove it from the value");
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('\'').toString();
    }

    /**
     * Quotes one scalar for a YAML file, in double quotes and ASCII. Braces are escaped too: Traefik runs its files
     * through Go's templates first, which would take two of them for a command. Characters beyond 16 bits are one
     * escape each, because Go's YAML refuses surrogates.
     */
    public static String yaml(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            if (c == '"' || c == '\\') {
                quoted.append('\\').append((char) c);
            } else if (c >= ' ' && c <= '~' && c != '{' && c != '}') {
                quoted.append((char) c);
            } else if (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE) {
                throw new IllegalArgumentException("a value inserted into a YAML file contains an invalid character"
                        + " (an unpaired Unicode surrogate); remove it from the value");
            } else {
                quoted.append(c > 0xffff ? "\\U%08x".formatted(c) : "\\u%04x".formatted(c));
            }
        });
        return quoted.append('"').toString();
    }

    /**
     * Escapes a host name or a path of services.yaml as a regular expression that matches only itself, in Go and in
     * HAProxy.
     */
    public static String regex(String text) {
        return text.replace(".", "[.]").replace("+", "[+]");
    }
}
