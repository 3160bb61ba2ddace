package org.bolabaden.outrider.features.fleet.traefik;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.jspecify.annotations.Nullable;

/**
 * Lets another thread get all routers of the running Traefik, Outrider's own included. {@link TraefikPoller} owns
 * the connection to the API, so its thread reads them at the end of a poll.
 */
public final class LiveRouterQuery {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final AtomicReference<@Nullable CompletableFuture<Optional<Reading>>> pendingRequest =
            new AtomicReference<>();
    private final Runnable wakePoller;

    // Only the poller's thread uses these fields.
    private final ApiList httpRouters = new ApiList("http/routers", "");
    private final ApiList tcpRouters = new ApiList("tcp/routers", "");
    private final MemoizedResult<TraefikConfig> parsed = new MemoizedResult<>();
    private TraefikConfig last = TraefikConfig.EMPTY;

    /** Traefik's HTTP and TCP routers, and how long Traefik took to list them. */
    public record Reading(Collection<Router> routers, Collection<Router> tcp, Duration took) {}

    LiveRouterQuery(Runnable wakePoller) {
        this.wakePoller = wakePoller;
    }

    /** Blocks until the poller has read the routers; empty if the API does not answer. */
    public Optional<Reading> read() throws InterruptedException {
        CompletableFuture<Optional<Reading>> own = new CompletableFuture<>();
        CompletableFuture<Optional<Reading>> response =
                Objects.requireNonNullElse(pendingRequest.compareAndExchange(null, own), own);
        wakePoller.run();
        try {
            return response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException unanswered) {
            return Optional.empty();
        }
    }

    /** Reads the routers for the threads that wait in {@link #read}, if there are any. */
    void answer(Optional<TraefikApi> api) {
        CompletableFuture<Optional<Reading>> pending = pendingRequest.getAndSet(null);
        if (pending != null) {
            pending.complete(api.flatMap(this::list));
        }
    }

    private Optional<Reading> list(TraefikApi api) {
        long began = System.nanoTime();
        try {
            ApiConfigParser.Lists http = new ApiConfigParser.Lists(httpRouters.read(api), List.of(), List.of());
            ApiConfigParser.Lists tcp = new ApiConfigParser.Lists(tcpRouters.read(api), List.of(), List.of());
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            last = parsed.of(
                    List.of(http, tcp), () -> ApiConfigParser.read(List.of(), http, tcp, Optional.empty(), last));
            return Optional.of(new Reading(
                    last.http().routers().values(), last.tcp().routers().values(), took));
        } catch (IOException silent) {
            // Not reported here: TraefikPoller reports a failing API at its next poll.
            return Optional.empty();
        }
    }
}
