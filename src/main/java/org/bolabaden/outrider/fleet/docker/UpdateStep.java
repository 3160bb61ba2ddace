package org.bolabaden.outrider.fleet.docker;

import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.Worded;

/** How far the replacement of a container has come, after its owner has told it to stop. */
public enum UpdateStep implements Worded {
    /** The old container still runs, or its successor waits to be started. */
    STOPPING,
    /** A successor runs. */
    STARTED,
    /** No successor has come so far, so this may be no update at all. */
    STOPPED;

    /** Returns the entry for the node's report. It is no route's key, so earlier releases ignore it. */
    public String entry(String request) {
        return ":update-" + word() + " " + request;
    }

    /** Returns what the containers at this step ask for, in the texts of {@link OutriderLabels#requests}. */
    public Stream<String> requestsIn(Set<String> entries) {
        String start = entry("");
        return entries.stream().filter(entry -> entry.startsWith(start)).map(entry -> entry.substring(start.length()));
    }
}
