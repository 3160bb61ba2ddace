package org.bolabaden.outrider.features.outputs.haproxy.files;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.haproxy.cfg.BindAddress;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.process.SocketOwners;

/**
 * Tells whether HAProxy shares our network namespace, so that a trial bind here shows what HAProxy can bind.
 *
 * @param worker the process id of HAProxy's worker; while it is unknown, HAProxy is assumed to share our network
 */
record NetworkNamespaceCheck(Supplier<OptionalLong> worker) {
    private static final Path PROCESSES = Path.of("/proc");

    /** Returns the {@code /proc} directory of HAProxy's network tables, or empty if it is not visible from here. */
    Optional<Path> tables() {
        OptionalLong pid = worker.get();
        Path process = PROCESSES.resolve(pid.isPresent() ? Long.toString(pid.getAsLong()) : "self");
        // Do not compare network namespaces here: /proc/PID/net is readable even without the right to do that.
        return pid.isEmpty() || isHaproxy(process) ? Optional.of(process.resolve("net")) : Optional.empty();
    }

    private static boolean isHaproxy(Path process) {
        try {
            // Check the process name: if HAProxy runs in its own PID namespace, its pid may be another process here.
            return Files.readString(process.resolve("comm")).startsWith("haproxy");
        } catch (IOException gone) {
            return false;
        }
    }

    /**
     * Returns true if our network has a listener at one of HAProxy's own addresses. That shows a shared network where
     * HAProxy's process is hidden, as in two containers of the host's network.
     */
    static boolean listensHere(Set<BindAddress> haproxyBinds) {
        return haproxyBinds.stream()
                .filter(bind -> bind.isSpecific() && HostName.isAddress(bind.host()))
                .anyMatch(NetworkNamespaceCheck::hasListener);
    }

    private static boolean hasListener(BindAddress bind) {
        try {
            return SocketOwners.read(bind.port()).isListening(InetAddress.ofLiteral(bind.host())::equals);
        } catch (IOException unreadable) {
            return false;
        }
    }

    boolean isOurs() {
        OptionalLong pid = worker.get();
        if (pid.isEmpty()) {
            return true;
        }
        Path theirs = PROCESSES.resolve(Long.toString(pid.getAsLong()));
        try {
            return isHaproxy(theirs)
                    && Files.readSymbolicLink(theirs.resolve("ns/net"))
                            .equals(Files.readSymbolicLink(PROCESSES.resolve("self/ns/net")));
        } catch (IOException notOurs) {
            // HAProxy runs in another process namespace or as another user, so it may well have its own network.
            return false;
        }
    }
}
