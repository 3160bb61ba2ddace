package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The selector of one exchange with HAProxy. Opening and closing a selector takes more system calls than the exchange
 * itself, so the process keeps one for the next exchange. Confined to the thread that has taken it.
 */
final class ReusedSelector implements AutoCloseable {
    private static final AtomicReference<@Nullable Selector> SPARE = new AtomicReference<>();

    private final Selector selector;

    private ReusedSelector(Selector selector) {
        this.selector = selector;
    }

    /** Takes the spare selector, or opens another if that is in use. */
    static ReusedSelector take() throws IOException {
        Selector spare = SPARE.getAndSet(null);
        return new ReusedSelector(spare == null ? Selector.open() : spare);
    }

    SelectionKey register(SelectableChannel channel, int operations) throws IOException {
        return channel.register(selector, operations);
    }

    /** Releases the channel, which may then be closed or made blocking. */
    @Override
    public void close() throws IOException {
        boolean kept = false;
        try {
            selector.keys().forEach(SelectionKey::cancel);
            // A cancelled key holds its channel's descriptor until the next selection.
            selector.selectNow();
            kept = SPARE.compareAndSet(null, selector);
        } finally {
            if (!kept) {
                selector.close();
            }
        }
    }
}
