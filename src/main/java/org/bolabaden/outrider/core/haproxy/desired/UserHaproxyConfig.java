package org.bolabaden.outrider.core.haproxy.desired;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.haproxy.cfg.BackendSettings;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;

/**
 * What the user has written of the running HAProxy's configuration. A server's name cannot tell that, because users
 * call their servers {@code host:port} too. Pure.
 *
 * @param everything whether Outrider has written none of HAProxy's files
 * @param backends the backends of the user's files, as far as these can be read
 * @param settings what those files say of each backend that bears on the allowed actions
 */
public record UserHaproxyConfig(
        boolean everything, Map<String, BackendServerLines> backends, Map<String, BackendSettings> settings) {
    public static final UserHaproxyConfig NONE = new UserHaproxyConfig(false, Map.of(), Map.of());

    public boolean has(String backend) {
        return everything || backends.containsKey(backend);
    }

    /** Returns true if the files may lack lines with which HAProxy runs that backend. */
    public boolean isIncomplete(String backend) {
        return has(backend)
                && !settings.getOrDefault(backend, BackendSettings.UNREAD).complete();
    }

    public boolean isUnread() {
        return everything && backends.isEmpty();
    }

    /** Returns true if the user wrote the server. Outrider adds no server to a backend whose file it cannot read. */
    boolean declares(ServerRef server) {
        BackendServerLines written = backends.get(server.backend());
        return written == null
                ? everything
                : written.has(server.server())
                        || written.servers().stream()
                                .anyMatch(line -> line.name().contains("$"));
    }

    /** Returns true if Outrider has rendered or added the server. */
    public boolean isOutriders(ServerRef server) {
        return ServiceToHaproxyMapping.isOurs(server.server()) && !declares(server);
    }

    /**
     * Returns true if HAProxy alone would use a server that the user wrote. A backend without one is made for Outrider
     * to fill.
     */
    boolean servesAlone(List<ServerState> backend) {
        return backend.stream()
                .anyMatch(server -> !server.disabledInFile() && (declares(server.ref()) || isSlot(server.ref())));
    }

    private boolean isSlot(ServerRef server) {
        BackendServerLines written = backends.get(server.backend());
        return written != null && written.hasSlot(server.server());
    }

    /**
     * Returns true if HAProxy's resolvers may set the server's address. Only the server's own line can rule that out.
     */
    public boolean mayResolve(ServerState server) {
        BackendServerLines written = backends.get(server.ref().backend());
        boolean fixed = written != null
                && written.servers().stream()
                        .anyMatch(line -> line.name().equals(server.ref().server())
                                && !line.words().contains("resolvers"));
        return has(server.ref().backend()) && (server.fqdn().isPresent() || server.unresolved()) && !fixed;
    }
}
