package org.bolabaden.outrider.cli.everyday;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.cli.terminal.AlternateScreen;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.cli.text.StatusTable;
import org.bolabaden.outrider.core.report.api.json.ServiceJson.Service;
import org.bolabaden.outrider.core.report.api.json.StatusJson;

/**
 * One frame of {@code status --watch}: as much of the status as fits into the window, faults first.
 *
 * @param at when the status was fetched
 */
record StatusWatchFrame(StatusJson.Status status, List<Service> services, Instant at) {
    // One cause is shown for this many lines of the window: a cause wraps to three or four, and the services need
    // the rest.
    private static final int LINES_FOR_A_CAUSE = 7;

    /**
     * Returns the lines of the frame.
     *
     * @param failure why the sidecar no longer answers; empty if it answers
     */
    List<String> lines(Terminal terminal, AlternateScreen.Size size, String failure, Instant now) {
        List<String> lines = new ArrayList<>();
        if (!failure.isEmpty()) {
            lines.addAll(terminal.wrapped(
                    into -> into.say(terminal.bad(
                            "status from " + Duration.between(at, now).toSeconds() + " s ago: " + failure)),
                    size.columns()));
        }
        StatusTable table = new StatusTable(status, services);
        lines.addAll(terminal.wrapped(
                into -> {
                    table.printHead(into, Math.max(1, size.lines() / LINES_FOR_A_CAUSE));
                    table.printHeadings(into);
                },
                size.columns()));
        List<Service> sorted = table.services();
        for (int i = 0; i < sorted.size(); i++) {
            Service service = sorted.get(i);
            List<String> block = terminal.wrapped(into -> table.printService(into, service), size.columns());
            boolean last = i == sorted.size() - 1;
            if (lines.size() + block.size() > size.lines() - (last ? 0 : 1)) {
                return cut(lines, block, sorted.size() - i, size, terminal);
            }
            lines.addAll(block);
        }
        return lines;
    }

    /** Adds as many lines of the next service as fit, and a count of the services that are not shown in full. */
    private static List<String> cut(
            List<String> lines, List<String> block, int left, AlternateScreen.Size size, Terminal terminal) {
        int room = Math.max(0, size.lines() - 1 - lines.size());
        // A service's name without any backend is useless, so show at least two lines or none.
        int shown = room >= 2 ? Math.min(room, block.size()) : 0;
        List<String> all = new ArrayList<>(lines.subList(0, Math.min(lines.size(), Math.max(0, size.lines() - 1))));
        all.addAll(block.subList(0, shown));
        all.add(terminal.faint("… and " + left + " more"));
        return all;
    }
}
