package org.bolabaden.outrider.core.plan;

import org.bolabaden.outrider.core.health.weights.ReducedWeight;

/** Gives the reason for a server's plan without the words that tell the plan as a fact, as a dry run needs it. Pure. */
public final class PlanEvidence {
    /** The beginning of the evidence against a server whose clients' requests fail. */
    private static final String ERRORS = "errors: ";

    private PlanEvidence() {}

    public static String of(ServerPlan server) {
        String reason = server.reason();
        return switch (server.rule()) {
            case EJECTED -> ERRORS + reason.substring(reason.indexOf(':') + 1).strip();
            case DRAIN -> "an operator has asked for a drain";
            case PANIC, LAST_RESORT -> "Outrider's plan, which is not applied: " + reason;
            default -> server.share().map(PlanEvidence::of).orElse(reason);
        };
    }

    private static String of(ReducedWeight share) {
        return share.isReturning() ? "healthy again" : (share.isForErrors() ? ERRORS : "") + share.evidence();
    }

    /** Returns true if the server's state depends on which server is the primary. */
    public static boolean isAboutPrimary(ServerPlan server) {
        return server.rule() == ServerStateRule.PRIMARY;
    }
}
