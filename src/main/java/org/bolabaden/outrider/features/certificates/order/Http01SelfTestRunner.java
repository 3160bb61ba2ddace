package org.bolabaden.outrider.features.certificates.order;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTest;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.features.certificates.order.acme.Http01TokenFetcher;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * Runs the self-tests of the announced certificates side by side, so that no name waits for the test of another. One
 * thread starts and reads them, and any thread may drop them.
 */
final class Http01SelfTestRunner {
    private final Http01TokenFetcher fetcher;
    private final Runnable ended;
    private final Map<CertificateNames, Http01SelfTest> tests = new ConcurrentHashMap<>();

    /**
     * Starts no test yet.
     *
     * @param ended is run whenever a test has ended
     */
    Http01SelfTestRunner(Http01TokenFetcher fetcher, Runnable ended) {
        this.fetcher = fetcher;
        this.ended = ended;
    }

    /** Starts the missing tests of these certificates, and drops all others. */
    void follow(List<RequiredCertificate> claimed, NodeCertificateOrderStatus own) {
        Set<CertificateNames> desired = claimed.stream()
                .filter(set -> !set.byDns())
                .map(RequiredCertificate::names)
                .collect(Collectors.toSet());
        Set.copyOf(tests.keySet()).stream()
                .filter(names -> !desired.contains(names))
                .forEach(this::drop);
        for (CertificateNames names : desired) {
            if (!tests.containsKey(names)) {
                boolean retry = own.historyOf(names).refusal().isPresent();
                Http01SelfTest test = new Http01SelfTest(fetcher, names.names().getFirst(), own.thumbprint(), retry);
                tests.put(names, test);
                test.start(ended);
            }
        }
    }

    /**
     * Returns true if a new name's test has only just begun. An order that is likely to fail, and to take long, waits
     * for that.
     */
    boolean expectsPass() {
        return tests.values().stream().anyMatch(Http01SelfTest::mayPassSoon);
    }

    /** Returns the result of the test, or empty while it runs. */
    Optional<Http01SelfTestResult> result(CertificateNames names) {
        return Optional.ofNullable(tests.get(names)).flatMap(Http01SelfTest::result);
    }

    /** Returns what the tests have found wrong so far. */
    Map<CertificateNames, String> faults() {
        Map<CertificateNames, String> faults = new HashMap<>();
        tests.forEach((names, test) -> test.fault().ifPresent(found -> faults.put(names, found)));
        return faults;
    }

    /** Ends the test and forgets its result. */
    void drop(CertificateNames names) {
        Optional.ofNullable(tests.remove(names)).ifPresent(Http01SelfTest::cancel);
    }

    void dropAll() {
        Set.copyOf(tests.keySet()).forEach(this::drop);
    }
}
