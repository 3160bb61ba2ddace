package org.bolabaden.outrider.features.fleet;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;

/**
 * Notices that this node has lost the address that services.yaml gives it, as when its VPN stops. It reads the
 * interfaces only if something new has failed, or the address is not among those that were read last. Safe for use by
 * several threads.
 */
public final class OwnAddressWatch implements Stage, DiagnosticsProvider {
    private static final Duration WHILE_LOST = Duration.ofSeconds(2);
    private static final Duration WHILE_UNLISTED = Duration.ofSeconds(30);

    private final Supplier<Optional<Input>> input;
    private final Predicate<String> assigned;
    private String watched = "";
    private boolean had;
    private Set<String> faults = Set.of();
    private Instant readAt = Instant.MIN;
    private Optional<Instant> lostAt = Optional.empty();

    /**
     * What the other stages know.
     *
     * @param listensThere whether the API listens at the address, so that it is no router's
     * @param listed whether the last regular reading of the interfaces had it
     * @param faults the keys of the last overview's faults
     */
    public record Input(String node, String address, boolean listensThere, boolean listed, Set<String> faults) {}

    public OwnAddressWatch(Supplier<Optional<Input>> input) {
        this(input, OwnAddressWatch::isAssigned);
    }

    OwnAddressWatch(Supplier<Optional<Input>> input, Predicate<String> assigned) {
        this.input = input;
        this.assigned = assigned;
    }

    private static boolean isAssigned(String address) {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)) != null;
        } catch (SocketException unreadable) {
            return true;
        }
    }

    @Override
    public synchronized List<Cause> causes(Instant now) {
        return input.get().flatMap(current -> check(current, now)).stream().toList();
    }

    private Optional<Cause> check(Input current, Instant now) {
        boolean other = !current.address().equals(watched);
        had = (had && !other) || current.listensThere();
        watched = current.address();
        if (other || isInDoubt(current, now)) {
            readAt = now;
            boolean there = assigned.test(watched);
            had |= there;
            lostAt = there || !had ? Optional.empty() : Optional.of(lostAt.orElse(now));
        }
        faults = current.faults();
        return lostAt.map(since -> Cause.of(
                        CauseKind.ISOLATION,
                        current.node(),
                        current.node() + " has lost its address " + current.address(),
                        "none of its interfaces has the address that services.yaml gives it",
                        "Start the VPN or the interface that has this address. If the node has a new address, write that under"
                                + " nodes: in services.yaml, and into api.listen in watcher.yaml.")
                .as(Condition.DOWN)
                .aboutNode(current.node())
                .began(since));
    }

    private boolean isInDoubt(Input current, Instant now) {
        Duration age = Duration.between(readAt, now).abs();
        if (lostAt.isPresent()) {
            return age.compareTo(WHILE_LOST) >= 0;
        }
        if (!had) {
            return current.listed();
        }
        return !faults.containsAll(current.faults()) || (!current.listed() && age.compareTo(WHILE_UNLISTED) >= 0);
    }
}
