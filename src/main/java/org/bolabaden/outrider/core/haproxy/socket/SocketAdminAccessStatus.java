package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether the runtime socket lets Outrider manage HAProxy. The reconcile loop's thread tells it, and any thread
 * may ask.
 */
public final class SocketAdminAccessStatus {

    private static final Set<String> BELOW_ADMIN = Set.of("user", "operator");
    private static final long NO_WORKER = 0;

    private final RuntimeSocket socket;
    private volatile @Nullable SocketMisconfiguration fault;
    private long askedWorker = NO_WORKER;
    private boolean everAnswered;

    public SocketAdminAccessStatus(RuntimeSocket socket) {
        this.socket = socket;
    }

    /**
     * Returns a warning if the socket answers below level admin. A socket that is missing or closed to the caller
     * proves nothing, because the sidecar may run as another user, in a container or on another machine.
     */
    public static Optional<String> levelWarning(RuntimeSocket socket, WorkerInfo worker) {
        SocketAdminAccessStatus access = new SocketAdminAccessStatus(socket);
        try {
            access.answered(worker);
        } catch (IOException gone) {
            return Optional.empty();
        }
        return access.fault().map(fault -> title(fault) + ": " + fault.why() + ". " + fault.remedy());
    }

    /** Asks each worker once for the socket's level, so that a low one is known before a failover needs a command. */
    public void answered(WorkerInfo worker) throws IOException {
        everAnswered = true;
        if (worker.pid() != askedWorker) {
            String level = socket.request("show cli level").strip();
            fault = BELOW_ADMIN.contains(level) ? belowAdmin(level) : null;
            // A worker that is leaving may close without a response.
            askedWorker = level.isEmpty() ? NO_WORKER : worker.pid();
        }
    }

    public void failed(IOException why) {
        askedWorker = NO_WORKER;
        if (why instanceof FollowingLimit.Exceeded exceeded) {
            fault = exceeded.fault();
            return;
        }
        if (!everAnswered
                && (why instanceof SocketTimeoutException || why instanceof UnreadableReplyException)
                && socket.leadsToMaster()) {
            fault = new SocketMisconfiguration(
                    SocketMisconfiguration.Type.OF_MASTER,
                    socket + " belongs to HAProxy's master process, which has no servers",
                    "Give Outrider the address of the line 'stats socket ADDRESS mode 660 level admin' under 'global' in haproxy.cfg.");
            return;
        }
        if (why instanceof UnreadableReplyException reply && !reply.isEmpty()) {
            fault = new SocketMisconfiguration(
                    SocketMisconfiguration.Type.UNREADABLE,
                    String.valueOf(reply.getMessage()),
                    "Check that " + socket
                            + " is the 'stats socket' of a HAProxy 2.6 or later, with a 'tune.bufsize' of 2048 or more.");
            return;
        }
        // systemd removes the RuntimeDirectory of a HAProxy that has ended.
        boolean ended = everAnswered
                && socket.file().filter(SocketFileDiagnostics::lacksDirectory).isPresent();
        fault = !ended && why instanceof SocketMisconfiguration.Found found ? found.fault() : null;
    }

    /** Returns the line for a failure that {@link #failed} has taken. */
    public String explain(IOException failure) {
        return fault().filter(found -> found.type() == SocketMisconfiguration.Type.OF_MASTER)
                .map(found -> found.why() + ". " + found.remedy())
                .orElse(String.valueOf(failure.getMessage()));
    }

    public Optional<SocketMisconfiguration> fault() {
        return Optional.ofNullable(fault);
    }

    private SocketMisconfiguration belowAdmin(String level) {
        return new SocketMisconfiguration(
                SocketMisconfiguration.Type.BELOW_ADMIN,
                socket + " has level " + level + ", so HAProxy refuses every change of a weight, a drain or a primary",
                SocketKind.RUNTIME.instruction(
                        socket.toString(),
                        socket.file().map(SocketFileDiagnostics::options).orElse(""),
                        false));
    }

    public static Cause cause(SocketMisconfiguration fault) {
        return Cause.of(CauseKind.SOCKET, "", title(fault), fault.why(), fault.remedy());
    }

    private static String title(SocketMisconfiguration fault) {
        String socketIs = SocketKind.RUNTIME.title() + " is ";
        return switch (fault.type()) {
            case OF_MASTER -> socketIs + "the master socket";
            case MISSING -> socketIs + "missing";
            case CLOSED -> socketIs + "not accessible to Outrider's user";
            case BELOW_ADMIN -> socketIs + "below level admin";
            case UNREADABLE -> socketIs + "not understood by Outrider";
            case TOO_LARGE -> "HAProxy is too large for Outrider to follow";
        };
    }
}
