package org.bolabaden.outrider.api;

import io.quarkus.vertx.http.runtime.VertxHttpRecorder;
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
import java.util.concurrent.CompletionException;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.stages.Stages;
import org.bolabaden.outrider.tls.CertificateEvents;
import org.bolabaden.outrider.tls.PemFiles;
import org.bolabaden.outrider.tls.ReloadingTlsFiles;

/**
 * Where the HTTP interface is reached. Quarkus' own listener is left out (quarkus.http.virtual): it can neither bound who is
 * connected nor exchange the authorities of callers, so this one takes connections and hands their requests to it.
 *
 * <p>Quarkus' listener also ends no request that comes byte by byte. Here client certificates are demanded after the
 * handshake, so that a caller without one is told why. Answers are written to memory, within a bound, so that slow
 * readers hold no worker, and health needs no worker at all.
 */
@ApplicationScoped
public class Listener implements AutoCloseable {
    private static final int LONGEST_LINE = 4_096;
    private static final int LARGEST_HEAD = 16_384;
    private static final int HANDSHAKE_SECONDS = 10;
    private static final long LOOK_MILLIS = 1_000;

    private final Vertx vertx;
    private final Stages stages;
    private final ConnectionLimit connections;
    private final ConnectionLimit commands;
    private volatile Optional<ReloadingTlsFiles> files = Optional.empty();
    private Optional<HttpServer> server = Optional.empty();
    private Optional<CommandServer> socket = Optional.empty();

    Listener(Vertx vertx, Stages stages, ConnectionLimit connections) {
        this.vertx = vertx;
        this.stages = stages;
        this.connections = connections;
        // Room of their own: who fills the other one keeps no operator out.
        this.commands = new ConnectionLimit(vertx);
    }

    /**
     * Begins to listen. Blocks until it does.
     *
     * @throws IOException in one line for the operator: the port is taken, a certificate cannot be used
     */
    public void open() throws IOException {
        NodeSettings.Api api = stages.settings().api();
        try {
            files = api.tls().map(tls -> new ReloadingTlsFiles(Optional.of(tls.own()), tls.clientCa()));
        } catch (PemFiles.UnreadableException unusable) {
            throw new IOException("api.tls: " + unusable.getMessage());
        }
        // First, so that it is there when the port answers.
        socket = stages.settings().commandSocket().flatMap(this::listen);
        HttpServer opened = new CountingServer(vertx, options(api.listen()))
                .connectionHandler(connections::opened)
                .requestHandler(VertxHttpRecorder.getRootHandler());
        try {
            opened.listen().toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException refused) {
            socket.ifPresent(CommandServer::leave);
            String why = refused.getCause() == null
                    ? refused.getMessage()
                    : refused.getCause().getMessage();
            // Without the cause, whose words alone would be told.
            throw new IOException("api.listen: cannot listen on " + api.listen() + ": " + why
                    + "; stop the program that uses it, or choose another address");
        }
        server = Optional.of(opened);
        connections.watch();
        files.ifPresent(followed ->
                vertx.setPeriodic(LOOK_MILLIS, tick -> vertx.executeBlocking(() -> look(followed, opened), false)));
    }

    /** What keeps the socket from being there is told, and nothing else depends on it. */
    private Optional<CommandServer> listen(Path path) {
        CommandServer opened = new CommandServer(vertx, plain());
        opened.connectionHandler(commands::opened).requestHandler(VertxHttpRecorder.getRootHandler());
        try {
            opened.listen(path);
        } catch (IOException | RuntimeException refused) {
            stages.events()
                    .emit(Event.warn("command_socket_failed")
                            .reason("api.socket: cannot listen on " + path + ": " + SocketFile.why(refused)
                                    + "; until a restart, commands use api.listen and the token in api.token_file"));
            return Optional.empty();
        }
        commands.watch();
        return Optional.of(opened);
    }

    /** Whether somebody may call it by that name; {@code Host}, with or without a port. */
    boolean isCalled(String host) {
        return AllowedHosts.isOne(host, AllowedHosts.of(stages.settings(), stages.services()));
    }

    /** Those among whom the caller's connection is. */
    ConnectionLimit connections(HttpServerRequest request) {
        return Callers.isOperator(request) ? commands : connections;
    }

    private Optional<ReloadingTlsFiles.Look> look(ReloadingTlsFiles followed, HttpServer opened) {
        ReloadingTlsFiles.Look look = followed.look();
        if (look instanceof ReloadingTlsFiles.Look.Renewed) {
            // Of connections that are made from now on; nobody's is lost.
            opened.updateSSLOptions(options(stages.settings().api().listen()).getSslOptions(), true)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        CertificateEvents.of("api.tls", look).ifPresent(stages.events()::emit);
        return Optional.of(look);
    }

    /** Who vouches for callers; empty: nobody has to. */
    Optional<X509ExtendedTrustManager> callers() {
        return files.flatMap(ReloadingTlsFiles::authorities);
    }

    private static HttpServerOptions plain() {
        return new HttpServerOptions()
                .setMaxInitialLineLength(LONGEST_LINE)
                .setMaxHeaderSize(LARGEST_HEAD)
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
            // Asked for and not demanded: who has none is told so in words, and health is answered on this machine.
            followed.authorities()
                    .ifPresent(trust ->
                            options.setTrustOptions(TrustOptions.wrap(trust)).setClientAuth(ClientAuth.REQUEST));
        });
        return options;
    }

    @Override
    public void close() {
        socket.ifPresent(CommandServer::leave);
        server.ifPresent(HttpServer::close);
    }
}
