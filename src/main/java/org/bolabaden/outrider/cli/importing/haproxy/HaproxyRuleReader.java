package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.cli.importing.haproxy.Acl.Truth;
import org.bolabaden.outrider.cli.importing.haproxy.AclReader.Knowledge;
import org.bolabaden.outrider.cli.importing.haproxy.HaproxyRule.Action;
import org.bolabaden.outrider.cli.importing.haproxy.HaproxyRule.Stage;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;
import org.bolabaden.outrider.core.haproxy.cfg.UnimportedConfigLines;

/** Takes the rules of a section of haproxy.cfg, and puts them in the order in which HAProxy runs them. Pure. */
final class HaproxyRuleReader {
    private static final Map<Action, Pattern> ACTIONS = new EnumMap<>(Map.of(
            Action.ALLOW, Pattern.compile("http-(request|response|after-response) allow|tcp-request \\w+ accept"),
            Action.REFUSE,
                    Pattern.compile(
                            "block|http-request (deny|tarpit|reject|silent-drop)( .*)?|tcp-request \\w+ (reject|silent-drop)"),
            Action.LOGIN, Pattern.compile("http-request auth( realm .*)?"),
            Action.TO_HTTPS, Pattern.compile("(http-request )?redirect( code \\d+)? scheme https( code \\d+)?"),
            Action.ANSWER,
                    Pattern.compile(
                            "(http-request )?redirect .*|http-request (return|use-service)( .*)?", Pattern.DOTALL),
            Action.HEADER, Pattern.compile("http-(request|response|after-response) (set|add|del)-header .+"),
            Action.USE_BACKEND, Pattern.compile("use_backend [^%$ ]+")));

    private final ProxySection section;
    private final UnimportedConfigLines lines;
    private final AclReader acls;
    private final List<HaproxyRule> rules = new ArrayList<>();

    private HaproxyRuleReader(ProxySection section, UnimportedConfigLines lines) {
        this.section = section;
        this.lines = lines;
        this.acls = new AclReader(section);
    }

    /**
     * Parses the request and response rules of a haproxy.cfg section, and marks their lines as handled.
     *
     * @param http whether the frontend speaks HTTP; otherwise rules for HTTP stay unread
     */
    static List<HaproxyRule> take(ProxySection section, UnimportedConfigLines lines, boolean http) {
        HaproxyRuleReader reader = new HaproxyRuleReader(section, lines);
        reader.add("tcp-request connection .*", Stage.CONNECTION, Knowledge.ADDRESS);
        reader.add("tcp-request session .*", Stage.SESSION, Knowledge.ADDRESS);
        reader.add("tcp-request content .*", Stage.CONTENT, http ? Knowledge.ADDRESS : Knowledge.TCP);
        if (http) {
            reader.ownPages();
            reader.add("(block|http-request) .*", Stage.REQUEST, Knowledge.HTTP);
            reader.add("redirect .*", Stage.REDIRECT, Knowledge.HTTP);
            reader.add("http-response .*", Stage.RESPONSE, Knowledge.RESPONSE);
            reader.add("http-after-response .*", Stage.AFTER_RESPONSE, Knowledge.RESPONSE);
        } else {
            // HAProxy ignores stats lines in TCP mode, and many files have them in their defaults.
            lines.take("stats (enable|uri \\S+)");
        }
        reader.routes(http ? Knowledge.HTTP : Knowledge.TCP);
        reader.rules.sort(Comparator.comparing(HaproxyRule::stage));
        return RequestRewriteRules.checked(reader.rules, section);
    }

    private void add(String form, Stage stage, Knowledge known) {
        for (Line line : lines.take(form)) {
            String text = line.action().text();
            Action action = ACTIONS.entrySet().stream()
                    .filter(one -> one.getValue().matcher(text).matches())
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(Action.UNKNOWN);
            rules.add(new HaproxyRule(line, stage, action, acls.condition(line.condition(), known)));
        }
    }

    private void routes(Knowledge known) {
        Optional<Line> fallback = lines.takeLast("default_backend \\S+");
        if (section.isFrontend()) {
            add("use_backend .*", Stage.ROUTE, known);
            fallback.or(() -> section.isBackend()
                            ? Optional.of(new Line(section.number(), List.of("listen", section.name())))
                            : Optional.empty())
                    .ifPresent(line -> rules.add(new HaproxyRule(line, Stage.ROUTE, Action.USE_BACKEND, Truth.TRUE)));
        }
    }

    private void ownPages() {
        Optional<Line> monitor = lines.takeLast("monitor-uri \\S+");
        if (section.isFrontend()) {
            monitor.ifPresent(line -> page(line, Stage.MONITOR, line.word(1)));
        }
        Optional<Line> uri = lines.takeLast("stats uri \\S+");
        uri.ifPresent(line -> page(line, Stage.STATS, line.word(2)));
        lines.take("stats enable");
        // Any stats line switches HAProxy's statistics page on, at its default address.
        if (uri.isEmpty()) {
            section.all("stats").stream().findFirst().ifPresent(line -> page(line, Stage.STATS, "/haproxy?stats"));
        }
    }

    /**
     * Adds a rule for a page that HAProxy serves itself. {@code stats uri} matches as a path prefix, and
     * {@code monitor-uri} exactly. A URI with a query matches only some requests for its path.
     */
    private void page(Line line, Stage stage, String uri) {
        boolean query = uri.contains("?");
        String test = query || stage == Stage.MONITOR ? "path" : "path_beg";
        Acl path = acls.condition(List.of("if", "{", test, uri.replaceFirst("\\?.*", ""), "}"), Knowledge.HTTP);
        rules.add(new HaproxyRule(line, stage, Action.ANSWER, query ? path.and(Truth.UNKNOWN) : path));
    }
}
