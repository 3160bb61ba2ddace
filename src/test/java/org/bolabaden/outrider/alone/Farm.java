package org.bolabaden.outrider.alone;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The servers and clients of a round. They share one event loop, so a pause of the machine hits both HAProxies alike.
 */
final class Farm implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context loop = vertx.getOrCreateContext();
    private final List<NetClient> sources = IntStream.rangeClosed(0, Traffic.USERS_WITH_SESSIONS)
            .mapToObj(user -> vertx.createNetClient(
                    user == 0 ? new NetClientOptions() : new NetClientOptions().setLocalAddress("127.78.0." + user)))
            .toList();
    private final Map<String, AppServer> servers = new HashMap<>();
    private final Map<String, Agent> agents = new HashMap<>();
    private final List<CompletableFuture<?>> changes = new ArrayList<>();
    private final Ports ports;
    private volatile boolean stopped;

    Farm(Ports ports) {
        this.ports = ports;
    }

    void open(List<Story> stories) {
        stories.forEach(story -> story.backend().eachServer().forEach(server -> open(story, server)));
        SrvResponder responder =
                new SrvResponder(stories.stream().map(Story::backend).toList(), ports);
        onLoop(() -> responder.listen(vertx));
        awaitChanges();
    }

    private void open(Story story, int server) {
        DrawnBackend backend = story.backend();
        String address = backend.address(server);
        servers.put(address, new AppServer(vertx, server, addresses(story, server)));
        change(backend, server, app -> app.limit(story.traffic().limit()));
        change(backend, server, app -> app.become(Behaviour.HEALTHY));
        if (backend.weights() == WeightSource.AGENT) {
            Agent agent = new Agent();
            agents.put(address, agent);
            onLoop(() -> agent.listen(vertx, address, ports.agent()));
        }
    }

    private List<SocketAddress> addresses(Story story, int server) {
        DrawnBackend backend = story.backend();
        boolean moves = story.movesServers();
        List<Integer> open = moves
                ? List.of(ports.server(), ports.check(), ports.spare())
                : backend.check().form().hasOwnPort()
                        ? List.of(ports.server(), ports.check())
                        : List.of(ports.server());
        return Stream.of(backend.address(server), backend.spareAddress(server))
                .limit(moves ? 2 : 1)
                .flatMap(host -> open.stream().map(port -> SocketAddress.inetSocketAddress(port, host)))
                .toList();
    }

    /** Waits until all servers behave as they were told. */
    void awaitChanges() {
        changes.forEach(change -> change.orTimeout(1, TimeUnit.MINUTES).join());
        changes.clear();
    }

    void change(DrawnBackend backend, int server, Function<AppServer, Future<?>> change) {
        AppServer app = servers.get(backend.address(server));
        onLoop(() -> change.apply(app));
    }

    Agent agent(DrawnBackend backend, int server) {
        return agents.get(backend.address(server));
    }

    private void onLoop(Supplier<Future<?>> change) {
        CompletableFuture<Object> done = new CompletableFuture<>();
        loop.runOnContext(now -> change.get().onSuccess(done::complete).onFailure(done::completeExceptionally));
        changes.add(done);
    }

    /**
     * Sends each request to both HAProxies. A user with a session waits for both responses, so that the requests have
     * an order.
     */
    void startClients(History history) {
        Traffic traffic = history.story.traffic();
        FrontendClient toAlone = new FrontendClient(sources, history.backend, ports.alone());
        FrontendClient toOurs = new FrontendClient(sources, history.backend, ports.ours());
        var numbers = IntStream.iterate(0, number -> number + 1).iterator();
        Set<Integer> waiting = new HashSet<>();
        loop.runOnContext(now -> repeat(1000 / traffic.rate(), () -> {
            double at = history.round.now();
            Traffic.PageRequest pageRequest = traffic.pageRequest(numbers.nextInt(), history.backend);
            if (history.backend.affinity().hasSessions() && !waiting.add(pageRequest.user())) {
                return;
            }
            Future<Response> toUs = toOurs.send(pageRequest);
            toAlone.send(pageRequest)
                    .onSuccess(alone -> toUs.onSuccess(ours -> {
                        waiting.remove(pageRequest.user());
                        if (!stopped) {
                            history.requests.add(
                                    new History.Request(at, history.round.now(), pageRequest, alone, ours));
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

    /**
     * All backends keep one beat, which saves most wake-ups. A late beat is left out, so a busy machine gets fewer
     * requests.
     */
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
