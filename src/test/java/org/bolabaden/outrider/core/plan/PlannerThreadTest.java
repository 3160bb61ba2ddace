package org.bolabaden.outrider.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PlannerThreadTest {
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final List<ReplanRequest> planned = new CopyOnWriteArrayList<>();

    @AutoClose
    private PlannerThread thread;

    @Test
    void whatComesWhileAPlanIsMadeNeedsOneMore() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch go = new CountDownLatch(1);
        Consumer<ReplanRequest> maker = cause -> {
            planned.add(cause);
            begun.countDown();
            awaitQuietly(go);
        };
        thread = new PlannerThread(events::add);
        ReplanRequest first = new ReplanRequest(0, false);
        thread.replan(first);
        thread.start(maker);
        begun.await();

        for (int i = 1; i <= 1_000; i++) {
            thread.replan(new ReplanRequest(i, false));
        }
        go.countDown();

        await().until(() -> planned.size() == 2);
        assertThat(planned).containsExactly(first, new ReplanRequest(1, false));
    }

    @Test
    void aPlanThatFailsIsToldAndTheNextIsMade() {
        Consumer<ReplanRequest> maker = cause -> {
            if (cause.at() == 0) {
                throw new IllegalStateException("a bug");
            }
            planned.add(cause);
        };
        thread = new PlannerThread(events::add);
        thread.start(maker);
        thread.replan(new ReplanRequest(0, false));
        await().until(() -> !events.isEmpty());
        thread.replan(new ReplanRequest(1, false));

        await().until(() -> planned.size() == 1);
        assertThat(events).singleElement().satisfies(event -> {
            assertThat(event.name()).isEqualTo("planner_fault");
            assertThat(event.reason()).hasValueSatisfying(why -> assertThat(why).contains("a bug"));
        });
        assertThat(thread.heartbeat().fault(System.nanoTime())).isEmpty();
    }

    @Test
    void aPlanIsMadeWhenTheTimeHasComeThatWasNamedLast() {
        List<Instant> made = new CopyOnWriteArrayList<>();
        thread = new PlannerThread(events::add);
        thread.start(cause -> made.add(Instant.now()));
        thread.replanAt(Optional.of(Instant.now().plusSeconds(3_600)));
        thread.replanAt(Optional.empty());
        Instant wanted = Instant.now().plusMillis(50);
        thread.replanAt(Optional.of(wanted));

        await().until(() -> !made.isEmpty());

        assertThat(made).singleElement().satisfies(at -> assertThat(at).isAfterOrEqualTo(wanted));
    }

    @Test
    void howeverOftenTimeCallsForAPlanOneASecondIsMade() {
        List<Long> made = new CopyOnWriteArrayList<>();
        thread = new PlannerThread(events::add);
        thread.start(cause -> {
            made.add(System.nanoTime());
            thread.replanAt(Optional.of(Instant.now()));
        });
        thread.replan(new ReplanRequest(0, false));

        await().until(() -> made.size() >= 4);

        assertThat(made.get(3) - made.get(1)).isGreaterThanOrEqualTo(2 * PlannerThread.MIN_INTERVAL.toNanos());
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }
}
