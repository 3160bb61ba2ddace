package org.bolabaden.outrider.core.report.overview;

import java.time.Duration;
import java.util.Set;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.RequestPathStep;

/**
 * What was seen of the request path to one host or port through one of this node's proxies.
 *
 * @param name the service, or the host if it has become none
 * @param host empty for a port
 * @param step the step to which the result belongs
 * @param seen the request and its response, or why there is none
 * @param remedy what to do; empty if nothing
 * @param passes the middlewares and addresses on the request path, as a sentence; empty if they are not known
 * @param curl the command that shows the text of a bad response; empty without such a response
 * @param metByClients whether clients have failed too
 */
public record PathObservation(
        String name,
        String host,
        Result result,
        RequestPathStep step,
        String seen,
        String remedy,
        String passes,
        String curl,
        boolean metByClients,
        Set<Cause.Mark> marks) {

    /** The kind of the faults that a failed request makes. */
    public static final String KIND = "visit";

    /**
     * How long probes must fail before that counts. Meanwhile the health checks and the finders can give the better
     * cause.
     */
    public static final Duration CONFIRMATION = Duration.ofSeconds(5);

    /** What the evidence shows, from the worst to the best. */
    public enum Result {
        /** Nothing is served. */
        FAILED,
        /** Nothing is served at one of the name's hosts, paths or proxies, or to the new clients of a port. */
        PARTLY_FAILED,
        /** Some requests fail while the site answers. */
        ERRORS,
        /** This node cannot see whether the request path works. */
        UNVERIFIED,
        /** The request has not been answered yet. */
        PENDING,
        /** The proxy has the request path, and no request applies: it could wake an application, or would not match. */
        SPARED,
        ANSWERED;

        public boolean fails() {
            return this == FAILED || this == PARTLY_FAILED || this == ERRORS;
        }

        public boolean passes() {
            return this == ANSWERED || this == SPARED;
        }
    }

    /** Creates evidence that has no response to show. */
    public PathObservation(
            String name, String host, Result result, RequestPathStep step, String seen, String remedy, String passes) {
        this(name, host, result, step, seen, remedy, passes, "", false, Set.of());
    }

    /** Returns evidence about the proxy's part of the request path, which needs no remedy. */
    public static PathObservation of(String name, String host, Result result, String seen) {
        return new PathObservation(name, host, result, RequestPathStep.ROUTER, seen, "", "");
    }

    /** Returns other evidence for the same request path. */
    public PathObservation with(Result other, RequestPathStep at, String words, String remedy) {
        return new PathObservation(name, host, other, at, words, remedy, passes, curl, metByClients, marks);
    }

    /** Returns this evidence with the command that shows the response's text. */
    public PathObservation shownBy(String command) {
        return new PathObservation(name, host, result, step, seen, remedy, passes, command, metByClients, marks);
    }

    /** Returns this evidence as of a failure that clients have met. */
    public PathObservation met() {
        return new PathObservation(name, host, result, step, seen, remedy, passes, curl, true, marks);
    }

    public PathObservation marked(Set<Cause.Mark> all) {
        return new PathObservation(name, host, result, step, seen, remedy, passes, curl, metByClients, all);
    }

    /** Returns what was seen, and what lies on the request path. */
    public String account() {
        return passes.isEmpty() ? seen : seen + ". " + passes;
    }
}
