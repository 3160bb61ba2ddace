package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.SentinelSettings;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Sessions to real sentinels and servers: lost, found, refused, encrypted, discovered. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class SentinelSessionsTest {
    @TempDir
    Path directory;

    @Test
    void aSentinelThatIsStoppedIsMissedWithinThreeSecondsAndFoundAgain() {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = FollowingStage.of(directory, fleet)) {
            following.awaitOffered(fleet.primary());
            following.awaitAllSentinels(fleet);
            SentinelProcess silent = fleet.sentinels().getFirst();
            Instant stopped = Instant.now();

            silent.freeze();

            FollowingStage.Told lost = following.awaitEvent("sentinel_lost");
            assertThat(lost.event().backend()).contains(silent.endpoint());
            assertThat(Duration.between(stopped, lost.at())).isLessThan(Duration.ofSeconds(3));
            silent.thaw();
            assertThat(following.awaitEvent("sentinel_found").event().backend()).contains(silent.endpoint());
        }
    }

    @Test
    void aSentinelThatWasStartedAgainIsSubscribedToAgainAndItsVoteCounts() {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = FollowingStage.of(directory, fleet)) {
            RedisProcess old = fleet.primary();
            following.awaitOffered(old);
            following.awaitAllSentinels(fleet);
            for (SentinelProcess sentinel : fleet.sentinels()) {
                sentinel.kill();
                sentinel.start();
            }
            following.awaitEvents("sentinel_found", 3);
            fleet.awaitQuiet();

            old.kill();

            following.awaitOffered(fleet.awaitOtherThan(old));
            assertThat(following.lastProof()).contains("sentinels voted for");
        }
    }

    @Test
    void usersWithFewRightsAndTlsAreEnoughToFollowAFailover() throws Exception {
        RedisSecurity security =
                RedisSecurity.users("redis-secret", "sentinel-secret").withTls(directory);
        try (RedisFleet fleet = RedisFleet.in(directory).security(security).start();
                FollowingStage following = FollowingStage.of(directory, watch(fleet, security, security, trusting()))) {
            RedisProcess old = fleet.primary();
            following.awaitOffered(old);

            old.kill();

            following.awaitOffered(fleet.awaitOtherThan(old));
            assertThat(following.lastProof()).contains("sentinels voted for");
        }
    }

    private HealthCheckTlsSettings trusting() {
        return new HealthCheckTlsSettings(
                true, Optional.of(directory.resolve("ca.pem")), Optional.empty(), Optional.empty());
    }

    private org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService watch(
            RedisFleet fleet, RedisSecurity redis, RedisSecurity sentinels, HealthCheckTlsSettings tls)
            throws Exception {
        return FollowingStage.watch(
                fleet,
                fleet.redis(),
                fleet.sentinels(),
                FollowingStage.login(directory, "redis-password", redis.redis()),
                FollowingStage.login(directory, "sentinel-password", sentinels.sentinel()),
                tls);
    }

    @Test
    void oneThatTalksNonsenseIsToldOfOnceAndAgainWhenItMakesSense() {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                SentinelRelay relay = new SentinelRelay(fleet.sentinels().getFirst());
                FollowingStage following = FollowingStage.of(directory, through(fleet, relay, Optional.empty()))) {
            following.awaitOffered(fleet.primary());

            relay.blurt("+AUTH hunter2 is what you said\r\n");

            assertThat(following.awaitEvent("sentinel_lost").event().reason().orElseThrow())
                    .contains("a reply without a request", "see what listens there")
                    .doesNotContain("hunter2");
            following.awaitEvent("sentinel_found");
            assertThat(following.told("sentinel_lost")).hasSize(1);
        }
    }

    @Test
    void aSentinelWithoutALoginNeverSeesThePasswordOfRedis() throws Exception {
        Optional<RedisSecurity.Login> login = Optional.of(new RedisSecurity.Login(Optional.empty(), "redis-secret"));
        RedisSecurity servers = new RedisSecurity(login, Optional.empty(), Optional.empty());
        try (RedisFleet fleet = RedisFleet.in(directory).security(servers).start();
                SentinelRelay relay = new SentinelRelay(fleet.sentinels().getFirst());
                FollowingStage following = FollowingStage.of(
                        directory, through(fleet, relay, FollowingStage.login(directory, "redis-password", login)))) {
            following.awaitOffered(fleet.primary());

            assertThat(relay.heard()).contains("SENTINEL").doesNotContain("AUTH", "REDIS-SECRET");
        }
    }

    private static org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService through(
            RedisFleet fleet, SentinelRelay relay, Optional<LoginCredentials> login) {
        SentinelSettings settings = new SentinelSettings(
                fleet.master(),
                List.of(relay.place()),
                login,
                login,
                HealthCheckTlsSettings.OFF,
                HealthCheckTlsSettings.OFF,
                Optional.empty());
        return new org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService(
                FollowingStage.SERVICE,
                new PrimaryDetectionMethod.Sentinels(settings),
                FollowingStage.listed(fleet.redis()),
                Set.of());
    }

    @Test
    void aPasswordThatIsRefusedIsToldWithoutItAndTheNextOneIsReadFromTheFile() throws Exception {
        RedisSecurity right = RedisSecurity.passwords("redis-secret", "sentinel-secret");
        RedisSecurity wrong = RedisSecurity.passwords("redis-secret", "wrong-secret");
        try (RedisFleet fleet = RedisFleet.in(directory).security(right).start();
                FollowingStage following =
                        FollowingStage.of(directory, watch(fleet, right, wrong, HealthCheckTlsSettings.OFF))) {
            assertThat(following.awaitEvent("sentinel_lost").event().reason().orElseThrow())
                    .contains("WRONGPASS");

            Files.writeString(directory.resolve("sentinel-password"), "sentinel-secret\n");

            following.awaitOffered(fleet.primary());
            assertThat(following.told().toString()).doesNotContain("-secret");
            assertThat(following.stage().statuses().toString()).doesNotContain("-secret");
        }
    }

    @Test
    void sentinelsWithoutAPasswordBesideARedisWithOneAreAskedWithoutALogin() throws Exception {
        Optional<RedisSecurity.Login> login = Optional.of(new RedisSecurity.Login(Optional.empty(), "redis-secret"));
        RedisSecurity servers = new RedisSecurity(login, Optional.empty(), Optional.empty());
        RedisSecurity configured = new RedisSecurity(login, login, Optional.empty());
        try (RedisFleet fleet = RedisFleet.in(directory).security(servers).start();
                FollowingStage following = FollowingStage.of(
                        directory, watch(fleet, configured, configured, HealthCheckTlsSettings.OFF))) {
            RedisProcess old = fleet.primary();
            following.awaitOffered(old);
            old.kill();

            following.awaitOffered(fleet.awaitOtherThan(old));
            assertThat(following.told("login_not_needed")).hasSize(3);
            assertThat(following.told("sentinel_lost")).isEmpty();
        }
    }

    @Test
    void aLoginThatMayAskAndNotSubscribeIsToldOnceAndFailoversAreFollowedAllTheSame() throws Exception {
        RedisSecurity security = RedisSecurity.users("redis-secret", "sentinel-secret");
        try (RedisFleet fleet = RedisFleet.in(directory).security(security).start()) {
            fleet.sentinels().forEach(one -> one.ask("ACL", "SETUSER", "outrider", "resetchannels"));
            try (FollowingStage following =
                    FollowingStage.of(directory, watch(fleet, security, security, HealthCheckTlsSettings.OFF))) {
                RedisProcess old = fleet.primary();
                following.awaitOffered(old);
                assertThat(following
                                .awaitEvents("sentinel_not_subscribed", 3)
                                .getFirst()
                                .event()
                                .reason()
                                .orElseThrow())
                        .contains("NOPERM", "allchannels");
                old.kill();

                following.awaitOffered(fleet.awaitOtherThan(old));
                assertThat(following.told("sentinel_not_subscribed")).hasSize(3);
                assertThat(following.told("sentinel_lost")).isEmpty();
            }
        }
    }

    @Test
    void aPrimaryWhoseNameDoesNotResolveLeavesItsSentinelUp() {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                SentinelProcess sentinel = SentinelProcess.start(
                        directory,
                        RedisSecurity.none(),
                        Map.of(fleet.master(), fleet.primary()),
                        1,
                        List.of("sentinel resolve-hostnames yes", "sentinel monitor lost nowhere.invalid 7000 1"))) {
            SentinelSettings settings = new SentinelSettings(
                    "lost",
                    List.of(FollowingStage.local(sentinel.port())),
                    Optional.empty(),
                    Optional.empty(),
                    HealthCheckTlsSettings.OFF,
                    HealthCheckTlsSettings.OFF,
                    Optional.empty());
            try (FollowingStage following = FollowingStage.of(
                    directory,
                    new org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService(
                            FollowingStage.SERVICE,
                            new PrimaryDetectionMethod.Sentinels(settings),
                            FollowingStage.listed(fleet.redis()),
                            Set.of()))) {
                following.awaitEvent("sentinel_primary_unresolved");

                await().during(Duration.ofSeconds(2))
                        .until(() -> following.connector().sentinels().stream().allMatch(RedisConnectionStatus::up)
                                && following.told("sentinel_lost").isEmpty());
            }
        }
    }

    @Test
    void aLoginThatMaySubscribeAndNotAskIsToldOnce() throws Exception {
        RedisSecurity security = RedisSecurity.users("redis-secret", "sentinel-secret");
        try (RedisFleet fleet = RedisFleet.in(directory).security(security).start();
                FollowingStage following =
                        FollowingStage.of(directory, watch(fleet, security, security, HealthCheckTlsSettings.OFF))) {
            following.awaitOffered(fleet.primary());

            fleet.sentinels().getFirst().ask("ACL", "SETUSER", "outrider", "-sentinel|master");

            assertThat(following.awaitEvent("sentinel_lost").event().reason().orElseThrow())
                    .contains("NOPERM");
            await().during(Duration.ofSeconds(4))
                    .atMost(Duration.ofSeconds(6))
                    .until(() -> following.told("sentinel_lost").size() == 1
                            && following.told("sentinel_found").isEmpty());
        }
    }

    @Test
    void oneConfiguredSentinelIsEnoughToFindTheOthers() {
        try (RedisFleet fleet = RedisFleet.in(directory).start();
                FollowingStage following = FollowingStage.of(
                        directory, FollowingStage.watch(fleet, fleet.sentinels().subList(0, 1)))) {
            RedisProcess old = fleet.primary();
            following.awaitOffered(old);
            await().atMost(FollowingStage.TIMEOUT)
                    .until(() -> following.connector().sentinels().stream()
                                    .filter(RedisConnectionStatus::up)
                                    .count()
                            == 3);

            old.kill();

            following.awaitOffered(fleet.awaitOtherThan(old));
            assertThat(following.lastProof()).contains("of 3 sentinels");
        }
    }

    @Test
    void aPrimaryThatTheRegistryDoesNotListIsNotOfferedAndGetsNoPassword() throws Exception {
        RedisSecurity security = RedisSecurity.passwords("redis-secret", "sentinel-secret");
        Optional<LoginCredentials> redis = FollowingStage.login(directory, "redis", security.redis());
        Optional<LoginCredentials> sentinel = FollowingStage.login(directory, "sentinel", security.sentinel());
        StringBuffer received = new StringBuffer();
        try (RedisFleet fleet = RedisFleet.in(directory).security(security).start();
                ServerSocket stranger = recording(received)) {
            for (SentinelProcess one : fleet.sentinels()) {
                one.ask("SENTINEL", "REMOVE", fleet.master());
                one.ask("SENTINEL", "MONITOR", fleet.master(), "127.0.0.1", "" + stranger.getLocalPort(), "2");
            }
            try (FollowingStage following = FollowingStage.of(
                    directory,
                    FollowingStage.watch(
                            fleet, fleet.redis(), fleet.sentinels(), redis, sentinel, HealthCheckTlsSettings.OFF))) {
                Optional<Endpoint> there = Optional.of(FollowingStage.local(stranger.getLocalPort()));
                await().atMost(FollowingStage.TIMEOUT)
                        .until(() -> following.stage().statuses().get(FollowingStage.SERVICE).sentinels().stream()
                                        .filter(one -> one.names().equals(there))
                                        .count()
                                == 3);

                // What connects there are the sentinels, who ask it once a second.
                await().during(Duration.ofSeconds(2))
                        .until(() -> !received.toString().contains("secret"));
                assertThat(received.toString()).containsIgnoringCase("PING");
                assertThat(following.connector().servers())
                        .extracting(RedisConnectionStatus::address)
                        .containsExactlyInAnyOrderElementsOf(
                                FollowingStage.listed(fleet.redis()).keySet());
                assertThat(following.primary().offered()).isEmpty();
            }
        }
    }

    /** Records what it is sent; says nothing. */
    private static ServerSocket recording(StringBuffer received) throws IOException {
        ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    Socket one = socket.accept();
                    Thread.ofVirtual().start(() -> record(one, received));
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
        return socket;
    }

    private static void record(Socket connection, StringBuffer received) {
        byte[] bytes = new byte[1_024];
        try (connection;
                InputStream in = connection.getInputStream()) {
            for (int read = in.read(bytes); read > 0; read = in.read(bytes)) {
                received.append(new String(bytes, 0, read, StandardCharsets.ISO_8859_1));
            }
        } catch (IOException closed) {
            // What came until then is kept.
        }
    }

    @Test
    void aSentinelThatStopsMonitoringTheMasterSaysSoUntilItMonitorsItAgain() {
        try (RedisFleet fleet =
                        RedisFleet.in(directory).replicas(0).sentinels(1, 1).start();
                FollowingStage following = FollowingStage.of(directory, fleet)) {
            RedisProcess primary = fleet.primary();
            SentinelProcess sentinel = fleet.sentinels().getFirst();
            following.awaitOffered(primary);
            Callable<Optional<String>> reason =
                    () -> following.connector().sentinels().getFirst().reason();

            sentinel.ask("SENTINEL", "REMOVE", fleet.master());
            await().atMost(FollowingStage.TIMEOUT)
                    .until(reason, Optional.of("it monitors no master called redis-main")::equals);

            sentinel.ask("SENTINEL", "MONITOR", fleet.master(), "127.0.0.1", "" + primary.port(), "1");
            await().atMost(FollowingStage.TIMEOUT).until(reason, Optional::isEmpty);
        }
    }
}
