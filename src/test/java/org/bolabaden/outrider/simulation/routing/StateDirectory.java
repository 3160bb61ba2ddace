package org.bolabaden.outrider.simulation.routing;

import java.nio.file.Path;
import java.util.Random;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughObservedState;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughStateFile;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.SimulatedLeaseFile;
import org.bolabaden.outrider.features.fleet.routing.SimulatedDecisions;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.outputs.traefik.SimulatedTraefikBeside;
import org.bolabaden.outrider.simulation.disk.Disk;

/**
 * What an Outrider has saved. The values go through the product's files when the next process starts, since only that
 * process reads them.
 */
final class StateDirectory {

    SavedRouting routing = SavedRouting.NONE;
    PassthroughStateFile.Content leases = PassthroughObservedState.NONE.stored();
    HopProbeSnapshot hops = HopProbeSnapshot.NOTHING;
    Drains drains = Drains.NONE;
    final SimulatedTraefikBeside traefik = new SimulatedTraefikBeside();

    /** How often the node has lost its state before. */
    final int losses;

    StateDirectory(int losses) {
        this.losses = losses;
    }

    /** Writes the routes and the leases to a disk, and reads them again. */
    void reopen() {
        Path directory = NodeFiles.root(new Disk(new Random(0))).resolve("state");
        routing = SimulatedDecisions.reopened(routing, directory);
        leases = SimulatedLeaseFile.reopened(leases, directory);
    }
}
