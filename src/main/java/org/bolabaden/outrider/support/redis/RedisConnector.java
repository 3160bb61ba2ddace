package org.bolabaden.outrider.support.redis;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.redis.ConnectionTarget.LoginUse;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.secret.SecretFile;
import org.bolabaden.outrider.support.tls.ExpectedHostnameVerification;
import org.bolabaden.outrider.support.tls.SystemTrustManager;
import org.bolabaden.outrider.support.tls.VertxPemFiles;
import org.jspecify.annotations.Nullable;

/**
 * Connects to Redis servers and Sentinels: it resolves the name, rereads the password, connects, verifies the
 * certificate and logs in. The password is never part of a URL, and so appears in no error.
 *
 * <p>Confined to one event loop.
 *
 * @param files reads password files, which may block
 * @param maxReplyBytes the most bytes that a reply may have
 * @param open is told of each server that needs no login although one is configured
 */
public record RedisConnector(
        Vertx vertx, WorkerExecutor files, HostResolver resolver, int maxReplyBytes, Consumer<ConnectionTarget> open) {
    private static final int MAX_PASSWORD = 4096;
    private static final Set<String> WANTS_LOGIN = Set.of("NOAUTH", "NOPERM");

    /**
     * Opens a new connection.
     *
     * @param attempt the attempt's number, which selects the next address of a name that has several
     * @param within the time limit for all steps together
     */
    public Future<RedisConnection> connect(ConnectionTarget target, int attempt, Duration within) {
        Attempt attempted = new Attempt();
        Future<RedisConnection> whole = password(target)
                .compose(password -> resolver.of(target.address().host())
                        .map(addresses -> addresses.get(Math.floorMod(attempt, addresses.size())))
                        .compose(address -> RedisConnection.open(
                                vertx,
                                SocketAddress.inetSocketAddress(target.address().port(), HostResolver.text(address)),
                                options(target, within),
                                maxReplyBytes))
                        .map(attempted::opened)
                        .compose(connected -> login(connected, target, password, within)));
        return RedisConnection.within(vertx, whole, within).onFailure(failed -> attempted.giveUp());
    }

    /** One attempt to connect. If it is given up while still connecting, its connection is closed on arrival. */
    private static final class Attempt {
        private @Nullable RedisConnection open;
        private boolean over;

        private RedisConnection opened(RedisConnection connection) {
            open = connection;
            if (over) {
                connection.close();
            }
            return connection;
        }

        private void giveUp() {
            over = true;
            if (open != null) {
                open.close();
            }
        }
    }

    private static NetClientOptions options(ConnectionTarget target, Duration within) {
        NetClientOptions tcp = new NetClientOptions().setTcpNoDelay(true).setConnectTimeout((int) within.toMillis());
        if (target.tls().enabled()) {
            tls(target, tcp);
        }
        return tcp;
    }

    private static void tls(ConnectionTarget target, NetClientOptions tcp) {
        // ExpectedHostnameVerification verifies the certificate's name, because the client only knows the IP address.
        tcp.setSsl(true)
                .setHostnameVerificationAlgorithm("HTTPS")
                .setSslEngineOptions(new ExpectedHostnameVerification(target.serverName()));
        tcp.setTrustOptions(SystemTrustManager.options(target.tls().ca()));
        target.tls().credentials().ifPresent(own -> tcp.setKeyCertOptions(VertxPemFiles.credentials(own)));
    }

    private Future<Optional<String>> password(ConnectionTarget target) {
        return target.login()
                .map(login -> files.executeBlocking(() -> Optional.of(read(login)), false))
                .orElse(Future.succeededFuture(Optional.empty()));
    }

    private static String read(LoginCredentials login) throws IOException {
        try {
            return SecretFile.line(login.passwordFile(), MAX_PASSWORD);
        } catch (IOException unusable) {
            throw new IOException(ConnectionError.UNREADABLE_PASSWORD + ConnectionError.why(unusable), unusable);
        }
    }

    private Future<RedisConnection> login(
            RedisConnection connection, ConnectionTarget target, Optional<String> password, Duration within) {
        if (password.isEmpty()) {
            // There is no password to send. A server that needs one will refuse the first command.
            return Future.succeededFuture(connection);
        }
        if (target.use() == LoginUse.WHEN_ASKED) {
            return connection
                    .ask(within, "SENTINEL", "MYID")
                    .onSuccess(reply -> open.accept(target))
                    .map(connection)
                    .recover(refused ->
                            refused instanceof RedisErrorReplyException one && WANTS_LOGIN.contains(one.code())
                                    ? authenticate(connection, target, password.get(), within)
                                    : Future.failedFuture(refused));
        }
        return authenticate(connection, target, password.get(), within)
                .recover(refused -> target.use() == LoginUse.ALWAYS
                        ? Future.failedFuture(refused)
                        : withoutLogin(connection, target, refused, within));
    }

    private static Future<RedisConnection> authenticate(
            RedisConnection connection, ConnectionTarget target, String password, Duration within) {
        String[] words = target.login()
                .flatMap(LoginCredentials::user)
                .map(user -> List.of("AUTH", user, password))
                .orElseGet(() -> List.of("AUTH", password))
                .toArray(String[]::new);
        return connection.ask(within, words).map(connection);
    }

    /**
     * Goes on without a login if the server answers PING after refusing AUTH, as most Sentinels beside a Redis with a
     * password do. The refusal itself differs by version, and by whether a user was named.
     */
    private Future<RedisConnection> withoutLogin(
            RedisConnection connection, ConnectionTarget target, Throwable refused, Duration within) {
        if (!(refused instanceof RedisErrorReplyException)) {
            return Future.failedFuture(refused);
        }
        return connection
                .ask(within, "PING")
                .onSuccess(pong -> open.accept(target))
                .map(connection)
                .recover(closed -> Future.failedFuture(refused));
    }
}
