package org.bolabaden.outrider.cli;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.api.ServiceJson.Service;
import org.bolabaden.outrider.api.StatusJson;

/**
 * What {@code status --watch} shows: as much of the status as a window has room for, the troubles first.
 *
 * @param at when that was so
 */
record WatchedStatus(StatusJson.Status status, List<Service> services, Instant at) {
    // A cause takes three or four, and the services need some too.
    private static final int LINES_FOR_A_CAUSE = 7;

    /**
     * The lines.
     *
     * @param gone why the sidecar cannot be asked any more; empty: it can
     */
    List<String> lines(Terminal terminal, FullScreen.Size size, String gone, Instant now) {
        List<String> lines = new ArrayList<>();
        if (!gone.isEmpty()) {
            lines.addAll(terminal.wrapped(
                    into -> into.say(terminal.bad(
                            "as it was " + Duration.between(at, now).toSeconds() + " s ago: " + gone)),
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

    /** As many lines of the next service as there is room for, and how many services are not shown whole. */
    private static List<String> cut(
            List<String> lines, List<String> block, int left, FullScreen.Size size, Terminal terminal) {
        int room = Math.max(0, size.lines() - 1 - lines.size());
        // Its name alone says nothing.
        int shown = room >= 2 ? Math.min(room, block.size()) : 0;
        List<String> all = new ArrayList<>(lines.subList(0, Math.min(lines.size(), Math.max(0, size.lines() - 1))));
        all.addAll(block.subList(0, shown));
        all.add(terminal.faint("… and " + left + " more"));
        return all;
    }
}
