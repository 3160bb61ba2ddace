package org.bolabaden.outrider.core.haproxy.sessions;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyProcessTree;
import org.bolabaden.outrider.core.haproxy.socket.HaproxyProcessList;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.jspecify.annotations.Nullable;

/**
 * Finds the master socket through which the sessions of old workers are counted and cut: {@code haproxy.master_socket},
 * or else the socket that the worker's master was started with. Nothing else may use a socket that was only found,
 * since the key is also the operator's consent to reloads. Safe for use by several threads.
 */
public final class MasterSocketLocator {
    private final Optional<MasterSocket> configured;
    private final HaproxyProcessTree processes;
    private volatile @Nullable Proven last;

    private record Proven(long master, Path path) {}

    public MasterSocketLocator(Optional<MasterSocket> configured, HaproxyProcessTree processes) {
        this.configured = configured;
        this.processes = processes;
    }

    boolean isConfigured() {
        return configured.isPresent();
    }

    HaproxyProcessTree processes() {
        return processes;
    }

    /**
     * Returns the socket of that worker's master; empty if none is known. A found socket is proven at each call,
     * because another HAProxy can take its path over.
     *
     * @throws IOException if the master names sockets, and none of them is usable
     */
    Optional<MasterSocket> of(long worker) throws IOException {
        if (configured.isPresent()) {
            return configured;
        }
        Optional<HaproxyProcessTree.Master> master = processes.master(worker);
        IOException first = null;
        for (Path path : master.map(HaproxyProcessTree.Master::sockets).orElse(List.of())) {
            try {
                return Optional.of(proven(new Proven(master.orElseThrow().pid(), path), worker));
            } catch (IOException unusable) {
                first = first == null ? unusable : first;
            }
        }
        if (first != null) {
            throw first;
        }
        return Optional.empty();
    }

    /** Returns true if the worker's master is known to have a usable socket, so that a failure will pass. */
    boolean hasWorked(long worker) {
        Proven proven = last;
        return isConfigured()
                || (proven != null
                        && processes
                                .master(worker)
                                .filter(master -> master.pid() == proven.master())
                                .isPresent());
    }

    private MasterSocket proven(Proven candidate, long worker) throws IOException {
        MasterSocket socket;
        try {
            socket = new MasterSocket(candidate.path().toString(), RuntimeSocket.DEFAULT_DEADLINE);
        } catch (IllegalArgumentException tooLong) {
            throw new IOException(tooLong.getMessage(), tooLong);
        }
        HaproxyProcessList listed = socket.processes();
        if (listed.master() != candidate.master() || !listed.pids().contains(worker)) {
            last = null;
            throw new IOException("the master socket " + socket + " belongs to another HAProxy");
        }
        last = candidate;
        return socket;
    }
}
