package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;

/**
 * The size of the largest HAProxy that Outrider follows. Each followed server has a health check, a history and metrics
 * in the heap.
 */
public final class FollowingLimit {
    /**
     * The maximum number of servers, and also of backends. That many fit the JVM's heap of 256 MB, with room for a
     * reload.
     */
    public static final int MAX = 10_000;

    private FollowingLimit() {}

    /** Thrown in place of a reading of a HAProxy that is past the limit. Its message is one line with the remedy. */
    public static final class Exceeded extends IOException {
        private static final long serialVersionUID = 1L;

        private final transient SocketMisconfiguration fault;

        Exceeded(SocketMisconfiguration fault) {
            super(fault.why() + ". " + fault.remedy());
            this.fault = fault;
        }

        SocketMisconfiguration fault() {
            return fault;
        }
    }

    /**
     * Asks the HAProxy at that address, and returns the refusal if it is too large. One that does not answer is not
     * refused.
     */
    public static Optional<String> refusal(String address) {
        try {
            new RuntimeSocket(address).followed(true).stateTables().survey();
            return Optional.empty();
        } catch (Exceeded exceeded) {
            return Optional.ofNullable(exceeded.getMessage());
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /**
     * Returns the fault of a HAProxy of that size, if it has one.
     *
     * @param whole false if only a part of HAProxy was counted
     */
    static Optional<SocketMisconfiguration> fault(int servers, int backends, boolean whole) {
        if (servers <= MAX && backends <= MAX) {
            return Optional.empty();
        }
        return Optional.of(
                new SocketMisconfiguration(
                        SocketMisconfiguration.Type.TOO_LARGE,
                        String.format(
                                Locale.ROOT,
                                "HAProxy has %s%,d %s, and Outrider follows at most %,d",
                                whole ? "" : "more than ",
                                servers > MAX ? servers : backends,
                                servers > MAX ? "servers" : "backends",
                                MAX),
                        "Remove unused servers, such as spare slots of a server-template, or split the backends between several HAProxies."));
    }
}
