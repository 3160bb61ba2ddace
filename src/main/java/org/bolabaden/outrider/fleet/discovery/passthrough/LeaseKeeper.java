package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.fleet.discovery.ways.PortProofs;
import org.bolabaden.outrider.fleet.traefik.HopRouters;
import org.bolabaden.outrider.fleet.traefik.PassedRouters;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.observe.EventSink;

/**
 * Saves the leases (permissions between nodes to pass TLS connections through) and writes Traefik's pass-through
 * routers, in the order that {@link Leases} needs to rule out loops. For one thread.
 */
final class LeaseKeeper {
    private static final long UNSEEN = -1;

    private final PassedFile disk;
    private final StateFile kept;

    private volatile PassedFile.Content stored;
    private volatile long loaded = UNSEEN;
    private volatile boolean purging;
    private volatile Optional<String> fault = Optional.empty();
    private boolean begun;
    private Optional<Made> last = Optional.empty();

    /** Cached result, reused until one of its inputs changes. */
    private record Made(
            PassPlan plan, PortProofs.Known ways, long loaded, PassPlan.Outcome outcome, Optional<String> text) {}

    LeaseKeeper(Path stateDirectory, EventSink events) {
        this.disk = PassedFile.in(stateDirectory);
        this.kept = new StateFile(events, "no further name is passed through, and none moves to another node");
        this.stored = disk.read();
    }

    PassedFile.Content stored() {
        return stored;
    }

    /** Returns why the file with the pass-through routers cannot be written. */
    Optional<String> fault() {
        return fault;
    }

    /**
     * Returns true while this node waits for Traefik to drop pass-through routers that were removed from its file.
     * Thread-safe.
     */
    boolean awaitsTraefik() {
        return purging || !stored.leases().ending().isEmpty();
    }

    /**
     * Records which version of the pass-through router file Traefik has loaded; empty if it has loaded none.
     * Thread-safe.
     */
    void seen(OptionalLong mark) {
        loaded = mark.orElse(UNSEEN);
        purging &= mark.isPresent();
    }

    /**
     * Updates the pass-through leases, writes Traefik's routers for them, and returns where the connections for each
     * TLS server name go.
     */
    List<PassedName> follow(PassPlan plan, PortProofs.Known ways, List<NodeSettings.Template> templates, Instant now) {
        try {
            if (isPurging(templates)) {
                return List.of();
            }
            Made made = last.filter(known -> known.plan().equals(plan)
                            && known.ways().equals(ways)
                            && known.loaded() == loaded
                            && !kept.isBehind())
                    .orElseGet(() -> step(plan, ways, templates, now));
            last = Optional.of(made);
            PassedRouters.keep(templates, made.text());
            fault = Optional.empty();
        } catch (IOException failed) {
            fault = Optional.of("the names that are passed through are not kept up to date: " + failed.getMessage()
                    + "; let Outrider write into Traefik's directory");
        }
        return last.map(made -> made.outcome().names()).orElse(List.of());
    }

    /**
     * Removes the pass-through router file at the start if the saved leases for it were lost, and returns true until
     * Traefik has dropped its routers. No lease is granted meanwhile, since these unknown routers could form a loop.
     */
    private boolean isPurging(List<NodeSettings.Template> templates) throws IOException {
        if (!begun && stored.leases().serial() == 0 && PassedRouters.passesOn(templates)) {
            PassedRouters.keep(templates, Optional.empty());
            purging = true;
        }
        begun = true;
        return purging;
    }

    private Made step(PassPlan plan, PortProofs.Known ways, List<NodeSettings.Template> templates, Instant now) {
        long mark = loaded;
        // Without a directory for Traefik there is no router file, and so no router to wait for.
        long counted =
                HopRouters.canBeWritten(templates) ? mark : stored.leases().retired();
        PassedFile.Content next = new PassedFile.Content(stored.leases().next(plan.input(counted), now), ways.proven());
        if ((!next.equals(stored) || kept.isBehind()) && kept.write(() -> disk.write(next))) {
            stored = next;
        }
        PassPlan.Outcome outcome = plan.outcome(stored.leases(), ways);
        boolean needed = !stored.leases().ending().isEmpty()
                || (plan.hasPeers() && !outcome.routers().isEmpty());
        return new Made(
                plan,
                ways,
                mark,
                outcome,
                Optional.of(outcome.routers()).filter(any -> needed).map(PassedRouters::text));
    }
}
