package org.bolabaden.outrider.support.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** These workers rest for an hour, so a change that they miss fails the test. */
class RestingWorkerTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final ObservableValue<Integer> input = new ObservableValue<>(0);
    private final BlockingQueue<Integer> seen = new LinkedBlockingQueue<>();

    private PeriodicWorker started(Duration pause, Consumer<PeriodicWorker> end) {
        AtomicReference<PeriodicWorker> self = new AtomicReference<>();
        PeriodicWorker.Iteration iteration = () -> {
            seen.add(input.get());
            end.accept(self.get());
            return pause;
        };
        PeriodicWorker worker =
                new PeriodicWorker("resting", HOUR, pause, Duration.ZERO, iteration, _ -> {}, _ -> HOUR);
        self.set(worker);
        input.onChange(worker::endRest);
        worker.start();
        return worker;
    }

    @Test
    void noChangeOfAValueThatWasReadIsMissed() throws InterruptedException {
        try (var _ = started(Duration.ZERO, PeriodicWorker::mayRest)) {
            for (int value = 0; value < 500; value++) {
                input.set(value);
                assertThat(seen.poll(1, TimeUnit.MINUTES)).isEqualTo(value);
            }
        }
    }

    @Test
    void anEqualValueEndsNoRest() throws InterruptedException {
        assertNoSecondIteration(Duration.ZERO, 0);
    }

    @Test
    void aChangeDoesNotShortenTheUsualPause() throws InterruptedException {
        assertNoSecondIteration(HOUR, 1);
    }

    private void assertNoSecondIteration(Duration pause, int value) throws InterruptedException {
        try (var _ = started(pause, PeriodicWorker::mayRest)) {
            assertThat(seen.poll(1, TimeUnit.MINUTES)).isZero();
            input.set(value);
            assertThat(seen.poll(100, TimeUnit.MILLISECONDS)).isNull();
        }
    }

    @Test
    void aRestEndsWhenWorkIsDue() {
        try (var _ = started(Duration.ZERO, worker -> worker.mayRest(Duration.ofMillis(5)))) {
            await().until(() -> seen.size() > 2);
        }
    }

    @Test
    void anIterationWithWorkUnderWayIsFollowedByNoRest() {
        try (var _ = started(Duration.ofMillis(5), _ -> {})) {
            await().until(() -> seen.size() > 2);
        }
    }

    @Test
    void aRestIsAtMostATenthOfTheTimeSinceTheLastChange() {
        assertThat(IntStream.range(0, 600).mapToObj(Duration::ofSeconds))
                .allSatisfy(unchanged ->
                        assertThat(IdleBackoff.after(unchanged)).isLessThanOrEqualTo(unchanged.dividedBy(10)));
        assertThat(IdleBackoff.after(Duration.ofSeconds(19))).isZero();
        assertThat(IdleBackoff.after(HOUR)).isEqualTo(IdleBackoff.MAX_REST);
    }
}
