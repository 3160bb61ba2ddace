package org.bolabaden.outrider.core.health.sentinel.sessions;

import io.smallrye.common.annotation.Identifier;
import io.smallrye.reactive.messaging.connector.InboundConnector;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.LocalInterfaceAddresses;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservationMessage;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.internals.VertxLoops;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.redis.ConnectionTarget;
import org.bolabaden.outrider.support.redis.RedisConnection;
import org.bolabaden.outrider.support.redis.RedisConnector;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.jspecify.annotations.Nullable;

/**
 * The incoming connector {@code redis-sentinel}. It puts a {@link SentinelObservationMessage} on its one channel for
 * everything that a Sentinel or a listed Redis server says. {@link #follow} tells it which servers to listen to,
 * because the registry changes at run time.
 *
 * <p>All its work runs on one event loop. The channel's buffer is bounded: an observation that does not fit is dropped
 * and its Sentinel is asked again, so a slow stage gets the present state late instead of a long backlog.
 */
@ApplicationScoped
@Connector("redis-sentinel")
public class SentinelConnector implements InboundConnector {
    // The buffer holds twice the observations of twenty masters that fail over at once at three Sentinels.
    private static final int CAPACITY = 4_096;
    // The largest reply is that to SENTINEL SENTINELS, with some 600 bytes for each Sentinel.
    private static final int MAX_RESPONSE = 1024 * 1024;
    private static final Duration CONNECTING = Duration.ofSeconds(1);

    private final SentinelObservationBuffer buffer = new SentinelObservationBuffer(CAPACITY);
    private final Context loop;
    private final WorkerExecutor nameWorkers;
    private final WorkerExecutor fileWorkers;
    private volatile @Nullable Sessions sessions;
    private volatile boolean dryRun;

    private record Sessions(RedisConnector connector, SentinelSessions sentinels, RolePollingSessions roles) {}

    /** Creates the connector on the stages' event loop. */
    public SentinelConnector(@Identifier("stages") Vertx vertx) {
        // Name lookups get their own workers, so that an unreachable name server holds up no other stage.
        nameWorkers = vertx.createSharedWorkerExecutor("sentinel-resolver", 2);
        fileWorkers = vertx.createSharedWorkerExecutor("sentinel-files", 1);
        loop = VertxLoops.newContext(vertx);
    }

    @Override
    public Flow.Publisher<? extends Message<?>> getPublisher(Config config) {
        return buffer;
    }

    /**
     * Starts the connector; it connects to no server before {@link #follow} is called.
     *
     * @param addresses which addresses of a host name may be connected to
     * @param events is told of Sentinels that are lost and found
     */
    public void start(OutboundAddressPolicy addresses, EventSink events) {
        InstantSource clock = InstantSource.system();
        HostResolver resolver = new HostResolver(
                nameWorkers,
                host -> addresses.require(
                        host, HostResolver.Lookup.ofTheMachine().of(host)),
                System::nanoTime,
                () -> LocalInterfaceAddresses.read().all());
        RedisConnector connector = new RedisConnector(
                loop.owner(), fileWorkers, resolver, MAX_RESPONSE, new PasswordlessServerReporter(events));
        sessions = new Sessions(
                connector,
                new SentinelSessions(connector, resolver, buffer, clock, events),
                new RolePollingSessions(connector, resolver, buffer, clock, () -> dryRun));
    }

    /** Sets whether this is a dry run, in which Redis gets no command that could change it. */
    public void setDryRun(boolean on) {
        dryRun = on;
    }

    public boolean isDryRun() {
        return dryRun;
    }

    /**
     * Listens to the Sentinels of these services, and asks their backends, from now on. Returns at once; any thread may
     * call it.
     *
     * @param urgent the services whose primary may change soon
     * @param offered the addresses of the offered primaries, each with whether it is asked five times a second
     */
    public void follow(
            Collection<SinglePrimaryService> services, Set<ServiceName> urgent, Map<Endpoint, Boolean> offered) {
        Sessions all = sessions;
        if (all != null) {
            List<SinglePrimaryService> desired = List.copyOf(services);
            loop.runOnContext(ignored -> {
                all.sentinels().follow(desired, urgent);
                all.roles().follow(desired, urgent, offered);
            });
        }
    }

    /**
     * Makes the service's Sentinels begin a failover although the primary is up. The new primary is proven as usual.
     *
     * @return completes when a Sentinel has begun; fails with the last refusal, such as that no replica is fit
     */
    CompletionStage<Void> failover(ServiceName service) {
        return onLoop(all -> all.sentinels().failover(service));
    }

