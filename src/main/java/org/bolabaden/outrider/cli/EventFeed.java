package org.bolabaden.outrider.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.bolabaden.outrider.observe.EventLog;

/**
 * The events of a sidecar, each once, in whatever way they are learnt: from its list, which has the last thousand, and from
 * its stream, which has those from now on. When the stream breaks, the list tells what was missed.
 */
final class EventFeed {

    private static final int REMEMBERED = 4_000;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final SidecarClient client;
    private final Consumer<JsonNode> listener;
    private final Consumer<String> remarks;
    private final Set<String> seen = new LinkedHashSet<>();

    /**
     * Of that sidecar.
     *
     * @param remarks told once when the sidecar goes, and when it is back
     */
    EventFeed(SidecarClient client, Consumer<JsonNode> listener, Consumer<String> remarks) {
        this.client = client;
        this.listener = listener;
        this.remarks = remarks;
    }

    /** Those that it remembers, that many at the most. */
    void recent(int limit) throws IOException {
        JsonNode all = client.get("/api/v1/events?limit=" + EventLog.REMEMBERED);
        for (int i = 0; i < all.size(); i++) {
            // The older ones are no news later either.
            pass(all.get(i), i >= all.size() - limit);
        }
    }

    /** Those that come, until the program ends. */
    void follow() throws InterruptedException {
        while (true) {
            // What happened between the list and the beginning of the stream is in the list a moment later.
            Thread.ofVirtual().start(() -> {
                LockSupport.parkNanos(PAUSE.toNanos());
                caughtUp();
            });
            remarks.accept(stream() + "; trying again");
            do {
                Thread.sleep(PAUSE);
            } while (!caughtUp());
            remarks.accept("the sidecar answers again");
        }
    }

    /** Passes on what the stream has; returns why it ended. */
    private String stream() {
        try {
            client.follow("/api/v1/events", event -> pass(event, true));
            return "the sidecar ended the stream";
        } catch (IOException gone) {
            return String.valueOf(gone.getMessage());
        }
    }

    private boolean caughtUp() {
        try {
            recent(EventLog.REMEMBERED);
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    private synchronized void pass(JsonNode event, boolean wanted) {
        if (seen.add(event.toString())) {
            if (seen.size() > REMEMBERED) {
                seen.remove(seen.iterator().next());
            }
            if (wanted) {
                listener.accept(event);
            }
        }
    }
}
