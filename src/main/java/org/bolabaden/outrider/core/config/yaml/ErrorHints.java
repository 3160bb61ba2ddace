package org.bolabaden.outrider.core.config.yaml;

import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Guesses what a refused value was meant to be, from habits that users bring from editors, other systems and other
 * programs. Each method returns what to write instead, or "" if it has no hint.
 */
public final class ErrorHints {
    private static final Pattern TYPOGRAPHIC = Pattern.compile("[\u2018\u2019\u201a\u201c\u201d\u201e\u00ab\u00bb]");
    private static final Pattern UNSEEN_SPACE = Pattern.compile("[\u00a0\u2007\u202f\u3000]");
    private static final Pattern SPECIAL_LETTER = Pattern.compile("\\S*[\u00df\u1e9e\u03c2]\\S*");
    private static final Pattern COMMENT = Pattern.compile("[^#]*[^\\s#]#.*");
    private static final Pattern WITH_PORT = Pattern.compile("(\\[[^\\]]+]|[^:/\\s]+):([0-9]{1,5})/?");
    private static final Pattern IN_BRACKETS = Pattern.compile("\\[[0-9A-Fa-f:.]+]");
    private static final Pattern BARE_KEY = Pattern.compile("([a-z_]{1,20}) - .*");
    private static final Pattern WILDCARD = Pattern.compile("\\*(?:\\.[A-Za-z0-9-]+)+");
    private static final Pattern URL = Pattern.compile("(?i)[a-z][a-z0-9+.-]*://.*");
    private static final Pattern DRIVE = Pattern.compile("[A-Za-z]:[\\\\/].*");

    private ErrorHints() {}

    /** Returns a hint that can apply to any kind of value. */
    static String any(String text) {
        if (TYPOGRAPHIC.matcher(text).find()) {
            return "it has typographic quotes, probably from a word processor: write \" or '";
        }
        if (SPECIAL_LETTER.matcher(text).matches()) {
            return "if this is a host name, write it in its xn-- form, as your registrar shows it";
        }
        String copied = copied(text);
        if (!copied.isEmpty()) {
            return copied;
        }
        if (WILDCARD.matcher(text).matches()) {
            return "this key takes no wildcard, unlike a service's hosts: write one name here";
        }
        return COMMENT.matcher(text).matches() ? "if # starts a comment here, put a space before it" : "";
    }

    /**
     * Returns a hint for a text found in place of a mapping or a list. YAML joins a key that lacks its colon with the
     * lines below it.
     */
    static String joined(String text, Predicate<String> keys) {
        Matcher key = BARE_KEY.matcher(text);
        return key.matches() && keys.test(key.group(1))
                ? "a colon is missing after '" + key.group(1) + "'"
                : copied(text);
    }

    /** Returns a hint for text that was copied from a web page with a no-break space. */
    static String copied(String text) {
        return UNSEEN_SPACE.matcher(text).find()
                ? "it has a no-break space, probably copied from a web page: retype the space"
                : "";
    }

    /** Returns a hint for a refused host. */
    public static String host(String text) {
        if (URL.matcher(text).matches()) {
            return "write only the host here and its port in 'port', or put the whole URL in 'url'";
        }
        if (IN_BRACKETS.matcher(text).matches()) {
            return "write it without the brackets";
        }
        Matcher with = WITH_PORT.matcher(text);
        return with.matches() ? "write " + with.group(1) + " here, and " + with.group(2) + " as the port" : any(text);
    }

    /** Returns a hint for a refused duration. */
    public static String duration(String text) {
        if (text.matches("[0-9]{1,9}")) {
            return "it has no unit: write " + text + "s for seconds, " + text + "ms for milliseconds";
        }
        return text.matches("[0-9]*\\.[0-9]+[a-z]+") ? "write it without a fraction, as 1500ms for 1.5s" : any(text);
    }

    /** Returns a hint for a refused host:port. */
    public static String endpoint(String text) {
        return text.matches("[*:]{0,2}[0-9]{1,5}")
                ? "add an address, such as 127.0.0.1:" + text.replaceAll("[*:]", "") + " for this machine alone"
                : any(text);
    }

    /** Returns a hint for a refused file path. */
    public static String path(String text) {
        if (text.startsWith("~")) {
            return "~ is not expanded: write the absolute path";
        }
        return isOfWindows(text)
                ? "this is a Windows path: write the path on this machine, with /, as in /etc/outrider/file"
                : any(text);
    }

    /** Returns whether a path cannot work here, because it begins with ~, is a Windows path, or has a variable. */
    public static boolean isForeignPath(String text) {
        return text.startsWith("~")
                || isOfWindows(text)
                || YamlNode.Scalar.variable(text).isPresent();
    }

    private static boolean isOfWindows(String text) {
        return DRIVE.matcher(text).matches() || text.indexOf('\\') >= 0;
    }
}
