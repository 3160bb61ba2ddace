package org.bolabaden.outrider.core.health.probe.engine;

import java.io.IOException;
import java.nio.channels.DatagramChannel;

/**
 * Tracks whether this process has run out of descriptors. A failure during a shortage says nothing of a backend:
 * without a descriptor for /etc/hosts, glibc 2.36 answers that the name does not exist. Safe for use by several
 * threads.
 */
final class FileDescriptorShortage {
    private volatile boolean ever;
    private volatile long lastSeen;

    /** Records that the system refused a descriptor. */
    void seen(long now) {
        lastSeen = now;
        ever = true;
    }

    /**
     * Returns true if a shortage of descriptors may explain a failure. It opens a socket to find out.
     *
     * @param since the {@link System#nanoTime()} at which the failed operation began
     */
    boolean mayHaveCaused(long since) {
        return (ever && lastSeen - since >= 0) || isNow();
    }

    private boolean isNow() {
        try (DatagramChannel any = DatagramChannel.open()) {
            return !any.isOpen();
        } catch (IOException refused) {
            seen(System.nanoTime());
            return true;
        }
    }
}
