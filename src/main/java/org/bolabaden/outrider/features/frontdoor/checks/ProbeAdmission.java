package org.bolabaden.outrider.features.frontdoor.checks;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;

/**
 * Knows whether a bouncer or auth server has let the probe pass, and so whether its 403 means that it now refuses
 * everybody. Clients alone cannot show that, since a banned one looks the same. Time is an argument. Not thread-safe.
 */
final class ProbeAdmission {
    // A little less than a minute, so that each request of a monitor can bring on a probe.
    private static final Duration BETWEEN_PROBES = Duration.ofSeconds(50);
    // Access control that has refused the probe and served clients must serve none for this long.
    private static final Duration WITHOUT_CLIENTS = Duration.ofMinutes(2);

    private PathAccessControl accessControl = PathAccessControl.NONE;
    private boolean tried;
    private boolean passed;
    private boolean contradicted;
    private Instant probedAt = Instant.MIN;

    /** Takes the request path's access control. What others have answered says nothing of it. */
    void follow(PathAccessControl next) {
        if (!next.equals(accessControl)) {
            accessControl = next;
            tried = false;
            passed = false;
            contradicted = false;
        }
    }

    /**
     * Returns true if these clients call for a probe through access control. The first one waits for a client who is
     * served, since a middleware may start a sleeping application.
     */
    boolean callsForProbe(ClientRequestCounts grown, Instant now) {
        boolean needed = grown.served() > 0 ? !tried : passed && grown.forbidden() > 0;
        if (accessControl.deciding().isEmpty() || !needed || now.isBefore(probedAt.plus(BETWEEN_PROBES))) {
            return false;
        }
        probedAt = now;
        return true;
    }

    /** Notes that clients are served while the probe is refused. */
    void contradict() {
        contradicted = true;
    }

    /** Takes the response to a request through access control, and returns it as it counts. */
    FrontDoorResult weigh(FrontDoorResult result, Instant lastServed, Instant now) {
        if (accessControl.deciding().isEmpty() || result.kind() == FrontDoorResult.Kind.NOT_SENT) {
            return result;
        }
        probedAt = tried ? probedAt : Instant.MIN;
        tried = true;
        if (result.status() != HttpURLConnection.HTTP_FORBIDDEN) {
            passed |= result.isGood();
            contradicted &= !result.isGood();
            return result;
        }
        return passed && (!contradicted || lastServed.isBefore(now.minus(WITHOUT_CLIENTS))) ? result.doubted() : result;
    }
}
