package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;

/**
 * Tells a runtime socket whose line has left haproxy.cfg from that of a dead HAProxy. Both files stay and refuse
 * connections, but only in the first case does the master still list a worker.
 */
public record StaleSocketDetector(String address, RuntimeSocket.SocketExchange runtime, MasterSocket master)
        implements RuntimeSocket.SocketExchange {

    public static RuntimeSocket noticedBy(MasterSocket master, String address) {
        return new RuntimeSocket(
                address,
                new StaleSocketDetector(
                        address,
                        RuntimeSocket.SocketExchange.with(SocketKind.RUNTIME, address, RuntimeSocket.DEFAULT_DEADLINE),
                        master));
    }

    @Override
    public String request(String line) throws IOException {
        return String.join("\n", lines(line));
    }

    @Override
    public List<String> lines(String line) throws IOException {
        try {
            return runtime.lines(line);
        } catch (IOException failed) {
            throw explained(failed);
        }
    }

    @Override
    public List<String> longLines(String line) throws IOException {
        try {
            return runtime.longLines(line);
        } catch (IOException failed) {
            throw explained(failed);
        }
    }

    private IOException explained(IOException failed) {
        if (failed instanceof SocketMisconfiguration.Found
                || !(failed.getCause() instanceof ConnectException)
                || !hasWorker()) {
            return failed;
        }
        return new SocketMisconfiguration.Found(
                SocketKind.RUNTIME.title(),
                new SocketMisconfiguration(
                        SocketMisconfiguration.Type.MISSING,
                        "HAProxy runs, but does not listen at " + address,
                        SocketKind.RUNTIME.instruction(address, "mode 660", false)),
                failed);
    }

    @Override
    public Optional<SocketFileDiagnostics> file() {
        return runtime.file();
    }

    private boolean hasWorker() {
        try {
            return !master.processes().workers().isEmpty();
        } catch (IOException dead) {
            return false;
        }
    }
}
