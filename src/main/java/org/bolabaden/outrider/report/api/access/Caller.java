package org.bolabaden.outrider.report.api.access;

/** The origin of a request, as far as its connection and headers show it. */
sealed interface Caller {
    /** The operator, connected over the command socket, which only the sidecar's group can open. */
    record Operator() implements Caller {}

    /** A user who sends the request directly from this machine. */
    record InPerson() implements Caller {}

    /**
     * A client whose request a program on this machine, such as a reverse proxy, has forwarded. The client may be
     * anywhere.
     *
     * @param evidence the evidence of forwarding, as the end of a sentence
     */
    record Forwarded(String evidence) implements Caller {}

    /** A client on another machine. */
    record Elsewhere() implements Caller {}
}
