package org.bolabaden.outrider.report.frontdoor;

import java.net.HttpURLConnection;

/** Counts the probes in a row that an application has answered with 401. Some lock their owner out after too many. Immutable and pure. */
record Http401Streak(int count) {
    static final Http401Streak NONE = new Http401Streak(0);
    // Transmission locks after 100 failed logins, and fail2ban bans after five.
    private static final int MAX_IN_DOUBT = 3;

    Http401Streak after(RequestPath way, FrontDoorProbe visit, FrontDoorResult answer) {
        if (!way.reachesApplication(visit)
                || way.isFrontPage(visit)
                || answer.kind() == FrontDoorResult.Kind.NOT_SENT) {
            return this;
        }
        return answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED && !way.is(RequestPath.Trait.NAMED_PAGE)
                ? new Http401Streak(count + 1)
                : NONE;
    }

    boolean allows(ProbeTrigger reason) {
        return switch (reason) {
            case REST -> count == 0;
            case EXPLAIN, GUARD, DOUBT, SECOND_OPINION -> count < MAX_IN_DOUBT;
            case CHANGE -> true;
        };
    }
}
