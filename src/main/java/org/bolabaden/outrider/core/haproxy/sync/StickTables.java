package org.bolabaden.outrider.core.haproxy.sync;

import java.io.IOException;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;

/** Asks HAProxy whether it has stick tables, once for each worker. Confined to the reconcile loop's thread. */
final class StickTables {
    private final RuntimeSocket socket;
    private Optional<Boolean> any = Optional.empty();

    StickTables(RuntimeSocket socket) {
        this.socket = socket;
    }

    /**
     * Asks unless the response is known. Without a table's name, {@code show table} prints one line for each table, and
     * no entries.
     */
    void read() throws IOException {
        if (any.isEmpty()) {
            any = Optional.of(!socket.request("show table").isBlank());
        }
    }

    boolean mayExist() {
        return any.orElse(true);
    }

    void workerChanged() {
        any = Optional.empty();
    }
}
