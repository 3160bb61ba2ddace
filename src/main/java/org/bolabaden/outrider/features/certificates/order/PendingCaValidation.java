package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeOrder;
import org.bolabaden.outrider.features.certificates.order.acme.ChallengeSolver;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;

/**
 * The two waits of a placed order, on a thread of their own: until the responses are visible, and until the CA has
 * decided. They take minutes for a name that fails. The thread changes nothing in DNS or in this node's state.
 */
final class PendingCaValidation {
    private final AcmeOrder order;
    private final ChallengeSolver solver;
    private final long began = System.nanoTime();
    private final FutureTask<Optional<OrderException>> task = new FutureTask<>(this::validate);

    PendingCaValidation(AcmeOrder order, ChallengeSolver solver) {
        this.order = order;
        this.solver = solver;
    }

    void start(Runnable ended) {
        // A lookup in DNS would block the carrier of a virtual thread.
        Thread.ofPlatform().name("certificate-validation").daemon().start(() -> {
            task.run();
            ended.run();
        });
    }

    private Optional<OrderException> validate() throws InterruptedException {
        try {
            solver.awaitVisible();
            order.validate();
            return Optional.empty();
        } catch (OrderException refusal) {
            return Optional.of(refusal);
        }
    }

    boolean hasEnded() {
        return task.isDone();
    }

    AcmeOrder order() {
        return order;
    }

    /** Throws the failure of the challenges, once this has ended. */
    void requirePassed() throws OrderException {
        if (task.state() == Future.State.FAILED) {
            throw new IllegalStateException("the validation failed", task.exceptionNow());
        }
        Optional<OrderException> refusal = task.resultNow();
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    ChallengeSolver solver() {
        return solver;
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    void cancel() {
        task.cancel(true);
    }
}
