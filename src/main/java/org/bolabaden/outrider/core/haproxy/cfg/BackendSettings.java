package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.cfg.BackendKeywords.Effect;
import org.bolabaden.outrider.core.haproxy.cfg.BackendKeywords.Keyword;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/**
 * What haproxy.cfg says of one backend that bears on Outrider's actions. The lines of all branches of an {@code .if}
 * count. Pure.
 *
 * @param keywords those that have an effect, each once
 * @param balance the algorithm of the last {@code balance} line
 * @param ignoresSrvWeights whether all its servers have {@code resolve-opts ignore-weight}
 * @param countedBy the sample fetch by which a rule anywhere in the file depends on which of its servers are up
 * @param mayFindPrimary whether a check or a rule of the backend may tell a primary from its replicas
 * @param complete false if HAProxy may run the backend with lines that were not seen
 */
public record BackendSettings(
        List<Keyword> keywords,
        Optional<String> balance,
        boolean ignoresSrvWeights,
        Optional<String> countedBy,
        boolean mayFindPrimary,
        boolean complete) {

    /** The settings of a backend that no readable file has. */
    public static final BackendSettings UNREAD =
            new BackendSettings(List.of(), Optional.empty(), false, Optional.empty(), true, false);

    // Every Redis passes a check that connects, logs in or sends PING.
    private static final Pattern MAY_FIND_PRIMARY = Pattern.compile(
            "(?s)(use-server|external-check|option (?!tcp-check|redis-check)\\S*(chk|check)|tcp-check expect (?!r?string \\S*(PONG|OK)\\S*$))(\\b|\\W).*");

    /**
     * Reads the backends of HAProxy's files, by their names.
     *
     * @param changed true if a file has changed since HAProxy loaded it
     */
    public static Map<String, BackendSettings> byBackend(String text, boolean changed) {
        List<ProxySection> sections = ProxySection.of(text, false);
        CountingRules counting = CountingRules.of(sections);
        boolean complete = !changed && !hasConditionalDefaults(sections);
        Map<String, List<Line>> lines = new HashMap<>();
        sections.stream()
                .filter(ProxySection::isBackend)
                .forEach(section -> lines.computeIfAbsent(section.name(), _ -> new ArrayList<>())
                        .addAll(section.lines()));
        Map<String, BackendSettings> backends = new HashMap<>();
        lines.forEach((name, own) -> backends.put(name, of(own, counting.fetchOn(name), complete)));
        return backends;
    }

    /** Of two sections of defaults between which a condition chooses, only the later one is seen. */
    private static boolean hasConditionalDefaults(List<ProxySection> sections) {
        long open = 0;
        for (ProxySection section : sections) {
            if (open > 0 && section.kind().equals("defaults")) {
                return true;
            }
            open += section.conditionsOpened();
        }
        return false;
    }

    private static BackendSettings of(List<Line> lines, Optional<String> countedBy, boolean complete) {
        List<Line> seen =
                lines.stream().filter(line -> !line.isUnseenDefaults()).toList();
        return new BackendSettings(
                seen.stream()
                        .flatMap(line -> Stream.concat(Stream.of(BackendKeywords.ofLine(line)), serverKeywords(line)))
                        .filter(keyword -> keyword.effect() != Effect.NONE)
                        .distinct()
                        .toList(),
                seen.stream()
                        .filter(line -> line.word(0).equals("balance"))
                        .reduce((_, later) -> later)
                        .map(line -> line.word(1).replaceFirst("\\(.*", "")),
                ignoresSrvWeights(seen),
                countedBy,
                seen.stream()
                        .anyMatch(line -> MAY_FIND_PRIMARY.matcher(line.text()).matches()),
                complete && seen.size() == lines.size());
    }

    /** Stops at an unknown keyword, because the next word may be its value. */
    private static Stream<Keyword> serverKeywords(Line line) {
        long before = switch (line.word(0)) {
            case "default-server" -> 1;
            case "server" -> 3;
            case "server-template" -> 4;
            default -> line.words().size();
        };
        List<Keyword> keywords = new ArrayList<>();
        for (Iterator<String> words = line.words().stream().skip(before).iterator(); words.hasNext(); ) {
            String word = words.next();
            keywords.add(BackendKeywords.ofServer(word));
            if (keywords.getLast().effect() == Effect.UNKNOWN) {
                break;
            }
            if (BackendKeywords.takesValue(word) && words.hasNext()) {
                words.next();
            }
        }
        return keywords.stream();
    }

    private static boolean ignoresSrvWeights(List<Line> lines) {
        boolean byDefault = false;
        for (Line line : lines) {
            boolean ignores = line.words().contains("resolve-opts")
                    ? line.after("resolve-opts").contains("ignore-weight")
                    : byDefault;
            if (line.word(0).equals("default-server")) {
                byDefault = ignores;
            } else if (!ignores
                    && (line.word(0).equals("server") || line.word(0).equals("server-template"))) {
                return false;
            }
        }
        return true;
    }
}
