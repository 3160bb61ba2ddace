package org.bolabaden.outrider.core.health.probe;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.observe.RequestCounts;

/**
 * Tells each node how many of its containers' requests were Outrider's checks, since its Traefik counts those like
 * clients. A node adds its checks of a peer to its next request to that peer, so an idle fleet sends nothing. A
 * count whose request fails is lost. Safe for use by several threads, and never blocks.
 */
public final class ProbeRequestCountExchange {
    /**
     * The request header with the counts, such as {@code shop.example.org/ok/2/1800}: the checks, and their
     * microseconds.
     */
    public static final String HEADER = "X-Outrider-Checks";

    // Counts beyond this length wait for the next request.
    private static final int MAX_HEADER = 3_000;

    // Further services are left out while a list is full, as those of a node that is never asked.
    private static final int MAX_SERVICES = 2_000;

    private static final Pattern ENTRY =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]{0,252})/(ok|5xx)/([0-9]{1,6})/([0-9]{1,12})");

    private final Map<NodeName, Map<Checked, RequestCounts>> unsent = new HashMap<>();
    private Map<Checked, RequestCounts> here = new HashMap<>();

    /**
     * What some checks have in common.
     *
     * @param failed whether they were answered with 5xx
     */
    public record Checked(ServiceName service, boolean failed) {}

    /** Notes a check of this node's own container. */
    public synchronized void madeHere(Checked check, double seconds) {
        add(here, check, 1, seconds);
    }

    /** Notes a check of another node's container. */
    public synchronized void madeAt(NodeName owner, Checked check, double seconds) {
        add(unsent.computeIfAbsent(owner, _ -> new HashMap<>()), check, 1, seconds);
    }

    private static void add(Map<Checked, RequestCounts> list, Checked check, long count, double seconds) {
        if (list.size() < MAX_SERVICES || list.containsKey(check)) {
            list.merge(check, RequestCounts.timed(count, seconds, check.failed()), RequestCounts::plus);
        }
    }

    /**
     * Returns the header for the next request to a peer; empty if no container of that peer was checked since the last.
     */
    public synchronized Optional<String> takeFor(NodeName peer) {
        Map<Checked, RequestCounts> list = unsent.get(peer);
        if (list == null) {
            return Optional.empty();
        }
        StringJoiner header = new StringJoiner(",");
        Iterator<Map.Entry<Checked, RequestCounts>> entries = list.entrySet().iterator();
        while (entries.hasNext() && header.length() < MAX_HEADER) {
            Map.Entry<Checked, RequestCounts> next = entries.next();
            header.add(next.getKey().service() + (next.getKey().failed() ? "/5xx/" : "/ok/")
                    + next.getValue().requests() + "/"
                    + Math.round(next.getValue().seconds() * 1e6));
            entries.remove();
        }
        if (list.isEmpty()) {
            unsent.remove(peer);
        }
        return Optional.of(header.toString());
    }

    /** Takes a peer's header. What cannot be read is left out. */
    public synchronized void heard(String header) {
        for (String text : header.split(",", -1)) {
            var entry = ENTRY.matcher(text);
            if (entry.matches()) {
                add(
                        here,
                        new Checked(
                                new ServiceName(entry.group(1)), entry.group(2).equals("5xx")),
                        Long.parseLong(entry.group(3)),
                        Long.parseLong(entry.group(4)) / 1e6);
            }
        }
    }

    /** Returns the checks of this node's containers that have become known since the last call. */
    public synchronized Map<Checked, RequestCounts> take() {
        Map<Checked, RequestCounts> taken = here;
        here = new HashMap<>();
        return taken;
    }
}
