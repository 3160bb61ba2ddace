package org.bolabaden.outrider.core.health.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.redis.ConnectionError;
import org.bolabaden.outrider.support.redis.ConnectionTarget;
import org.bolabaden.outrider.support.redis.ConnectionTarget.LoginUse;
import org.bolabaden.outrider.support.redis.RedisConnection;
import org.bolabaden.outrider.support.redis.RedisConnector;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How connections are made, and that those that fail leave nothing behind. */
@Tag("slow")
class RedisConnectorTest {
    private static final Duration SHORT = Duration.ofMillis(500);
    private static final Duration PATIENT = Duration.ofSeconds(5);

    @TempDir
    Path directory;

    private final List<ConnectionTarget> open = new CopyOnWriteArrayList<>();
    private final Vertx vertx = Vertx.vertx();
    private final Context loop = vertx.getOrCreateContext();
    private final WorkerExecutor workers = vertx.createSharedWorkerExecutor("test", 1);
    private final RedisConnector connector = new RedisConnector(
            vertx,
            workers,
            new HostResolver(workers, RedisConnectorTest::lookup, System::nanoTime),
            1_000_000,
            open::add);

    private static List<InetAddress> lookup(String host) throws IOException {
        if (host.equals("redis_1")) {
            return List.of(InetAddress.getLoopbackAddress());
        }
        throw new UnknownHostException(host);
    }

    @AfterEach
    void close() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    private RedisConnection dial(ConnectionTarget target) throws Exception {
        return dial(target, PATIENT);
    }

    private RedisConnection dial(ConnectionTarget target, Duration within) throws Exception {
        CompletableFuture<RedisConnection> done = new CompletableFuture<>();
        loop.runOnContext(ignored -> {
            Future<RedisConnection> link = connector.connect(target, 0, within);
            link.onSuccess(done::complete).onFailure(done::completeExceptionally);
        });
        try {
            return done.get(10, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        }
    }

    private static ConnectionTarget place(String host, int port, Optional<LoginCredentials> login) {
        return new ConnectionTarget(new Endpoint(host, port), login, HealthCheckTlsSettings.OFF, LoginUse.WHERE_TAKEN);
    }

    private static long descriptors() {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.count();
        } catch (IOException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    @Test
    void twoHundredRefusedPasswordsLeaveNoDescriptors() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "wrong-secret\n");
        Optional<LoginCredentials> wrong = Optional.of(new LoginCredentials(Optional.empty(), password));
        try (RedisProcess redis =
                RedisProcess.start(directory, RedisSecurity.passwords("right", "right"), Optional.empty(), List.of())) {
            ConnectionTarget target = place("127.0.0.1", redis.port(), wrong);
            assertThatThrownBy(() -> dial(target)).hasMessageContaining("WRONGPASS");
            long before = descriptors();

            for (int i = 0; i < 200; i++) {
                assertThatThrownBy(() -> dial(target))
                        .hasMessageContaining("WRONGPASS")
                        .hasMessageNotContaining("secret");
            }

            Awaitility.await().atMost(Duration.ofSeconds(5)).until(() -> descriptors() <= before + 5);
        }
    }

    @Test
    void aLoginIsLeftOutWhereTheServerHasNone() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "of-redis-alone\n");
        try (RedisProcess redis = RedisProcess.start(directory, RedisSecurity.none(), Optional.empty(), List.of())) {
            for (Optional<String> user : List.of(Optional.<String>empty(), Optional.of("app"))) {
                ConnectionTarget target =
                        place("127.0.0.1", redis.port(), Optional.of(new LoginCredentials(user, password)));

                RedisConnection connection = dial(target);

                assertThat(open).contains(target);
                loop.runOnContext(ignored -> connection.close());
            }
        }
    }

    @Test
    void aRedisWhoseDefaultUserMayNotPingIsLoggedInTo() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "of-app\n");
        try (RedisProcess redis = RedisProcess.start(directory, RedisSecurity.none(), Optional.empty(), List.of())) {
            RedisConnection admin = dial(place("127.0.0.1", redis.port(), Optional.empty()));
            ask(admin, "ACL", "SETUSER", "app", "on", ">of-app", "+@all");
            ask(admin, "ACL", "SETUSER", "default", "-@all");

            RedisConnection connection = dial(
                    place("127.0.0.1", redis.port(), Optional.of(new LoginCredentials(Optional.of("app"), password))));

            assertThat(ask(connection, "ACL", "WHOAMI")).isEqualTo("app");
        }
    }

    private String ask(RedisConnection connection, String... words) throws Exception {
        CompletableFuture<String> done = new CompletableFuture<>();
        loop.runOnContext(ignored -> connection
                .ask(words)
                .onSuccess(reply -> done.complete(reply.text()))
                .onFailure(done::completeExceptionally));
        return done.get(10, TimeUnit.SECONDS);
    }

    @Test
    void oneThatAcceptsAndSaysNothingIsGivenUpAndLeavesNoDescriptors() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            ConnectionTarget target = place("127.0.0.1", silent.getLocalPort(), Optional.empty());
            assertThatThrownBy(() -> dial(target, SHORT)).hasMessage("no answer within 500 ms");
            long before = descriptors();
            for (int i = 0; i < 5; i++) {
                assertThatThrownBy(() -> dial(target, SHORT)).hasMessage("no answer within 500 ms");
            }

            Awaitility.await().atMost(Duration.ofSeconds(5)).until(() -> descriptors() <= before + 1);
        }
    }

    @Test
    void aNameThatNoUrlMayHaveIsLookedUpAndConnectedTo() throws Exception {
        try (RedisProcess redis = RedisProcess.start(directory, RedisSecurity.none(), Optional.empty(), List.of())) {
            RedisConnection connection = dial(place("redis_1", redis.port(), Optional.empty()));

            loop.runOnContext(ignored -> connection.close());
        }
    }

    @Test
    void whatIsWrongIsSaidInWords() {
        assertThat(why(place("nowhere", 6_379, Optional.empty()))).isEqualTo("its host name does not resolve");
        assertThat(why(place("127.0.0.1", FreePorts.next(), Optional.empty()))).isEqualTo("connection refused");
        assertThat(why(place(
                        "127.0.0.1",
                        6_379,
                        Optional.of(new LoginCredentials(Optional.empty(), directory.resolve("none"))))))
                // A directory of the test's name might be a secret, as far as anybody can tell.
                .endsWith("/none: no such file");
    }

    private String why(ConnectionTarget target) {
        try {
            dial(target);
            throw new AssertionError("connected");
        } catch (Exception failed) {
            return ConnectionError.why(failed);
        }
    }
}
