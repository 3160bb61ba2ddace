package org.bolabaden.outrider.core.health.probe.engine;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled check of a backend, or a check that was requested once. It is in exactly one of four states: waiting to
 * be due or for its turn at an edge, waiting for a lookup, waiting for a free connection, or running. So it never
 * overlaps itself; a suspected backend's extra checks are separate instances.
 *
 * <p>Confined to the loop's thread.
 */
final class ScheduledCheck extends DueTimePriorityQueue.Entry {
    // Bounds the addresses for which a port check remembers whether the server hangs up after accepting. Beyond it, all
    // are forgotten and tested anew.
    private static final int MAX_ADDRESSES = 32;
    // After this many timeouts, a backend's checks may not use the connections reserved for backends that answer. It
    // equals the default number of failures that take a backend out, so the deciding checks are not held up.
    private static final int SILENT_AFTER = 3;

    PreparedCheck prepared;
    /** True if the check repeats; false if it was requested once. */
    boolean regular;
    /** True if the next check was requested outside the schedule. */
    boolean doubted;
    /**
     * For an extra check of a suspected backend, the regular check that it runs beside. It is reported, but not
     * repeated.
     */
    final @Nullable ScheduledCheck extraOf;
    /** The backend's extra checks that have not ended yet. */
    final List<ScheduledCheck> extras = new ArrayList<>(0);
    /** The combined check of which this check is a part, if any. */
    final @Nullable CombinedCheck partOf;
    /** The lookup, connection or command that the running check waits for. */
    @Nullable
    CheckStepWithDeadline underWay;

    /** The queue of the edge for whose rate limit the check waits, or in which it holds a place. */
    @Nullable
    ThrottledCheckQueue edge;

    Instant startedAt = Instant.EPOCH;
    long startedNanos;
    long dueNanos;
    long dnsNanos;
    /**
     * The check's arrival number in the queues of the {@link ConcurrencyLimit}. The next field says whether it is in
     * the queue for backends that do not answer.
     */
    long arrival;

    boolean amongSilent;
    private int timeoutsInARow;
    final List<CompletableFuture<ProbeResult>> waiters = new ArrayList<>(0);

    private Optional<InetSocketAddress> address;

    /**
     * For each address of a port check, the record of whether the server hangs up right after accepting. The outermost
     * check keeps it, since its parts are recreated for each run.
     */
    private @Nullable Map<InetSocketAddress, TcpCheckWaitForClosePolicy> closePolicies;

    /** The same record for a check of one IP address, which needs no map. */
    private @Nullable TcpCheckWaitForClosePolicy literalClosePolicy;

    ScheduledCheck(PreparedCheck prepared, boolean regular) {
        this(prepared, regular, null, null, prepared.literal);
    }

    private ScheduledCheck(
            PreparedCheck prepared,
            boolean regular,
            @Nullable ScheduledCheck extraOf,
            @Nullable CombinedCheck partOf,
            Optional<InetSocketAddress> address) {
        this.prepared = prepared;
        this.regular = regular;
        this.extraOf = extraOf;
        this.partOf = partOf;
        this.address = address;
        // A newly scheduled backend is treated as timing out until it answers, so it cannot use the connections
        // reserved for backends that answer.
        timeoutsInARow = regular ? SILENT_AFTER : 0;
    }

    /** Creates an extra check of the same backend at the same address. */
    ScheduledCheck extra() {
        ScheduledCheck extra = new ScheduledCheck(prepared, false, this, null, address);
        extras.add(extra);
        return extra;
    }

    /** Creates a part of a combined check. */
    static ScheduledCheck part(CombinedCheck combined, PreparedCheck prepared, Optional<InetSocketAddress> address) {
        return new ScheduledCheck(prepared, false, null, combined, address);
    }

    /** Records whether the last check ran into its timeout. */
    void ended(boolean timedOut) {
        timeoutsInARow = timedOut ? Math.min(SILENT_AFTER, timeoutsInARow + 1) : 0;
    }

    /** Returns true if the backend's next check will probably take the whole timeout. */
    boolean isSilent() {
        return timeoutsInARow >= SILENT_AFTER;
    }

    /** Returns the outermost check that this one is part of, or this check itself. */
    ScheduledCheck whole() {
        return partOf == null ? this : partOf.scheduled.whole();
    }

    /** Returns the record of whether the peer at that address hangs up after accepting. */
    TcpCheckWaitForClosePolicy closePolicyAt(InetSocketAddress peer) {
        if (partOf == null && prepared.literal.isPresent()) {
            if (literalClosePolicy == null) {
                literalClosePolicy = new TcpCheckWaitForClosePolicy();
            }
            return literalClosePolicy;
        }
        ScheduledCheck whole = whole();
        Map<InetSocketAddress, TcpCheckWaitForClosePolicy> known = whole.closePolicies;
        if (known == null || known.size() > MAX_ADDRESSES) {
            known = new HashMap<>(2);
            whole.closePolicies = known;
        }
        return known.computeIfAbsent(peer, any -> new TcpCheckWaitForClosePolicy());
    }

    /** Where to connect to; empty: not resolved yet. */
    Optional<InetSocketAddress> address() {
        return address;
    }

    /** Returns true if this check uses an address that the given host name no longer resolves to. */
    boolean hasLostItsAddress(String name, List<InetAddress> present) {
        return prepared.literal.isEmpty()
                && prepared.address.host().equals(name)
                && address.filter(at -> !present.contains(at.getAddress())).isPresent();
    }

    /**
     * Returns the address for the check's result. Sessions are sent there, so it is empty if another host was checked.
     */
    Optional<InetSocketAddress> reported(Optional<InetSocketAddress> checked) {
        return prepared.asksAnotherHost ? Optional.empty() : checked;
    }

    /** Sets the resolved address. An unchanged address keeps its object, since it goes into every result. */
    void resolved(InetAddress resolved) {
        if (address.isEmpty() || !address.get().getAddress().equals(resolved)) {
            address = Optional.of(new InetSocketAddress(resolved, prepared.address.port()));
        }
    }

    /**
     * Replaces the definition of this check. The address in use stays preferred if the host name and port are the same.
     */
    void change(PreparedCheck other) {
        boolean stays = other.literal.isEmpty() && other.address.equals(prepared.address);
        if (!other.literal.equals(prepared.literal)) {
            literalClosePolicy = null;
        }
        prepared = other;
        address = stays ? address : other.literal;
    }

    @Override
    public String toString() {
        return prepared.backend.toString();
    }
}
