package org.bolabaden.outrider.cli.edit;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A setting's value without the parts that may be a secret. Any key of a plugin or a header may hold one, so a value is
 * shown only as far as its key or its form is known to hold none. Pure.
 */
final class ShownValue {
    private static final String HIDDEN = "(hidden)";
    private static final Pattern FREE_KEY =
            Pattern.compile("(?i).*\\.(plugin\\..*|(custom\\w+|headers|httpHeaders)\\.[^.]+)");
    private static final Pattern SECRET_KEY = Pattern.compile(
            "(?i).*(secret|pass(word|phrase)?|token|key|kid|hmac\\w*|users?|username|topic|credentials?)");
    private static final Pattern OPEN_KEY = Pattern.compile("(?i).*\\b("
            + "address(es)?|listen|\\w+_bind|servers?|url|endpoints?|resolvers|host(name)?|names?|zone|provider|title|services?"
            + "|middlewares|entryPoints?|\\w+_entrypoint|to|scheme|trustedIPs|excludedIPs|trusted_proxies|sourceRange|(min_)?level"
            + "|format|events|options|(min|max)?version|moduleName|status|\\w+_file|usersFile|caFiles|certFile|input|output|directory"
            + "|certResolver|main|sans|serverName|serversTransport|network|strategy|clientAuthType|cipherSuites|defaultMode|keyType"
            + "|auth(Request|Response)Headers|realm|method)");
    private static final Pattern PATH_KEY = Pattern.compile("(?i).*\\b(path|prefix(es)?|query)");
    private static final Pattern RULE_KEY = Pattern.compile("(?i).*\\b(rule|defaultRule|constraints)");
    private static final Pattern PLAIN = Pattern.compile("(?!.*:.*@)[\\w .:/*@\\[\\]-]*");
    private static final Pattern SWITCH_OR_DURATION =
            Pattern.compile("true|false|on|off|\\{}|([0-9]{1,4}(ms|s|m|h)){1,3}");
    private static final Pattern IP_OR_RANGE = Pattern.compile("([0-9]{1,3}\\.){3}[0-9]{1,3}([:/][0-9]{1,5})?");
    private static final Pattern URL =
            Pattern.compile("(?s)([a-zA-Z][\\w+.-]*://)(.*@)?([\\w.-]*|\\[[\\w:.]+])(:[0-9]+)?([/?#].*)?");
    private static final Pattern PLAIN_SEGMENT = Pattern.compile("[a-z._{}-]{0,15}|v[0-9]");
    private static final Pattern MATCHER = Pattern.compile("(\\w+)\\(((?:`[^`]*`|\"[^\"]*\"|[ ,])*)\\)");
    private static final Pattern QUOTED = Pattern.compile("`[^`]*`|\"[^\"]*\"");
    private static final Pattern OPEN_DIRECTIVE = Pattern.compile("(?:"
            + "(?:server|default-server|bind)(?: [\\w.:/@*,\\[\\]-]+){1,2}"
            + "(?: (?:check|backup|ssl|disabled|send-proxy(?:-v2)?|accept-proxy|(?:inter|rise|fall|weight|maxconn|port|addr|verify|crt|alpn) \\S+))*"
            + "|acl \\S+ (?:src|dst|dst_port|hdr\\(host\\)|req\\.ssl_sni|ssl_fc_sni)(?: \\S+)*"
            + "|(?:use_backend \\S+|(?:http-request|tcp-request \\w+) (?:deny|allow|reject|accept))(?: (?:if|unless)(?: !?[\\w.-]+)+)?"
            + "|(?:global|defaults|frontend|backend|listen|mode|balance|timeout|maxconn|nbthread|retries|default_backend|log|nameserver"
            + "|tune\\.\\S+)(?: \\S+){0,3}|option \\S+)(?= |$)");

    private ShownValue() {}

    static String of(String key, String value) {
        if (SWITCH_OR_DURATION.matcher(value).matches()) {
            return value;
        }
        if (SECRET_KEY.matcher(key).matches()) {
            return HIDDEN;
        }
        boolean free = FREE_KEY.matcher(key).matches();
        Matcher url = URL.matcher(value);
        if (url.matches()) {
            // The path of a receiver's URL is its password.
            return url(url, !free && key.matches("(?i).*\\b(servers\\.url|forwardAuth\\.address)"));
        }
        if (IP_OR_RANGE.matcher(value).matches()) {
            return value;
        }
        return free ? HIDDEN : ofKnownKey(key, value);
    }

    private static String ofKnownKey(String key, String value) {
        if (RULE_KEY.matcher(key).matches()) {
            return rule(value);
        }
        if (PATH_KEY.matcher(key).matches()) {
            return path(value);
        }
        boolean number = value.matches("[0-9]{1,9}") && !key.startsWith("notify.");
        return number
                        || (OPEN_KEY.matcher(key).matches()
                                && !value.contains("://")
                                && PLAIN.matcher(value).matches())
                ? value
                : HIDDEN;
    }

    private static String url(Matcher url, boolean withPath) {
        // The @ may then be part of the path, and what follows it is no host.
        if (url.group(2) != null && url.group(2).matches("(?s).*[/?#].*")) {
            return url.group(1) + HIDDEN;
        }
        String rest = url.group(5) == null ? "" : url.group(5);
        return url.group(1)
                + (url.group(2) == null ? "" : HIDDEN + "@")
                + url.group(3)
                + (url.group(4) == null ? "" : url.group(4))
                + (withPath || rest.length() < 2 ? path(rest) : "/" + HIDDEN);
    }

    /** A long segment, or one with digits or capitals, may be a token. */
    private static String path(String path) {
        return Stream.of(path.split("/", -1))
                .map(segment -> PLAIN_SEGMENT.matcher(segment).matches() ? segment : HIDDEN)
                .collect(Collectors.joining("/"));
    }

    private static String rule(String rule) {
        if (!MATCHER.matcher(rule).replaceAll("").matches("[\\s&|!()]*")) {
            return HIDDEN;
        }
        return MATCHER.matcher(rule.strip().replaceAll("\\s+", " "))
                .replaceAll(one ->
                        Matcher.quoteReplacement(one.group(1) + "(" + arguments(one.group(1), one.group(2)) + ")"));
    }

    private static String arguments(String matcher, String all) {
        if (matcher.matches("(?i)Host(SNI)?(Regexp)?|ClientIP|Method|ALPN|Label(Regex)?")) {
            return all;
        }
        boolean isPath = matcher.matches("(?i)Path(Prefix)?");
        boolean isNamed =
                matcher.matches("(?i)Headers?(Regexp)?") || (matcher.startsWith("Query") && all.contains(","));
        return QUOTED.matcher(all).replaceAll(one -> {
            String text = one.group().substring(1, one.group().length() - 1);
            boolean isName = isNamed && one.start() == 0 && !text.contains("=");
            return Matcher.quoteReplacement("`" + (isPath ? path(text) : isName ? text : HIDDEN) + "`");
        });
    }

    /** Shows a line of HAProxy's file up to the first word that is not known to be harmless. */
    static String ofDirective(String line) {
        Matcher open = OPEN_DIRECTIVE.matcher(line);
        if (!open.lookingAt()) {
            return line.replaceFirst(" .*", " " + HIDDEN);
        }
        return open.end() == line.length() ? line : open.group() + " " + HIDDEN;
    }
}
