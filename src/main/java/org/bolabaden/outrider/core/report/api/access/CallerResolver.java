package org.bolabaden.outrider.core.report.api.access;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.support.process.SocketOwners;
import org.jspecify.annotations.Nullable;

/**
 * Determines the origin of a request. A connection from 127.0.0.1 does not prove that the client is on this machine,
 * because a local proxy gives that address to all of its clients.
 */
@ApplicationScoped
public class CallerResolver {
    private static final Path SELF = Path.of("/proc/self");
    // A request counts as forwarded, with this reason, if its connection closed before its user was found. A proxy
    // disconnects when its client does.
    private static final String GONE = "the client has disconnected";

    private static final String UNKNOWN_USER = "the kernel does not tell its user";

    private final RunningConfiguration configuration;

    CallerResolver(RunningConfiguration configuration) {
        this.configuration = configuration;
    }

    /** Returns whether the request came over the command socket. This is cheap, and safe on any thread. */
    public static boolean isOperator(HttpServerRequest request) {
        SocketAddress remote = request.remoteAddress();
        return remote != null && remote.isDomainSocket();
    }

    /** Returns the client's address, as it is used in messages and limits. */
    public static String address(HttpServerRequest request) {
        SocketAddress remote = request.remoteAddress();
        String address = remote == null ? null : remote.hostAddress();
        return address == null ? "unknown" : address;
    }

    /**
     * Returns whether the client is on this machine, judged by the request's address and headers only. That is enough
     * for the health routes, which service accounts call too. This is cheap, and safe on any thread.
     */
    public boolean isMonitorHere(HttpServerRequest request) {
        return SameOriginCheck.isLoopback(address(request))
                && ProxiedRequestDetector.ofMonitor(
                                request, configuration.settings().api().listen())
                        .isEmpty();
    }

    /**
     * Returns the origin of a request. It reads the kernel's connection table, so it is used only for changes, on a
     * worker thread.
     */
    Caller of(HttpServerRequest request) {
        if (isOperator(request)) {
            return new Caller.Operator();
        }
        if (!SameOriginCheck.isLoopback(address(request))) {
            return new Caller.Elsewhere();
        }
        return ProxiedRequestDetector.of(request, configuration.settings().api().listen())
                .or(() -> owner(request))
                .<Caller>map(Caller.Stranger::new)
                .orElseGet(Caller.InPerson::new);
    }

    /**
     * Returns why the user that owns the connection may make no change. It is empty for root and the sidecar's own
     * user, who can open the command socket anyway.
     */
    private static Optional<String> owner(HttpServerRequest request) {
        Optional<InetSocketAddress> client = endpoint(request.remoteAddress());
        Optional<InetSocketAddress> server = endpoint(request.localAddress());
        return client.isEmpty() || server.isEmpty() ? Optional.of(GONE) : owner(client.get(), server.get());
    }

    private static Optional<String> owner(InetSocketAddress client, InetSocketAddress server) {
        try {
            // List this process's sockets before reading the kernel's connection table. If the caller is one of this
            // sidecar's own health checks and disconnects in between, it then counts as gone, not as a local user.
            Set<String> open = SocketOwners.openHere();
            SocketOwners owners = SocketOwners.read(client, server);
            if (owners.isEmpty()) {
                // The kernel's table is unusable: it does not even show this sidecar's listener.
                return Optional.of(UNKNOWN_USER);
            }
            Optional<Integer> caller = owners.caller(client, server);
            if (caller.isEmpty()) {
                return Optional.of(GONE);
            }
            if (owners.isThisProcess(open, client, server)) {
                return Optional.of("it is this sidecar's own health check");
            }
            return caller.filter(uid -> uid != 0 && uid != ownUid())
                    .map(uid -> "its connection is that of the user with uid " + Integer.toUnsignedString(uid));
        } catch (IOException untold) {
            return Optional.of(UNKNOWN_USER);
        }
    }

    /**
     * Returns one end of a connection. It is empty if the connection has closed, and so reports a wildcard address or
     * none.
     */
    private static Optional<InetSocketAddress> endpoint(@Nullable SocketAddress address) {
        String host = address == null ? null : address.hostAddress();
        if (address == null || host == null || address.port() < 1) {
            return Optional.empty();
        }
        return Optional.of(new InetSocketAddress(InetAddress.ofLiteral(host), address.port()))
                .filter(place -> !place.getAddress().isAnyLocalAddress());
    }

    /** Returns this process's uid, or root's if the kernel does not say. */
    private static int ownUid() {
        try {
            return (Integer) Files.getAttribute(SELF, "unix:uid");
        } catch (IOException untold) {
            return 0;
        }
    }
}
