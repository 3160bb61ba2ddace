package org.bolabaden.outrider.alone;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.NetClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The servers and clients of a round. They share one event loop, so a pause of the machine hits both HAProxies alike. */
final class Farm implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context loop = vertx.getOrCreateContext();
    private final NetClient client = vertx.createNetClient();
    private final Map<String, AppServer> servers = new HashMap<>();
    private final List<CompletableFuture<?>> changes = new ArrayList<>();
    private final Ports ports;
    private volatile boolean stopped;

    Farm(Ports ports) {
        this.ports = ports;
    }

    /** Waits until all servers behave as they were told. */
    void awaitChanges() {
        changes.forEach(change -> change.orTimeout(1, TimeUnit.MINUTES).join());
        changes.clear();
    }

    void set(DrawnBackend backend, int server, Behaviour behaviour) {
        List<Integer> open =
                backend.check().form().hasOwnPort() ? List.of(ports.server(), ports.check()) : List.of(ports.server());
        AppServer app =
                servers.computeIfAbsent(backend.address(server), address -> new AppServer(vertx, address, open));
        CompletableFuture<Object> done = new CompletableFuture<>();
        loop.runOnContext(
                now -> app.become(behaviour).onSuccess(done::complete).onFailure(done::completeExceptionally));
        changes.add(done);
    }

    /** Sends each request to both HAProxies. */
    void startClients(History history) {
        Traffic traffic = history.story.traffic();
        FrontendClient toAlone = new FrontendClient(client, history.backend, ports.alone());
        FrontendClient toOurs = new FrontendClient(client, history.backend, ports.ours());
        var numbers = IntStream.iterate(0, number -> number + 1).iterator();
        loop.runOnContext(now -> repeat(1000 / traffic.rate(), () -> {
            double at = history.round.now();
            String request = traffic.request(numbers.nextInt(), history.backend);
            Future<Outcome> ours = toOurs.send(request);
            toAlone.send(request)
                    .onSuccess(alone -> ours.onSuccess(outcome -> {
                        if (!stopped) {
                            history.requests.add(
                                    new History.Request(at, request.startsWith("GET /broken"), alone, outcome));
                        }
                    }));
        }));
    }

    /** Logs when the machine has kept the servers from responding for long enough to fail a health check. */
    void watchForPauses(RoundLog log) {
        double from = log.now();
        loop.runOnContext(now -> vertx.setTimer(100, timer -> {
            if (log.now() - from > 0.6) {
                log.pauses.add(new RoundLog.Span(from, log.now()));
            }
            if (!stopped) {
                watchForPauses(log);
            }
        }));
    }

    void stopClients() {
        stopped = true;
    }

    /** All backends keep one beat, which saves most wake-ups. A late beat is left out, so a busy machine gets fewer requests. */
    private void repeat(int millis, Runnable action) {
        long now = System.currentTimeMillis();
        long due = ((now + 2) / millis + 1) * millis;
        vertx.setTimer(due - now, timer -> {
            if (!stopped) {
                if (System.currentTimeMillis() - due < millis) {
                    action.run();
                }
                repeat(millis, action);
            }
        });
    }

    @Override
    public void close() {
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }
}
