package org.bolabaden.outrider.core.plan;

import java.util.Set;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;

/**
 * How the proxies shall carry out a server's state. The planner decides this, so that no applier judges a server's
 * health.
 *
 * @param keptIfLast the server is neither proven dead nor forced out, so it stays if the proxy has no other
 * @param passedOver even the server's own node shall send clients elsewhere
 * @param leftToHaproxy HAProxy's own health check takes the server out and brings it back, so it is not held down
 */
public record ServerStateChangeOptions(Order order, boolean keptIfLast, boolean passedOver, boolean leftToHaproxy) {
    public static final ServerStateChangeOptions PLAIN = of(Order.APPLY);
    // The statuses with which Traefik responds when it cannot reach its server.
    private static final Set<Integer> GATEWAY_ERRORS = Set.of(502, 503, 504);

    /** What a proxy does about the state. A server has exactly one order. */
    public enum Order {
        /** Set the state. */
        APPLY,

        /** Let the server serve, but do not rely on our health check of it, which has never passed. */
        SERVE_UNVERIFIED,
        /** Let the server serve although it fails our health check, but never force it up. */
        SERVE_AS_IF_UP,
        /** Leave a server that the proxy already has as it is, until its first health check has ended. */
        AWAIT_CHECK,
        /** Keep the server for when all others fail, since it passes its health checks. */
        RESERVE,
        /** Prefer the server to an empty pool, since it still responds, though wrongly. */
        PREFER_TO_NONE,
        /** Keep the server drained when it recovers. */
        KEEP_DRAINED,
        /** Send the server no request even as the last one, since it has no container or another role. */
        OMIT,
        /** Keep the primary's sessions, and let new ones wait if the proxy can. */
        HOLD_NEW,
        /** Cut the primary's sessions, and give it no new ones for the moment. */
        HOLD_ALL,
        /** Keep the server out, since another is the primary. */
        FENCE,
        /** Keep the server out although it may pass a check of its role. */
        FENCE_RIVAL,
        /** Leave the server to the proxy's own check of its role, since it may be the primary. */
        LEAVE_UNJUDGED,
        /** Write the server's address into no proxy. */
        BLOCK
    }

    public static ServerStateChangeOptions of(Order order) {
        return new ServerStateChangeOptions(order, false, false, false);
    }

    static ServerStateChangeOptions ready(ServerStateRuleInput server, ServerStateRule rule) {
        Order order = switch (rule) {
            case NEVER_PASSED -> Order.SERVE_UNVERIFIED;
            case PANIC -> Order.SERVE_AS_IF_UP;
            default -> server.status() == Status.DOWN ? Order.SERVE_AS_IF_UP : Order.APPLY;
        };

        return new ServerStateChangeOptions(order, false, false, server.is(BackendVerdict::repeatsHaproxy));
    }

    static ServerStateChangeOptions out(ServerStateRuleInput server, Order order) {
        return new ServerStateChangeOptions(order, false, order == Order.OMIT, server.isLeftToHaproxy());
    }

    static ServerStateChangeOptions out(ServerStateRuleInput server) {
        boolean proven = server.status() == Status.DOWN && !server.is(BackendVerdict::doubtful);
        return new ServerStateChangeOptions(
                orderOut(server),
                server.isUnchecked() || !(proven || server.pool().drains().isForced(server.backend())),
                server.pool().service().route().isPresent() && isPassedOver(server),
                server.isLeftToHaproxy());
    }

    private static Order orderOut(ServerStateRuleInput server) {
        if (server.isUnchecked()) {
            return Order.AWAIT_CHECK;
        }
        if (server.isAway()) {
            return server.isDraining() ? Order.APPLY : Order.KEEP_DRAINED;
        }
        if (server.isHeld()) {
            return Order.RESERVE;
        }
        return server.is(BackendVerdict::answersWrongly) ? Order.PREFER_TO_NONE : Order.APPLY;
    }

    /** A health check that never got through to a node's Traefik proves nothing about the application behind it. */
    private static boolean isPassedOver(ServerStateRuleInput server) {
        return server.isAway()
                || server.isHeld()
                || GATEWAY_ERRORS.contains(server.pool().input().httpStatus(server.backend()))
                || server.is(verdict -> verdict.rule() == HealthVerdictReason.FALL
                        || verdict.evidence()
                                .lastFailure()
                                .filter(reason -> reason.kind().equals(FailureReason.Kind.RESPONSE_TIMEOUT))
                                .isPresent());
    }

    /** Returns the handling of a fallback server that a proxy can keep waiting only by weight 0. */
    public ServerStateChangeOptions whileWaiting() {
        return new ServerStateChangeOptions(order, !passedOver, passedOver, leftToHaproxy);
    }

    /** Returns true if the server serves although our health check does not pass. */
    public boolean servesUnproven() {
        return order == Order.SERVE_AS_IF_UP || order == Order.SERVE_UNVERIFIED;
    }
}
