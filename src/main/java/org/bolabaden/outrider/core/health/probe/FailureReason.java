package org.bolabaden.outrider.core.health.probe;

/**
 * Why a check failed: one word for metrics, and for some kinds a detail for people.
 *
 * @param kind the bounded part, a metric label
 * @param detail the open part ({@code 503} of {@code status:503}); empty: none
 */
public record FailureReason(Kind kind, String detail) {
    /** A backend that was checked as a read replica is the primary now. It counts as absent, not as faulty. */
    public static final FailureReason PRIMARY_IN_READ_POOL = new FailureReason(Kind.ABSENT, "is_primary");

    /** The failure detail for a name that resolves to this node's loopback, which the registry may not use. */
    public static final String LOOPBACK = "loopback";

    /** The server takes no cipher or key exchange that Java offers. Browsers may well have one. */
    public static final FailureReason NO_COMMON_CIPHER = new FailureReason(Kind.TLS, "no_common_cipher");

    /** Docker is stopping a container, and another node's copy serves. */
    public static final FailureReason STOPPING = new FailureReason(Kind.ABSENT, "stopping");

    /** A new container has not answered yet, and another node's copy serves. */
    public static final FailureReason STARTING = new FailureReason(Kind.ABSENT, "starting");

    /** A container of {@code docker compose run} has the site's labels, and another node's copy serves. */
    public static final FailureReason ONE_OFF = new FailureReason(Kind.ABSENT, "one_off");

    /** The check chooses by role, and the backend has answered that it has another. */
    public static final FailureReason STANDBY = new FailureReason(Kind.ABSENT, "standby");

    /** The backend has given that response to HAProxy's own check. */
    public static final FailureReason STANDBY_IN_HAPROXY = new FailureReason(Kind.ABSENT, "standby_in_haproxy");

    /** An operator has put the server of a followed HAProxy into maintenance. */
    public static final FailureReason MAINTENANCE_IN_HAPROXY = new FailureReason(Kind.ABSENT, "maintenance");

    public FailureReason(Kind kind) {
        this(kind, "");
    }

    /**
     * A kind of failure. There are few; a kind that only one type of check can have is declared in its prober.
     *
     * @param word the metric label, which users rely on
     */
    public record Kind(String word) {
        /** The host refused the connection: no program listens on the port. */
        public static final Kind REFUSED = new Kind("refused");

        /** No TCP connection within the timeout. */
        public static final Kind CONNECT_TIMEOUT = new Kind("connect_timeout");

        /** Connected, but no complete response within the timeout. */
        public static final Kind RESPONSE_TIMEOUT = new Kind("response_timeout");

        /** A response with another status than expected; the detail is the status. */
        public static final Kind STATUS = new Kind("status");

        /** A node has no container of the service at present, which is not a fault. */
        public static final Kind ABSENT = new Kind("absent");

        /** A response whose body lacks what was expected. */
        public static final Kind BODY_MISMATCH = new Kind("body_mismatch");

        /** A response with another header than expected; the detail is the header's name. */
        public static final Kind HEADER_MISMATCH = new Kind("header_mismatch");

        /** Another program answers on the backend's port; the detail is the header that reveals it. */
        public static final Kind WRONG_SERVICE = new Kind("wrong_service");

        /** A redirect that cannot be followed; the detail says why. */
        public static final Kind REDIRECT = new Kind("redirect");

        /** Over TCP: the peer said something, but not what was expected. */
        public static final Kind UNEXPECTED = new Kind("unexpected");

        /** The connection was reset or closed before the response was complete. */
        public static final Kind RESET = new Kind("reset");

        /** The response is not in the protocol that was asked for: HTTP/1.1, HTTP/2, gRPC. */
        public static final Kind PROTOCOL = new Kind("protocol");

        /** The host is unreachable: there is no route to it, the network is down, or similar. */
        public static final Kind UNREACHABLE = new Kind("unreachable");

        /** The TLS handshake failed; the detail says how. */
        public static final Kind TLS = new Kind("tls");

        /** The command did not end with exit status 0; the detail says how it ended. */
        public static final Kind EXEC = new Kind("exec");

        /** The name did not resolve; the detail says how. */
        public static final Kind DNS = new Kind("dns");

        /** A followed HAProxy has taken the server out by itself. */
        public static final Kind HAPROXY = new Kind("haproxy");
    }

    /**
     * Returns true if the check failed because the host name resolves to loopback, which this node's settings forbid
     * the registry to use.
     */
    public boolean isForbidden() {
        return kind.equals(Kind.DNS) && detail.equals(LOOPBACK);
    }

    /** Returns true if the reason is no fault, but says that the service is absent at present. */
    public boolean isAbsence() {
        return kind.equals(Kind.ABSENT);
    }

    public boolean isStandby() {
        return equals(STANDBY) || equals(STANDBY_IN_HAPROXY);
    }

    /** Returns true if the reason only repeats what HAProxy has found, so that HAProxy needs no command for it. */
    public boolean isFromHaproxy() {
        return kind.equals(Kind.HAPROXY) || equals(STANDBY_IN_HAPROXY) || equals(MAINTENANCE_IN_HAPROXY);
    }

    /** Returns true if the check got no connection. */
    public boolean isOfConnecting() {
        return kind.equals(Kind.REFUSED) || kind.equals(Kind.CONNECT_TIMEOUT) || kind.equals(Kind.UNREACHABLE);
    }

    /** Returns true if the backend answered over HTTP, but not as expected. */
    public boolean isWrongResponse() {
        return kind.equals(Kind.STATUS) || kind.equals(Kind.BODY_MISMATCH) || kind.equals(Kind.HEADER_MISMATCH);
    }

    /** Whether the backend let the whole timeout pass. */
    public boolean isTimeout() {
        return kind.equals(Kind.CONNECT_TIMEOUT) || kind.equals(Kind.RESPONSE_TIMEOUT);
    }

    /** Whether a file of this machine could not be read: a password, a certificate. */
    public boolean isOfOwnFile() {
        return detail.endsWith("_unreadable");
    }

    /** Returns the reason as users see it, such as {@code refused}, {@code status:503} or {@code tls:expired}. */
    @Override
    public String toString() {
        return detail.isEmpty() ? kind.word() : kind.word() + ":" + detail;
    }
}
