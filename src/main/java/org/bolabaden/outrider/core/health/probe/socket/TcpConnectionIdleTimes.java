package org.bolabaden.outrider.core.health.probe.socket;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * What the kernel knows of the last traffic on a client's TCP connection. Pure.
 *
 * <p>A proxy keeps idle connections to a backend for a minute or more, so an open connection is not yet a request. But
 * a request that waits for its response leaves the client as the last sender, and a response that is still arriving
 * leaves fresh data.
 *
 * @param sinceSent the time since the client last sent data; empty if it has sent none
 * @param sinceReceived the time since it last received data; empty if it has received none
 * @param sinceAcknowledged the time since it last received an acknowledgement, with or without data
 * @param unread whether received data waits for the client, as when a client downloads slowly
 */
public record TcpConnectionIdleTimes(
        InetSocketAddress server,
        Optional<Duration> sinceSent,
        Optional<Duration> sinceReceived,
        Duration sinceAcknowledged,
        boolean unread) {
    // A response counts as ended after a pause as long as it has taken so far, and at the latest after this time.
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
    // An HTTP/2 client confirms data and settings at once. What it sends this soon after receiving is no request.
    private static final Duration CONFIRMATION = Duration.ofMillis(100);
    // TCP delays an acknowledgement for at most half a second. A later one answers a keep-alive probe.
    private static final Duration DELAYED_ACKNOWLEDGEMENT = Duration.ofSeconds(1);

    /**
     * Returns true if an HTTP request seems to be running on the connection.
     *
     * @param http1 true if the connection is known to carry HTTP/1 without TLS, where the client sends only requests
     */
    public boolean hasRunningRequest(boolean http1) {
        if (sinceSent.isEmpty() || sinceReceived.isEmpty()) {
            return sinceSent.isPresent();
        }
        return unread
                || isWaiting(sinceSent.get(), sinceReceived.get(), http1)
                || isArriving(sinceSent.get(), sinceReceived.get());
    }

    private boolean isWaiting(Duration sent, Duration received, boolean http1) {
        if (!http1) {
            return received.minus(sent).compareTo(CONFIRMATION) > 0;
        }
        if (!sent.equals(received)) {
            return sent.compareTo(received) < 0;
        }
        // Both happened in one tick of the kernel's clock. A response acknowledges its request, so an acknowledgement
        // that came later by itself belongs to a request that has no response yet.
        Duration delay = sent.minus(sinceAcknowledged);
        return delay.isPositive() && delay.compareTo(DELAYED_ACKNOWLEDGEMENT) < 0;
    }

    private static boolean isArriving(Duration sent, Duration received) {
        return received.compareTo(MAX_PAUSE) < 0 && received.compareTo(sent.minus(received)) < 0;
    }
}
