package org.bolabaden.outrider.core.report.api;

import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.report.api.access.AllowedHosts;
import org.bolabaden.outrider.core.report.api.access.CallerResolver;
import org.bolabaden.outrider.core.report.api.connections.CliSocketServer;
import org.bolabaden.outrider.core.report.api.connections.ConnectionCountLimit;
import org.bolabaden.outrider.core.report.api.connections.ConnectionTimeouts;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.RetriedStep;
import org.bolabaden.outrider.support.internals.PreTlsConnectionCountingServer;
import org.bolabaden.outrider.support.internals.UnixSocketServer;
import org.bolabaden.outrider.support.internals.VertxHttpInternals;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.SocketFile;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.bolabaden.outrider.support.tls.ReloadingTlsFiles;
import org.bolabaden.outrider.support.tls.TlsFileReloadEvents;

/**
 * The listener of the HTTP interface. Quarkus' own is turned off (quarkus.http.virtual), because it can neither limit
 * connections nor replace the CAs for client certificates. This class accepts the connections and hands their requests
 * to Quarkus.
 *
 * <p>Quarkus' listener also never ends a request that arrives byte by byte. Here, client certificates are required only
 * after the handshake, so that a client without one is told why. Responses are written to memory, within a limit, so
 * that slow clients hold no worker, and the health routes need no worker at all.
 */
@ApplicationScoped
public class ApiHttpServer implements AutoCloseable {
    private static final int MAX_LINE = 4_096;
    private static final int MAX_HEAD = 16_384;
    private static final int HANDSHAKE_SECONDS = 10;
    private static final long POLL_MILLIS = 1_000;

    private final Vertx vertx;
    private final RunningConfiguration configuration;
    private final EventLog eventLog;
    private final ConnectionTimeouts connections;
    private final ConnectionTimeouts commands;
    private volatile Optional<ReloadingTlsFiles> files = Optional.empty();
    private Optional<HttpServer> server = Optional.empty();
    private volatile Optional<CliSocketServer> socket = Optional.empty();
    private Optional<RetriedStep> opening = Optional.empty();

    ApiHttpServer(Vertx vertx, RunningConfiguration configuration, EventLog eventLog, ConnectionTimeouts connections) {
        this.vertx = vertx;
        this.configuration = configuration;
        this.eventLog = eventLog;
        this.connections = connections;
        // Commands have separate limits, so that clients that exhaust the others cannot lock out the operator.
        this.commands = new ConnectionTimeouts(vertx);
    }

    /**
     * Starts to listen, and blocks until it does.
     *
     * @throws IOException with one line for the operator, if the port is taken or a certificate is unusable
     */
    public void open() throws IOException {
        NodeSettings.Api api = configuration.settings().api();
        try {
            files = api.tls().map(tls -> new ReloadingTlsFiles(Optional.of(tls.own()), tls.clientCa()));
        } catch (PemFiles.UnreadableException unusable) {
            throw new IOException("api.tls: " + unusable.getMessage());
        }
        // Open the command socket first, so that it exists by the time the port answers.
        opening = configuration
                .settings()
                .commandSocket()
                .map(path -> new RetriedStep(eventLog, () -> listen(path), refused -> closed(path, refused)));
        HttpServer opened = new PreTlsConnectionCountingServer(
                        vertx, options(api.listen()), new ConnectionCountLimit()::admit)
                .connectionHandler(connections::opened)
                .requestHandler(VertxHttpInternals.quarkusRoutes());
        try {
            opened.listen().toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException refused) {
            socket.ifPresent(CliSocketServer::leave);
            String why = refused.getCause() == null
                    ? refused.getMessage()
                    : refused.getCause().getMessage();
            // The cause is not attached, because only the root cause's message would then be printed.
            throw new IOException("api.listen: cannot listen on " + api.listen() + ": " + why
                    + "; stop the program that uses it, or choose another address");
        }
        server = Optional.of(opened);
        files.ifPresent(followed -> vertx.setPeriodic(
                POLL_MILLIS, tick -> vertx.executeBlocking(() -> reloadTls(followed, opened), false)));
    }

    private CompletionStage<Path> listen(Path path) {
        UnixSocketServer http = new UnixSocketServer(vertx, plain());
        http.connectionHandler(commands::opened).requestHandler(VertxHttpInternals.quarkusRoutes());
        CliSocketServer opened = new CliSocketServer(http);
        try {
            opened.listen(path);
        } catch (IOException | RuntimeException refused) {
            return CompletableFuture.failedFuture(refused);
        }
        socket = Optional.of(opened);
        return CompletableFuture.completedFuture(path);
    }

    private static Fault closed(Path path, Throwable refused) {
        return Fault.of(Event.warn("command_socket_failed")
                .reason("api.socket: cannot listen on " + path + ": " + SocketFile.why(refused)
                        + "; meanwhile commands use api.listen and the token in api.token_file"));
    }

    /** Returns whether a {@code Host} header, with or without a port, is an accepted name of this sidecar. */
    boolean isCalled(String host) {
        return AllowedHosts.isOne(host, AllowedHosts.of(configuration.settings(), configuration.services()));
    }

    /**
     * Returns the limits that apply to the request's connection: those for commands, or those for all other clients.
     */
    ConnectionTimeouts connections(HttpServerRequest request) {
        return CallerResolver.isOperator(request) ? commands : connections;
    }

    private Optional<ReloadingTlsFiles.Result> reloadTls(ReloadingTlsFiles followed, HttpServer opened) {
        ReloadingTlsFiles.Result result = followed.reload();
        if (result instanceof ReloadingTlsFiles.Result.Renewed) {
            // The new certificate applies to new connections. Open ones are not interrupted.
            opened.updateSSLOptions(
                            options(configuration.settings().api().listen()).getSslOptions(), true)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        TlsFileReloadEvents.of("api.tls", result).ifPresent(eventLog::emit);
        return Optional.of(result);
    }

    /** Returns the CAs that must have signed a client's certificate, or empty if clients need none. */
    Optional<X509ExtendedTrustManager> callers() {
        return files.flatMap(ReloadingTlsFiles::cas);
    }

    private static HttpServerOptions plain() {
        return new HttpServerOptions()
                .setMaxInitialLineLength(MAX_LINE)
                .setMaxHeaderSize(MAX_HEAD)
                .setHandle100ContinueAutomatically(true)
                .setHttp2ClearTextEnabled(false);
    }

    private HttpServerOptions options(Endpoint listen) {
        HttpServerOptions options = plain().setHost(listen.host())
                .setPort(listen.port())
                .setTcpKeepAlive(true)
                .setSslHandshakeTimeout(HANDSHAKE_SECONDS);
        files.ifPresent(followed -> {
            options.setSsl(true).setEnabledSecureTransportProtocols(Set.of("TLSv1.2", "TLSv1.3"));
            followed.credentials().ifPresent(own -> options.setKeyCertOptions(KeyCertOptions.wrap(own)));
            // A certificate is requested but not required, so that a client without one gets an explanation and local
            // health probes work.
            followed.cas()
                    .ifPresent(trust ->
                            options.setTrustOptions(TrustOptions.wrap(trust)).setClientAuth(ClientAuth.REQUEST));
        });
        return options;
    }

    @Override
    public void close() {
        opening.ifPresent(RetriedStep::close);
        socket.ifPresent(CliSocketServer::leave);
        server.ifPresent(HttpServer::close);
    }
}
