package org.bolabaden.outrider.cli.checktraefik;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.blackbox.Sidecar;

/** All clients, each asking about ten times a second until it is closed. */
final class Load implements AutoCloseable {
    /** So many that a server of two which never answered has nothing to do any more. */
    private static final int ENOUGH = 40;

    private static final long EVERY_MILLIS = 100;

    private final CountDownLatch end = new CountDownLatch(1);
    private final List<ClientResponses> requests;
    private final List<Thread> threads;
    private volatile Phase phase = Phase.BEFORE;

    Load(List<ClientResponses> requests) {
        this.requests = List.copyOf(requests);
        threads = requests.stream()
                .map(one -> Thread.ofVirtual().start(() -> keepAsking(one)))
                .toList();
    }

    private void keepAsking(ClientResponses one) {
        try {
            // In step with another client it would always be the same server's turn.
            while (!end.await(ThreadLocalRandom.current().nextLong(2 * EVERY_MILLIS), TimeUnit.MILLISECONDS)) {
                one.ask(phase);
            }
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }

    /** What is asked from now on belongs to that phase. */
    void enter(Phase next) {
        phase = next;
    }

    /** The phase, for so long at least, and until everybody has asked often. */
    void during(Phase next, Duration time) {
        enter(next);
        await().pollDelay(time)
                .atMost(time.plus(Sidecar.TIMEOUT))
                .until(() -> requests.stream().allMatch(one -> one.requests(next) >= ENOUGH));
    }

    /** Asks no more, and waits for what was asked. */
    @Override
    public void close() {
        end.countDown();
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException stopped) {
                throw new AssertionError(stopped);
            }
        }
    }
}
