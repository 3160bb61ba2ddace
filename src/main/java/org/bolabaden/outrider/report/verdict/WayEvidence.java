package org.bolabaden.outrider.report.verdict;

import org.bolabaden.outrider.support.cause.VisitorStep;

/**
 * What was seen of the way to one host or port through one of this node's proxies.
 *
 * @param name the service, or the host if it has become none
 * @param host empty for a port
 * @param step the step to which the result belongs
 * @param seen the request and its answer, or why there is none
 * @param next what to do; empty if nothing
 * @param passes the middlewares and addresses on the way, as a sentence; empty if they are not known
 */
public record WayEvidence(
        String name, String host, Result result, VisitorStep step, String seen, String next, String passes) {

    /** The kind of the causes and faults that a failed request makes. */
    public static final String KIND = "visit";

    /** What the evidence shows, from the worst to the best. */
    public enum Result {
        FAILED,
        /** The request fails, but other requests are served. */
        PARTLY_FAILED,
        /** This node cannot see whether the way works. */
        UNVERIFIED,
        /** The request has not been answered yet. */
        PENDING,
        /** The proxy has the way, and no request applies: it could wake an application, or would not match. */
        SPARED,
        ANSWERED;

        public boolean fails() {
            return this == FAILED || this == PARTLY_FAILED;
        }

        public boolean passes() {
            return this == ANSWERED || this == SPARED;
        }
    }

    /** Returns evidence about the proxy's part of the way, which needs no remedy. */
    public static WayEvidence of(String name, String host, Result result, String seen) {
        return new WayEvidence(name, host, result, VisitorStep.ROUTER, seen, "", "");
    }

    /** Returns other evidence for the same way. */
    public WayEvidence with(Result other, VisitorStep at, String words, String remedy) {
        return new WayEvidence(name, host, other, at, words, remedy, passes);
    }

    /** Returns what was seen, and what lies on the way. */
    public String account() {
        return passes.isEmpty() ? seen : seen + ". " + passes;
    }
}
