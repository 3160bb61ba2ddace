package org.bolabaden.outrider.core.report.api;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ServiceUnavailableException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the number of event streams, since each is a connection that never ends. Commands on the UNIX socket have a
 * separate limit of the same size, so that other clients cannot crowd them out.
 */
@ApplicationScoped
class EventStreamLimit {
    static final int MAX_STREAMS = 64;

    private final AtomicInteger clients = new AtomicInteger();
    private final AtomicInteger commands = new AtomicInteger();

    /**
     * Admits one more event stream.
     *
     * @param operator whether the client is connected over the command socket
     * @return an action to run once when the client disconnects
     * @throws ServiceUnavailableException when there are too many streams
     */
    Runnable enter(boolean operator) {
        AtomicInteger present = operator ? commands : clients;
        if (present.incrementAndGet() > MAX_STREAMS) {
            present.decrementAndGet();
            throw new ServiceUnavailableException(MAX_STREAMS
                    + " clients are already following the events: close one, or read the list without following");
        }
        return present::decrementAndGet;
    }
}