    /**
     * Runs the action on the connection by which the server is asked for its role. Without one it opens a new one, at up
     * to two addresses of a host name, and closes that afterwards.
     */
    <T> CompletionStage<T> usePolled(
            SinglePrimaryService service, Endpoint server, Function<RedisConnection, Future<T>> what) {
        ConnectionTarget target =
                RolePollingSessions.target(service.source(), server).orElseThrow();
        return onLoop(all -> all.roles()
                .connection(target)
                .map(what)
                .orElseGet(() -> all.connector()
                        .connect(target, 0, CONNECTING)
                        .recover(failed -> all.connector().connect(target, 1, CONNECTING))
                        .compose(connection -> what.apply(connection).onComplete(done -> connection.close()))));
    }

    /** Returns the address of that server as the Sentinels spell it, which their replicas reach. For the event loop. */
    Endpoint announced(Endpoint server) {
        Sessions all = sessions;
        return all == null ? server : all.sentinels().announced(server);
    }

    private <T> CompletionStage<T> onLoop(Function<Sessions, Future<T>> work) {
        Promise<T> done = Promise.promise();
        Sessions all = sessions;
        if (all == null) {
            done.fail("the sidecar is stopping");
        } else {
            loop.runOnContext(ignored -> work.apply(all).onComplete(done));
        }
        return done.future().toCompletionStage();
    }

    /** Returns the state of the connection to each Sentinel. */
    public List<RedisConnectionStatus> sentinels() {
        return Optional.ofNullable(sessions)
                .map(all -> all.sentinels().statuses())
                .orElse(List.of());
    }

    /** Returns the state of the connection to each Redis server. */
    public List<RedisConnectionStatus> servers() {
        return Optional.ofNullable(sessions).map(all -> all.roles().statuses()).orElse(List.of());
    }

    /** What the offered primaries have said about themselves, by address. */
    public Map<Endpoint, PrimaryInfo> infos() {
        return presentInfos();
    }

    /**
     * Returns a source of {@link #infos} for a caller that asks at each observation. Quarkus puts a proxy and an
     * interceptor in front of each method of a connector, which cost more than this answer.
     */
    public Supplier<Map<Endpoint, PrimaryInfo>> infoSource() {
        return this::presentInfos;
    }

    private Map<Endpoint, PrimaryInfo> presentInfos() {
        Sessions all = sessions;
        return all == null ? Map.of() : all.roles().infos();
    }

    /** Returns what each connected Sentinel has said about the service's master. */
    public Map<Endpoint, SentinelFailoverReadiness> sentinelReadiness(ServiceName service) {
        return Optional.ofNullable(sessions)
                .map(all -> all.sentinels().readiness(service))
                .orElse(Map.of());
    }

    /** Returns the replicas whose {@code replica-priority} is 0. */
    public Set<Endpoint> unpromotable() {
        return Optional.ofNullable(sessions)
                .map(all -> all.roles().unpromotable())
                .orElse(Set.of());
    }

    /** Closes all connections to Sentinels and Redis servers. */
    @PreDestroy
    public void stop() {
        Sessions all = sessions;
        sessions = null;
        if (all != null) {
            loop.runOnContext(ignored -> {
                all.sentinels().close();
                all.roles().close();
            });
        }
        nameWorkers.close();
        fileWorkers.close();
    }

    /** Runs the listener when a connection or a server's word about itself has changed. Call it after the start. */
    public void onChange(Runnable listener) {
        Sessions all = Objects.requireNonNull(sessions);
        all.sentinels().onChange(listener);
        all.roles().onChange(listener);
    }

    /** Logs once for each server that needs no login although one is configured. Confined to one event loop. */
    static final class PasswordlessServerReporter implements Consumer<ConnectionTarget> {
        // Bounds the servers that are remembered; no fleet has this many.
        private static final int MAX_SERVERS = 1_024;

        private final EventSink events;
        private final Set<Endpoint> reported = new HashSet<>();

        PasswordlessServerReporter(EventSink events) {
            this.events = events;
        }

        @Override
        public void accept(ConnectionTarget target) {
            if (reported.size() < MAX_SERVERS && reported.add(target.address())) {
                events.emit(Event.info("login_not_needed")
                        .backend(target.address())
                        .reason("the server has no password or no such user, so Outrider"
                                + " connects without the configured credentials"));
            }
        }
    }
}
