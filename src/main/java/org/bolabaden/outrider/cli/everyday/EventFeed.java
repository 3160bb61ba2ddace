package org.bolabaden.outrider.cli.everyday;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.support.events.EventLog;

/**
 * Delivers each event of a sidecar once. Events come from the sidecar's list of the last thousand and from its live
 * stream. When the stream breaks, the missed events are read from the list.
 */
final class EventFeed {

    private static final int REMEMBERED = 4_000;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final SidecarClient client;
    private final Consumer<JsonNode> listener;
    private final Consumer<String> remarks;
    private final Set<String> seen = new LinkedHashSet<>();

    /**
     * Creates a feed of the events of the client's sidecar.
     *
     * @param remarks is told once when the sidecar stops answering, and once when it is back
     */
    EventFeed(SidecarClient client, Consumer<JsonNode> listener, Consumer<String> remarks) {
        this.client = client;
        this.listener = listener;
        this.remarks = remarks;
    }

    /** Delivers the most recent events that the sidecar remembers, up to the limit. */
    void recent(int limit) throws IOException {
        JsonNode all = client.get("/api/v1/events?limit=" + EventLog.REMEMBERED);
        for (int i = 0; i < all.size(); i++) {
            // Events beyond the limit are marked as seen, so that they are not delivered later as new.
            pass(all.get(i), i >= all.size() - limit);
        }
    }

    /** Delivers new events until the program ends. */
    void follow() throws InterruptedException {
        while (true) {
            // Read the list again a moment later, for events that occurred between the last reading and the start of
            // the stream.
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

    /** Delivers the events of the stream, and returns why the stream ended. */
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

    private synchronized void pass(JsonNode event, boolean deliver) {
        if (seen.add(event.toString())) {
            if (seen.size() > REMEMBERED) {
                seen.remove(seen.iterator().next());
            }
            if (deliver) {
                listener.accept(event);
            }
        }
    }
}
