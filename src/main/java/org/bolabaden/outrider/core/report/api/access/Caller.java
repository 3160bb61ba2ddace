package org.bolabaden.outrider.core.report.api.access;

/** The origin of a request, as far as its connection and headers show it. */
sealed interface Caller {
    /** The operator, connected over the command socket, which only the sidecar's group can open. */
    record Operator() implements Caller {}

    /** Root or the sidecar's user, who sends the request directly from this machine. */
    record InPerson() implements Caller {}

    /**
     * Another user of this machine, or a client whose request a program here, such as a reverse proxy, has forwarded.
     *
     * @param evidence the evidence of that, as the end of a sentence
     */
    record Stranger(String evidence) implements Caller {}

    /** A client on another machine. */
    record Elsewhere() implements Caller {}
}
