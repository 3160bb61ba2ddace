package org.bolabaden.outrider.features.outputs.haproxy.reload;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.haproxy.cfg.HandWrittenConfigSections;
import org.bolabaden.outrider.core.haproxy.socket.ResponseTableCursor;
import org.bolabaden.outrider.core.haproxy.socket.UnreadableReplyException;

/**
 * Which frontends and backends a configuration defines, or a worker runs, each as {@code frontend fe:redis-main}; a
 * {@code listen} section is both. Pure.
 */
public final class ProxySectionNames {
    // Sorts frontends before backends, and then by name.
    private static final Comparator<String> ORDER =
            Comparator.comparing((String name) -> name.startsWith("backend")).thenComparing(Comparator.naturalOrder());
    private static final Pattern SECTION = Pattern.compile("(frontend|backend|listen)\\s+([A-Za-z0-9_.:-]+)(?:\\s.*)?");
    private static final Pattern DISABLED = Pattern.compile("\\s*disabled(?:\\s.*)?");

    private ProxySectionNames() {}

    /**
     * Returns the proxies that a configuration certainly defines. It leaves out those under {@code .if}, those that are
     * {@code disabled}, and those whose name HAProxy works out (environment, quotes).
     */
    public static SortedSet<String> defined(String configuration) {
        SortedSet<String> names = new TreeSet<>(ORDER);
        for (HandWrittenConfigSections.Section section :
                HandWrittenConfigSections.split(unconditional(configuration))) {
            boolean disabled = section.lines().stream()
                    .anyMatch(line -> DISABLED.matcher(line).matches());
            if (disabled && section.word().equals("defaults")) {
                // "disabled" in a defaults section applies to all sections that follow.
                break;
            }
            Matcher named = SECTION.matcher(section.lines().getFirst());
            if (named.matches() && !disabled) {
                if (!section.word().equals("backend")) {
                    names.add("frontend " + named.group(2));
                }
                if (!section.word().equals("frontend")) {
                    names.add("backend " + named.group(2));
                }
            }
        }
        return names;
    }

    /** The lines that begin a section or disable one, outside of conditions. */
    private static String unconditional(String configuration) {
        List<String> lines = new ArrayList<>();
        int conditions = 0;
        for (Iterator<String> all = configuration.lines().iterator(); all.hasNext(); ) {
            String line = all.next().strip();
            if (line.startsWith(".if")) {
                conditions++;
            } else if (line.startsWith(".endif")) {
                conditions--;
            } else if (conditions == 0
                    && (line.startsWith("disabled")
                            || HandWrittenConfigSections.begins(HandWrittenConfigSections.firstWord(line)))) {
                lines.add(line);
            }
        }
        return String.join("\n", lines);
    }

    /** Returns the proxies that a worker runs, from its response to {@code show stat -1 3 -1}. */
    public static SortedSet<String> running(List<String> response) throws UnreadableReplyException {
        SortedSet<String> names = new TreeSet<>(ORDER);
        ResponseTableCursor row = ResponseTableCursor.before(response, ',', "pxname", "type");
        while (row.next()) {
            switch (row.text("type")) {
                case "0" -> names.add("frontend " + row.text("pxname"));
                case "1" -> names.add("backend " + row.text("pxname"));
                default -> {}
            }
        }
        return names;
    }
}
