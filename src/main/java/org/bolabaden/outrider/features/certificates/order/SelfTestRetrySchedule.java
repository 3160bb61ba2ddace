package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.support.time.Backoff;

/**
 * Remembers when this node repeats the self-test of a name that the CA has refused. The test costs no limit, and the CA
 * is asked before its time only if the test sees something new. It does no I/O and is not thread-safe.
 */
final class SelfTestRetrySchedule {
    private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(15), Duration.ofMinutes(10));

    private final Map<CertificateNames, Next> next = new HashMap<>();

    private record Next(Instant refused, int tests, Instant at) {}

    Instant due(CertificateNames names, FailedOrder refusal) {
        return of(names, refusal).at();
    }

    /** Records a test that saw nothing new. */
    void unchanged(CertificateNames names, FailedOrder refusal, Instant now) {
        int tests = of(names, refusal).tests() + 1;
        next.put(names, new Next(refusal.at(), tests, now.plus(PAUSES.after(tests + 1))));
    }

    /** Makes the next test due at once. */
    void hasten(CertificateNames names, FailedOrder refusal) {
        next.put(names, new Next(refusal.at(), of(names, refusal).tests(), refusal.at()));
    }

    void keepOnly(Set<CertificateNames> names) {
        next.keySet().retainAll(names);
    }

    private Next of(CertificateNames names, FailedOrder refusal) {
        Next known = next.get(names);
        return known != null && known.refused().equals(refusal.at())
                ? known
                : new Next(refusal.at(), 0, refusal.at().plus(PAUSES.first()));
    }
}
