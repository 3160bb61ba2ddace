package org.bolabaden.outrider.fleet.routing.saved;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.OwnersFile;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.SavedOffersFile;
import org.bolabaden.outrider.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.fleet.gone.GoneNameLedger;
import org.bolabaden.outrider.fleet.gone.GoneNamesFile;
import org.bolabaden.outrider.fleet.holder.HolderLedger;
import org.bolabaden.outrider.support.files.StateWriter;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;

/** Reads and writes the state files of a {@link SavedRouting}. One thread at a time may use it. */
public final class RoutingFiles {

    private final Path stateDirectory;
    private final StateWriter routes;
    private final StateWriter containers;
    private final StateWriter owners;
    private final StateWriter gone;
    private final StateWriter labels;
    private final StateWriter holders;
    private SavedRouting written;
    private HolderLedger writtenHolders;

    /** Reads what an earlier process saved. A file that cannot be read is reported, and counts as empty. */
    public RoutingFiles(Path stateDirectory, EventSink events) {
        this.stateDirectory = stateDirectory;
        this.routes = new StateWriter(events, "after a restart, the services of unreachable nodes would not be known");
        this.containers =
                new StateWriter(events, "after a restart, the services of other nodes' containers would not be known");
        this.owners = new StateWriter(
                events, "after a restart, host names would be assigned to their dead nodes again" + " for a while");
        this.gone = new StateWriter(events, "after a restart, stopped and forgotten names would not be known");
        this.holders = new StateWriter(
                events,
                "after a restart, clients could reach a standby copy in place of the active one, until another node answers");
        this.writtenHolders = HoldersFile.read(stateDirectory, events);
        this.labels =
                new StateWriter(events, "after a restart, Outrider's labels would not be known until Docker answers");
        Map<NodeName, NodeOffers> lastRoutes = readRoutes(stateDirectory, events);
        OwnersFile lastOwners = OwnersFile.read(stateDirectory);
        this.written = new SavedRouting(
                lastRoutes,
                readContainers(stateDirectory, events),
                lastOwners,
                readGone(stateDirectory, events),
                LabelsFile.read(stateDirectory, lastOwners.self().map(lastRoutes::get)),
                writtenHolders);
    }

    private static GoneNameLedger readGone(Path stateDirectory, EventSink events) {
        try {
            return GoneNamesFile.read(stateDirectory);
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage()
                            + "; containers of this node that stopped over ten minutes ago are forgotten"));
            return GoneNameLedger.EMPTY;
        }
    }

    private static Map<NodeName, NodeOffers> readRoutes(Path stateDirectory, EventSink events) {
        try {
            return SavedOffersFile.in(stateDirectory).read();
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage() + "; services from labels are unknown until the nodes answer"));
            return Map.of();
        }
    }

    private static SavedContainersFile readContainers(Path stateDirectory, EventSink events) {
        try {
            return SavedContainersFile.read(stateDirectory);
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage() + "; services from containers are unknown until the"
                            + " nodes answer"));
            return SavedContainersFile.NONE;
        }
    }

    public SavedRouting last() {
        return written;
    }

    /** Writes the holders alone, if they have changed. */
    public void save(HolderLedger next) {
        if (!next.equals(writtenHolders) || holders.isBehind()) {
            holders.write(() -> HoldersFile.write(stateDirectory, next));
        }
        writtenHolders = next;
    }

    /** Writes each file that has changed, or whose last write failed. */
    public void save(SavedRouting next) {
        save(next.holders());
        if (!next.labels().equals(written.labels()) || labels.isBehind()) {
            labels.write(() -> LabelsFile.write(stateDirectory, next.labels()));
        }
        if (!Objects.equals(next.routes(), written.routes()) || routes.isBehind()) {
            routes.write(() -> SavedOffersFile.in(stateDirectory).write(next.routes()));
        }
        if (!Objects.equals(next.containers(), written.containers()) || containers.isBehind()) {
            containers.write(() -> next.containers().write(stateDirectory));
        }
        if (!Objects.equals(next.owners(), written.owners()) || owners.isBehind()) {
            owners.write(() -> next.owners().write(stateDirectory));
        }
        if (!Objects.equals(next.gone(), written.gone()) || gone.isBehind()) {
            gone.write(() -> GoneNamesFile.write(stateDirectory, next.gone()));
        }
        written = next;
    }
}
