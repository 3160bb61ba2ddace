package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.haproxy.HaproxyRule.Action;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;
import org.bolabaden.outrider.core.haproxy.cfg.UnimportedConfigLines;

/**
 * A frontend, backend or listen section with each line accounted for: a line is harmless, a rule, a bind or a setting,
 * or else the imported service refuses all clients.
 *
 * @param asFrontend the keys and notes for every request that comes in by this section
 * @param asBackend the keys and notes for every request that its servers get
 * @param unknown the lines that no reader knows
 */
record ParsedProxySection(
        ProxySection section,
        List<HaproxyRule> rules,
        List<Line> binds,
        ImportedServiceDraft asFrontend,
        ImportedServiceDraft asBackend,
        List<Line> unknown) {
    private static final int LINES_IN_A_COMMENT = 8;

    /**
     * Reads a section.
     *
     * @param http whether the frontend speaks HTTP
     */
    static ParsedProxySection of(ProxySection section, boolean http) {
        UnimportedConfigLines lines = new UnimportedConfigLines(section);
        lines.take(IgnorableDirectives.SETTLED);
        ImportedServiceDraft common = ImportedServiceDraft.part();
        List<Line> noticeable = lines.take(IgnorableDirectives.NOTICEABLE);
        for (int at = 0; at < noticeable.size(); at += LINES_IN_A_COMMENT) {
            common.lacks(noticeable.stream()
                    .skip(at)
                    .limit(LINES_IN_A_COMMENT)
                    .map(Line::toString)
                    .collect(Collectors.joining(", ")));
        }
        boolean compresses = lines.takeLast("compression algo .+").isPresent();
        if (compresses && http) {
            common.keys.put("compress", true);
        }
        List<HaproxyRule> rules = HaproxyRuleReader.take(section, lines, http);
        List<Line> binds = section.isFrontend() ? lines.take("bind .+") : List.of();
        // Read backend settings in frontends too. A frontend inherits them from "defaults" without effect, and they
        // would otherwise count as unknown lines.
        ImportedServiceDraft backend = BackendSettingsConverter.take(section, lines, http);
        lines.rest().forEach(line -> common.close(line.toString()));
        backend.adopt(common);
        Stream<Line> unknownRules = rules.stream()
                .filter(rule -> rule.action() == Action.UNKNOWN
                        && RequestRewriteRules.stripped(rule.line()).isEmpty())
                .map(HaproxyRule::line);
        return new ParsedProxySection(
                section,
                rules,
                binds,
                common,
                backend,
                Stream.concat(lines.rest().stream(), unknownRules).toList());
    }

    /** The backends that the section's rules route to. */
    Stream<String> targets() {
        return rules.stream()
                .filter(rule -> rule.action() == Action.USE_BACKEND)
                .map(rule -> rule.line().word(1));
    }
}
