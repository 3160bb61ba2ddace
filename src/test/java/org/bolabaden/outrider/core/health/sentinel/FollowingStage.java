package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.SentinelSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservationMessage;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelConnector;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.eclipse.microprofile.reactive.messaging.Message;

/** The sentinel stage with its real connector, joined as Quarkus joins them, following a real fleet. */
final class FollowingStage implements AutoCloseable {
    static final ServiceName SERVICE = new ServiceName("redis-main");
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** An event and when it was reported. */
    record Told(Instant at, Event event) {}

    private final Vertx vertx = Vertx.vertx();
    private final SentinelConnector connector = new SentinelConnector(vertx);
    private final List<Told> told = new CopyOnWriteArrayList<>();
    private final PrimaryTrackingStage stage;

    private FollowingStage(
            Path state, Consumer<Map<ServiceName, Primary>> watcher, List<SinglePrimaryService> watches) {
        stage = new PrimaryTrackingStage(
                connector,
                state,
                OutboundAddressPolicy.ANY,
                () -> tell(watcher),
                event -> told.add(new Told(Instant.now(), event)),
                Clock.systemUTC());
        connector.getPublisher(null).subscribe(new Flow.Subscriber<Message<?>>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(Message<?> message) {
                stage.observe((SentinelObservationMessage) message.getPayload());
            }

            @Override
            public void onError(Throwable failed) {
                throw new AssertionError(failed);
            }

            @Override
            public void onComplete() {}
        });
        stage.start();
        stage.follow(watches);
    }

    private void tell(Consumer<Map<ServiceName, Primary>> watcher) {
        watcher.accept(stage.primaries());
    }

    static FollowingStage of(Path state, SinglePrimaryService... watches) {
        return watched(state, inForce -> {}, watches);
    }

    /** The watcher is told all that comes into force, one after the other. */
    static FollowingStage watched(
            Path state, Consumer<Map<ServiceName, Primary>> watcher, SinglePrimaryService... watches) {
        return new FollowingStage(state, watcher, List.of(watches));
    }

    /** Follows the fleet by all of its sentinels, without passwords. */
    static FollowingStage of(Path state, RedisFleet fleet) {
        return of(state, watch(fleet, fleet.sentinels()));
    }

    static SinglePrimaryService watch(RedisFleet fleet, List<SentinelProcess> sentinels) {
        return watch(fleet, fleet.redis(), sentinels, Optional.empty(), Optional.empty(), HealthCheckTlsSettings.OFF);
    }

    static SinglePrimaryService watch(
            RedisFleet fleet,
            List<RedisProcess> listed,
            List<SentinelProcess> sentinels,
            Optional<LoginCredentials> redis,
            Optional<LoginCredentials> login,
            HealthCheckTlsSettings tls) {
        SentinelSettings settings = new SentinelSettings(
                fleet.master(),
                sentinels.stream().map(one -> local(one.port())).toList(),
                redis,
                login,
                tls,
                tls,
                Optional.empty());
        return new SinglePrimaryService(
                SERVICE, new PrimaryDetectionMethod.Sentinels(settings), listed(listed), Set.of());
    }

    static Map<Endpoint, BackendId> listed(List<RedisProcess> servers) {
        Map<Endpoint, BackendId> listed = new LinkedHashMap<>();
        servers.forEach(one -> listed.put(local(one.port()), id(one)));
        return listed;
    }

    static BackendId id(RedisProcess redis) {
        return new BackendId(SERVICE, local(redis.port()));
    }

    static Endpoint local(int port) {
        return new Endpoint("127.0.0.1", port);
    }

    static Optional<LoginCredentials> login(Path directory, String name, Optional<RedisSecurity.Login> login)
            throws Exception {
        Path file = directory.resolve(name);
        if (login.isPresent()) {
            Files.writeString(file, login.get().password() + "\n");
        }
        return login.map(one -> new LoginCredentials(one.user(), file));
    }

    PrimaryTrackingStage stage() {
        return stage;
    }

    SentinelConnector connector() {
        return connector;
    }

    Primary primary() {
        return stage.primaries().get(SERVICE);
    }

    Instant awaitOffered(RedisProcess redis) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertThat(primary().offered())
                        .as(() ->
                                primary() + "; sentinels " + connector.sentinels() + "; servers " + connector.servers())
                        .contains(id(redis)));
        return ((Primary.Offered) primary()).since();
    }

    /**
     * A majority is enough for an offer. A Sentinel that was never reached is neither reported lost at once, nor found.
     */
    void awaitAllSentinels(RedisFleet fleet) {
        await("all sentinels reached")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> connector.sentinels().stream()
                                .filter(RedisConnectionStatus::up)
                                .count()
                        == fleet.sentinels().size());
    }

    Told awaitEvent(String name) {
        return awaitEvents(name, 1).getFirst();
    }

    List<Told> awaitEvents(String name, int count) {
        await("event " + name)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> told(name).size() >= count);
        return told(name);
    }

    List<Told> told(String name) {
        return told.stream().filter(one -> one.event().name().equals(name)).toList();
    }

    List<Told> told() {
        return new ArrayList<>(told);
    }

    @Override
    public void close() {
        stage.close();
        try {
            vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
        } catch (Exception failed) {
            throw new AssertionError(failed);
        }
    }

    /** Returns why the present primary was offered. */
    String lastProof() {
        return told("primary_offered").getLast().event().reason().orElseThrow();
    }
}
