package org.bolabaden.outrider.features.frontdoor.checks;

import java.net.HttpURLConnection;

/**
 * Counts the probes in a row that an application has answered with 401. Some lock their owner out after too many.
 * Immutable and pure.
 */
record Http401Streak(int count) {
    static final Http401Streak NONE = new Http401Streak(0);
    // Transmission locks after 100 failed logins, and fail2ban bans after five.
    private static final int MAX_IN_DOUBT = 3;

    Http401Streak after(RequestPath path, FrontDoorProbe probe, FrontDoorResult result) {
        if (!path.reachesApplication(probe)
                || path.isFrontPage(probe)
                || result.kind() == FrontDoorResult.Kind.NOT_SENT) {
            return this;
        }
        return result.status() == HttpURLConnection.HTTP_UNAUTHORIZED && !path.is(RequestPath.Trait.NAMED_PAGE)
                ? new Http401Streak(count + 1)
                : NONE;
    }

    boolean allows(ProbeTrigger trigger) {
        return switch (trigger) {
            case REST -> count == 0;
            case EXPLAIN, GUARD, DOUBT, SECOND_OPINION -> count < MAX_IN_DOUBT;
            case CHANGE -> true;
        };
    }
}
