package org.bolabaden.outrider.core.sidecar;

import io.smallrye.reactive.messaging.annotations.Broadcast;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.plan.PlannerThread;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.OnOverflow;

/**
 * The channel {@code plans}. {@link HaproxyRuntimeUpdateTrigger} subscribes to it, and so may any feature.
 *
 * <p>Only {@link PlannerThread} publishes, and the subscribers run on that thread, so they must not block. A channel
 * carries on in its sender's Vert.x context, if there is one: sent from a request's thread, a plan would wait for the
 * loop that writes responses.
 */
@ApplicationScoped
public class PlanChannel {
    public static final String PLANS = "plans";

    private final Emitter<PlanToApply> plans;

    PlanChannel(@Channel(PLANS) @Broadcast @OnOverflow(OnOverflow.Strategy.LATEST) Emitter<PlanToApply> plans) {
        this.plans = plans;
    }

    /**
     * Publishes a plan, and returns when all appliers have it. A failure of one applier does not keep it from the
     * others.
     */
    void publish(PlanToApply update) {
        CompletableFuture<Throwable> refused = new CompletableFuture<>();
        plans.send(Message.of(update).withNack(fault -> {
            refused.complete(fault);
            return CompletableFuture.completedFuture(null);
        }));
        if (refused.isDone()) {
            throw new IllegalStateException(refused.join());
        }
    }
}
