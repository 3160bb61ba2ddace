package org.bolabaden.outrider.core.report.traffic;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Takes the requests that Outrider has sent through one proxy out of that proxy's counts. Safe for use by several
 * threads.
 */
final class ProxyProbeCountSubtractor {

    // A request that no reading has shown by then was not counted, and must not cancel a client's.
    private static final Duration MAX_OWED = Duration.ofSeconds(15);

    private final Map<ServiceName, Owed> owed = new HashMap<>();

    private record Owed(long answered, long failed, Deadline deadline) {}

    synchronized void add(ServiceName service, boolean failed) {
        owed.merge(
                service,
                new Owed(failed ? 0 : 1, failed ? 1 : 0, Deadline.after(MAX_OWED)),
                (old, added) -> new Owed(old.answered + added.answered, old.failed + added.failed, added.deadline));
    }

    /** Returns the clients' part of a counter's growth. */
    synchronized RequestCounts without(ServiceName service, RequestCounts grown) {
        Owed own = owed.get(service);
        if (own == null) {
            return grown;
        }
        long failed = Math.min(own.failed, Math.min(grown.responses5xx(), grown.requests()));
        long answered = Math.clamp(grown.requests() - grown.responses5xx(), 0, own.answered);
        owed.put(service, new Owed(own.answered - answered, own.failed - failed, own.deadline));
        long timed = Math.max(0, grown.timed() - answered - failed);
        return new RequestCounts(
                grown.requests() - answered - failed,
                timed,
                timed == 0 ? 0 : grown.seconds() * timed / grown.timed(),
                grown.responses5xx() - failed,
                grown.haproxy());
    }

    synchronized void forgetOld() {
        owed.values().removeIf(own -> own.deadline.hasPassed());
    }
}
