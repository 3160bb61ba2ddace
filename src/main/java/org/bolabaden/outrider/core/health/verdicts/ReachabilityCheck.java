package org.bolabaden.outrider.core.health.verdicts;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;

/** Lets the isolation guard find out whether other hosts can be reached. All methods return at once. */
public interface ReachabilityCheck {
    /**
     * Whether the backend is on another machine: not local, and neither at a loopback address nor at one of this
     * machine's own.
     *
     * @param address where it is reached; empty: its name never resolved
     */
    boolean isRemote(Backend backend, Optional<InetAddress> address);

    /** Returns, for messages, the hosts other than backends that are probed to test this node's network. */
    List<String> witnesses();

    /**
     * Requests a test of this node's network by probing reference hosts, such as peers and gateways, and some other
     * backends ({@link HealthTracker#others}). Responses go to {@link HealthTracker#onReachable}. It is called often
     * while a backend does not answer, so implementations must batch the calls.
     */
    void probe();

    /** Called when this node begins to seem cut off. */
    void isolated(SuspectedPartition isolation);

    /** Called when this node no longer seems cut off. */
    void ended(SuspectedPartition isolation, String why);
}
