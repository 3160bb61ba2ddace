package org.bolabaden.outrider.damage.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The waits of a round. Here the passing of time is the subject. */
final class Time {
    private Time() {}

    static void pass(int seconds) {
        try {
            Thread.sleep(Duration.ofSeconds(seconds));
        } catch (InterruptedException closed) {
            throw new IllegalStateException(closed);
        }
    }

    /** Returns false if the condition has not come true in that time. */
    static boolean within(int seconds, BooleanSupplier condition) {
        Instant end = Instant.now().plusSeconds(seconds);
        while (!condition.getAsBoolean()) {
            if (Instant.now().isAfter(end)) {
                return false;
            }
            pass(1);
        }
        return true;
    }

    static void until(Supplier<String> what, BooleanSupplier condition) {
        assertThat(within(300, condition)).as(what).isTrue();
    }

    /** Does the work for all items at once, and waits for it. */
    static <T> void together(Collection<T> items, Consumer<T> work) {
        CompletableFuture.allOf(items.stream()
                        .map(item -> CompletableFuture.runAsync(() -> work.accept(item), Thread::startVirtualThread))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
