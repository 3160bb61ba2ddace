package org.bolabaden.outrider.features.certificates.order.acme;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.bolabaden.outrider.support.time.Backoff;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Tests HTTP-01 for one name, on a thread of its own, by fetching a token from each of its addresses. Nothing has to be
 * published for that: every node's {@code Http01ChallengeServer} answers once that node has heard of the order. So the
 * test also shows when the proxies are ready for the CA.
 */
public final class Http01SelfTest {
    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(2));

    private final Http01TokenFetcher fetcher;
    private final String name;
    private final String thumbprint;
    private final boolean retry;
    // The proxies have usually loaded their routers by this time.
    private final Deadline loaded;
    private final FutureTask<Http01SelfTestResult> task = new FutureTask<>(this::test);
    private volatile Optional<String> fault = Optional.empty();

    /**
     * Prepares the test.
     *
     * @param retry whether the CA has refused the name before, so that its dead addresses need not be waited for
     */
    public Http01SelfTest(Http01TokenFetcher fetcher, String name, String thumbprint, boolean retry) {
        this.fetcher = fetcher;
        this.name = name;
        this.thumbprint = thumbprint;
        this.retry = retry;
        this.loaded = Deadline.after(fetcher.loading());
    }

    public void start(Runnable ended) {
        // A lookup in DNS would block the carrier of a virtual thread.
        Thread.ofPlatform().name("certificate-test").daemon().start(() -> {
            task.run();
            ended.run();
        });
    }

    private Http01SelfTestResult test() throws InterruptedException {
        List<InetAddress> addresses = fetcher.addresses(name);
        Deadline deadline = Deadline.after(fetcher.timeout());
        Http01SelfTestResult result = fetch(addresses, addresses);
        if (addresses.isEmpty()) {
            // The CA may find an address all the same, and must then find the routers.
            Thread.sleep(loaded.remaining());
            return result;
        }
        for (int tries = 1;
                !result.passed() && !deadline.hasPassed() && !(retry && lacksOnlyDeadOnes(result));
                tries++) {
            Thread.sleep(PAUSES.after(tries));
            result = fetch(
                    addresses,
                    result.misses().stream()
                            .map(Http01TokenFetcher.Miss::address)
                            .toList());
        }
        return result;
    }

    private Http01SelfTestResult fetch(List<InetAddress> all, List<InetAddress> left) throws InterruptedException {
        Http01SelfTestResult result = new Http01SelfTestResult(name, all, fetcher.misses(name, left, thumbprint));
        fault = result.fault();
        return result;
    }

    private static boolean lacksOnlyDeadOnes(Http01SelfTestResult result) {
        return result.passedSomewhere() && result.misses().stream().noneMatch(Http01TokenFetcher.Miss::answered);
    }

    /** Returns true in the first seconds of a name's first test. */
    public boolean mayPassSoon() {
        return !retry && !task.isDone() && !loaded.hasPassed();
    }

    /** Returns what the test has found wrong so far, with its remedy. */
    public Optional<String> fault() {
        return fault;
    }

    /** Returns the result, or empty while the test runs. */
    public Optional<Http01SelfTestResult> result() {
        if (task.state() == Future.State.FAILED) {
            throw new IllegalStateException("the self-test failed", task.exceptionNow());
        }
        return task.state() == Future.State.SUCCESS ? Optional.of(task.resultNow()) : Optional.empty();
    }

    public void cancel() {
        task.cancel(true);
    }
}
