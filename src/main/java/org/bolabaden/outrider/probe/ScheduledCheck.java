package org.bolabaden.outrider.probe;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A backend on the schedule, or one that somebody asked about once. In exactly one of four places: among the due ones
 * (idle), waiting for its name, waiting for a free connection, or in flight. So no two checks of it ever run at once.
 *
 * <p>Confined to the loop's thread.
 */
final class ScheduledCheck extends DueQueue.Entry {
    // A name may have had others before; then all of them prove themselves again.
    private static final int MOST_ADDRESSES = 32;
    // As many as take a backend out by default, so that the checks which decide that are not held up.
    private static final int SILENT_AFTER = 3;

    PreparedCheck plan;
    /** Whether it goes on after the check that runs; false: somebody asked once. */
    boolean regular;
    /** Whether its next check was asked for outside the schedule. */
    boolean doubted;
    /** Set on one more check beside the regular ones of a suspected backend: reported, and not repeated. */
    final @Nullable ScheduledCheck echoOf;
    /** Its echoes that are not over yet. */
    final List<ScheduledCheck> echoes = new ArrayList<>(0);
    /** Set on one of several checks that are one. */
    final @Nullable CombinedCheck partOf;
    /** What it waits for, if it is under way. */
    @Nullable
    TimedTask underWay;

    Instant startedAt = Instant.EPOCH;
    long startedNanos;
    long dueNanos;
    long dnsNanos;
    /** Its place in the order of a {@link ConcurrencyLimit}, and whether it waits or runs there among the checks of silent backends. */
    long arrival;

    boolean amongSilent;
    private int timeoutsInARow;
    final List<CompletableFuture<ProbeResult>> askers = new ArrayList<>(0);

    private Optional<InetSocketAddress> address;

    /** Of each address whose port alone is checked; kept by the whole, as its parts are made anew for each check. */
    private @Nullable Map<InetSocketAddress, HangUpWatch> hangUps;

    ScheduledCheck(PreparedCheck plan, boolean regular) {
        this(plan, regular, null, null, plan.literal);
    }

    private ScheduledCheck(
            PreparedCheck plan,
            boolean regular,
            @Nullable ScheduledCheck echoOf,
            @Nullable CombinedCheck partOf,
            Optional<InetSocketAddress> address) {
        this.plan = plan;
        this.regular = regular;
        this.echoOf = echoOf;
        this.partOf = partOf;
        this.address = address;
        // A backend on the schedule counts as silent until it has answered.
        timeoutsInARow = regular ? SILENT_AFTER : 0;
    }

    /** One more check of the same backend at the same place. */
    ScheduledCheck echo() {
        ScheduledCheck echo = new ScheduledCheck(plan, false, this, null, address);
        echoes.add(echo);
        return echo;
    }

    /** One of several checks that are one. */
    static ScheduledCheck part(CombinedCheck round, PreparedCheck plan, Optional<InetSocketAddress> address) {
        return new ScheduledCheck(plan, false, null, round, address);
    }

    /** Notes whether its check took the whole timeout. */
    void ended(boolean timedOut) {
        timeoutsInARow = timedOut ? Math.min(SILENT_AFTER, timeoutsInARow + 1) : 0;
    }

    /** Returns true if its next check will probably take the whole timeout. */
    boolean isSilent() {
        return timeoutsInARow >= SILENT_AFTER;
    }

    /** Itself, or the whole that it is part of. */
    ScheduledCheck whole() {
        return partOf == null ? this : partOf.target.whole();
    }

    /** Whether who accepts at that address hangs up, as far as it was seen. */
    HangUpWatch hangUpsAt(InetSocketAddress peer) {
        ScheduledCheck whole = whole();
        Map<InetSocketAddress, HangUpWatch> known = whole.hangUps;
        if (known == null || known.size() > MOST_ADDRESSES) {
            known = new HashMap<>(2);
            whole.hangUps = known;
        }
        return known.computeIfAbsent(peer, any -> new HangUpWatch());
    }

    /** Where to connect to; empty: not resolved yet. */
    Optional<InetSocketAddress> address() {
        return address;
    }

    /** What a result says of the address asked: nothing if another host than the traffic's is checked, for sessions are sent there. */
    Optional<InetSocketAddress> reported(Optional<InetSocketAddress> asked) {
        return plan.backend.check().common().address().isPresent() ? Optional.empty() : asked;
    }

    /** Takes the address; the same object stays as long as it is the same, as it goes into every result. */
    void resolved(InetAddress resolved) {
        if (address.isEmpty() || !address.get().getAddress().equals(resolved)) {
            address = Optional.of(new InetSocketAddress(resolved, plan.address.port()));
        }
    }

    /** Goes on by another plan; the address that served stays the one to prefer where the name is the same. */
    void change(PreparedCheck other) {
        boolean stays = other.literal.isEmpty() && other.address.equals(plan.address);
        plan = other;
        address = stays ? address : other.literal;
    }

    @Override
    public String toString() {
        return plan.backend.toString();
    }
}
