package org.bolabaden.outrider.cli.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.process.SocketOwners;

/**
 * Decides whether a token may be sent without TLS. The listening process must belong to a user who could read the token
 * anyway, because any user can listen on the sidecar's port while the sidecar is down.
 */
final class TokenWithoutTlsPolicy {
    private static final int ROOT = 0;
    private static final Path SELF = Path.of("/proc/self");

    private TokenWithoutTlsPolicy() {}

    /**
     * Returns normally if the listener runs as a trusted user: root, the current user, the token file's owner, or the
     * owner of the state directory, which is the sidecar's user.
     *
     * @throws IOException otherwise; the message names the listening user and the remedy
     */
    static void require(InetSocketAddress reached, Path token, NodeSettings settings) throws IOException {
        Set<Integer> listeners = SocketOwners.read(reached.getPort()).listeners(reached);
        Set<Integer> trusted = new TreeSet<>(Set.of(ROOT));
        for (Path owned : new Path[] {SELF, token, settings.stateDir()}) {
            if (Files.exists(owned)) {
                trusted.add((Integer) Files.getAttribute(owned, "unix:uid"));
            }
        }
        if (listeners.isEmpty() || !trusted.containsAll(listeners)) {
            throw new IOException("the token of " + token + " is not sent to "
                    + settings.api().listen() + ": "
                    + describe(listeners) + "; start the sidecar, run this command as its user or as root, or set"
                    + " api.tls");
        }
    }

    private static String describe(Set<Integer> listeners) {
        return listeners.isEmpty()
                ? "no program on this machine listens there"
                : "the program that listens there runs as user "
                        + listeners.stream().map(Integer::toUnsignedString).collect(Collectors.joining(", "))
                        + ", who may not read that file";
    }
}
