package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.SentinelSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/** A stage that follows a real fleet, and a watcher of all that it puts into force. */
final class WatchedStage implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LOOK = Duration.ofMillis(50);
    private static final Duration LASTING = Duration.ofSeconds(1);

    private final RedisFleet fleet;
    private final PrimaryWatcher watcher;
    private final FollowingStage following;

    private WatchedStage(Path state, RedisFleet fleet, SinglePrimaryService service) {
        this.fleet = fleet;
        this.watcher = new PrimaryWatcher(Set.copyOf(service.listed().values()));
        this.following = FollowingStage.watched(state, watcher, service);
    }

    /** Follows the fleet by all of its sentinels, and knows whom they name. */
    static WatchedStage of(Path directory, RedisFleet fleet) {
        return of(directory, fleet, Optional.empty());
    }

    /** The same, with a time after which a node without a majority withholds the primary. */
    static WatchedStage of(Path directory, RedisFleet fleet, Optional<Duration> isolation) {
        List<Endpoint> sentinels = fleet.sentinels().stream()
                .map(one -> FollowingStage.local(one.port()))
                .toList();
        SentinelSettings settings = new SentinelSettings(
                fleet.master(),
                sentinels,
                Optional.empty(),
                Optional.empty(),
                HealthCheckTlsSettings.OFF,
                HealthCheckTlsSettings.OFF,
                isolation);
        SinglePrimaryService service = new SinglePrimaryService(
                FollowingStage.SERVICE,
                new PrimaryDetectionMethod.Sentinels(settings),
                FollowingStage.listed(fleet.redis()),
                Set.of());
        WatchedStage stage = new WatchedStage(state(directory), fleet, service);
        stage.following.awaitOffered(fleet.primary());
        return stage;
    }

    private static Path state(Path directory) {
        try {
            return Files.createTempDirectory(directory, "state");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    FollowingStage following() {
        return following;
    }

    PrimaryWatcher watcher() {
        return watcher;
    }

    Primary primary() {
        return following.primary();
    }

    Optional<BackendId> offered() {
        return primary().offered();
    }

    PrimaryStatus status() {
        return following.stage().statuses().get(FollowingStage.SERVICE);
    }

    /**
     * Waits until these sentinels have agreed on one for a while, and exactly that one has been offered; returns it.
     */
    RedisProcess awaitAgreed(List<SentinelProcess> sentinels) {
        return awaitAgreed(sentinels, agreed -> true);
    }

    /** The same, and it is not that one. */
    RedisProcess awaitOtherThan(RedisProcess old, List<SentinelProcess> sentinels) {
        return awaitAgreed(sentinels, agreed -> agreed != old);
    }

    private RedisProcess awaitAgreed(List<SentinelProcess> sentinels, Predicate<RedisProcess> wanted) {
        try {
            await().atMost(TIMEOUT)
                    .pollInterval(LOOK)
                    .during(LASTING)
                    .until(() -> agreed(sentinels)
                            .filter(wanted)
                            .filter(one -> offered().equals(Optional.of(FollowingStage.id(one))))
                            .isPresent());
        } catch (ConditionTimeoutException late) {
            throw new AssertionError("the sentinels' choice is not offered: " + status(), late);
        }
        return agreed(sentinels).orElseThrow();
    }

    private Optional<RedisProcess> agreed(List<SentinelProcess> sentinels) {
        Set<Integer> ports =
                sentinels.stream().map(SentinelProcess::primaryPort).collect(Collectors.toSet());
        return fleet.redis().stream()
                .filter(one -> ports.equals(Set.of(one.port())))
                .findFirst();
    }

    /** Waits until it has heard that sentinel name that one. */
    void awaitNamed(SentinelProcess sentinel, RedisProcess redis) {
        Endpoint place = FollowingStage.local(sentinel.port());
        Optional<Endpoint> named = Optional.of(FollowingStage.local(redis.port()));
        await().atMost(TIMEOUT)
                .pollInterval(LOOK)
                .until(() -> status().sentinels().stream()
                        .anyMatch(one ->
                                one.address().equals(place) && one.names().equals(named)));
    }

    /** Waits for so long, in which exactly the same is to be in force. */
    void assertUnchanged(Duration time) {
        Optional<BackendId> before = offered();
        int offers = watcher.offers().size();
        await().pollDelay(time).atMost(time.multipliedBy(10)).until(() -> true);
        assertThat(offered()).isEqualTo(before);
        assertThat(watcher.offers()).hasSize(offers);
    }

    void awaitWithheld() {
        await().atMost(TIMEOUT).pollInterval(LOOK).until(() -> primary() instanceof Primary.Withheld);
    }

    @Override
    public void close() {
        following.close();
    }
}
