package org.bolabaden.outrider.features.certificates.order;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.features.certificates.order.acme.Http01TokenFetcher;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Looks up the names whose orders were refused, so that a new or corrected record in DNS leads to an order soon. Only
 * one thread may use it.
 */
final class FailedDomainDnsWatcher {
    /** The time between two lookups of a name. */
    static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Http01TokenFetcher fetcher;
    private final Runnable wake;
    private Optional<Thread> lookupThread = Optional.empty();
    private Deadline next = Deadline.now();

    FailedDomainDnsWatcher(Http01TokenFetcher fetcher, Runnable wake) {
        this.fetcher = fetcher;
        this.wake = wake;
    }

    /** Starts the lookups in the background if they are due, and returns whether any name is watched. */
    boolean follow(OrderPlanner planner) {
        Map<CertificateNames, Http01SelfTestResult.Digest> tests = planner.failedTests();
        if (!tests.isEmpty()
                && next.hasPassed()
                && lookupThread.filter(Thread::isAlive).isEmpty()) {
            next = Deadline.after(INTERVAL);
            lookupThread = Optional.of(
                    Thread.ofPlatform().name("certificate-lookups").daemon().start(() -> lookUp(tests, planner)));
        }
        return !tests.isEmpty();
    }

    private void lookUp(Map<CertificateNames, Http01SelfTestResult.Digest> tests, OrderPlanner planner) {
        try {
            for (Map.Entry<CertificateNames, Http01SelfTestResult.Digest> test : tests.entrySet()) {
                List<InetAddress> now = fetcher.addresses(test.getKey().names().getFirst());
                if (!now.isEmpty()
                        && Http01SelfTestResult.hash(now) != test.getValue().addresses()) {
                    planner.moved(test.getKey());
                    wake.run();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
