package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.haproxy.Acl.Truth;
import org.bolabaden.outrider.cli.importing.haproxy.HaproxyRule.Action;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/** The rules of a haproxy.cfg that change a request's path or host, and so what later conditions see. Pure. */
final class RequestRewriteRules {
    private static final String PREFIX = "(?<prefix>(?:/[A-Za-z0-9_-]+){1,9})";
    // The backslash of \1 is optional in these patterns, since an unquoted word loses it.
    private static final List<Pattern> STRIPS = Stream.of(
                    "replace-path \\^?" + PREFIX + "(?:/|/\\?|\\[/]\\?)\\(\\.\\*\\)\\$? /\\\\?1",
                    "replace-path \\^?" + PREFIX + "(?:\\(/\\)\\?|\\(/\\|\\$\\))\\(\\.\\*\\)\\$? /\\\\?2",
                    "set-path %\\[path,regsub\\(\\^" + PREFIX + "/\\??,/\\)]")
            .map(form -> Pattern.compile("http-request " + form))
            .toList();

    private RequestRewriteRules() {}

    /** Returns the prefix that the line strips from a path; empty if it does something else. */
    static Optional<String> stripped(Line line) {
        return STRIPS.stream()
                .map(form -> form.matcher(line.action().text()))
                .filter(Matcher::matches)
                .map(found -> found.group("prefix"))
                .findFirst();
    }

    /**
     * Returns the rules with each rewrite of a path prefix or the Host header marked as convertible or unknown. The
     * import converts one only in a backend, and only if no later rule depends on the host or path.
     */
    static List<HaproxyRule> checked(List<HaproxyRule> rules, ProxySection section) {
        Deque<HaproxyRule> checked = new ArrayDeque<>();
        boolean testedLater = section.isFrontend();
        for (HaproxyRule rule : rules.reversed()) {
            Optional<String> prefix = stripped(rule.line());
            boolean setsHost =
                    rule.action() == Action.HEADER && rule.line().word(2).equalsIgnoreCase("host");
            if (prefix.isPresent() && !testedLater) {
                strip(rule, prefix.get()).forEach(checked::addFirst);
            } else {
                checked.addFirst(setsHost && testedLater ? as(Action.UNKNOWN, rule, Truth.TRUE) : rule);
            }
            testedLater |= prefix.isPresent()
                    || rule.condition().tests().anyMatch(test -> test instanceof Acl.Host || test instanceof Acl.Path);
        }
        return List.copyOf(checked);
    }

    /**
     * Splits a haproxy.cfg rule that strips a path prefix in two: a strip for the paths with that prefix, and an
     * unknown action for all others. The second applies only if the regular expression lacks {@code ^}, since it may
     * then match in the middle of a path.
     */
    private static List<HaproxyRule> strip(HaproxyRule rule, String prefix) {
        String expression = rule.line().word(2);
        boolean needsSlash = expression.contains(prefix + "/") && !expression.contains(prefix + "/?");
        Acl below = new Acl.Path(needsSlash ? prefix + "/" : prefix, false, false);
        Acl elsewhere = expression.contains("^") ? Truth.FALSE : new Acl.Path(prefix, false, false).negated();
        return List.of(as(Action.STRIP, rule, below), as(Action.UNKNOWN, rule, elsewhere));
    }

    private static HaproxyRule as(Action action, HaproxyRule rule, Acl also) {
        return new HaproxyRule(
                rule.line(), rule.stage(), action, rule.condition().and(also));
    }
}
