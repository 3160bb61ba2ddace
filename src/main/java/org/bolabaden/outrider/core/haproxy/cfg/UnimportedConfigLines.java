package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/**
 * The lines of a haproxy.cfg section that the import has not handled yet. If any is left in the end, the section's
 * services refuse all clients.
 */
public final class UnimportedConfigLines {
    private final List<Line> left;

    public UnimportedConfigLines(ProxySection section) {
        left = new ArrayList<>(section.lines());
    }

    /**
     * Returns the haproxy.cfg lines that fully match the pattern, and marks them as handled. The caller must convert
     * each, mention it in a comment, or know that it is harmless.
     */
    public List<Line> take(Pattern form) {
        Map<Boolean, List<Line>> parts = left.stream()
                .collect(Collectors.partitioningBy(
                        line -> form.matcher(line.text()).matches()));
        left.clear();
        left.addAll(parts.getOrDefault(false, List.of()));
        return parts.getOrDefault(true, List.of());
    }

    public List<Line> take(String form) {
        return take(Pattern.compile(form, Pattern.DOTALL));
    }

    /**
     * Marks all haproxy.cfg lines of a setting as handled, and returns the last, which is the one that HAProxy uses.
     */
    public Optional<Line> takeLast(String form) {
        return take(form).stream().reduce((first, later) -> later);
    }

    public List<Line> rest() {
        return List.copyOf(left);
    }
}
