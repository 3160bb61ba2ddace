package org.bolabaden.outrider.features.fleet.routing.saved;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.OwnersFile;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutesFile;
import org.bolabaden.outrider.features.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.features.fleet.gone.GoneFile;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;

/** Reads and writes the state files of a {@link SavedRouting}. One thread at a time may use it. */
public final class RoutingStateStore {

    private final Path stateDirectory;
    private final FailureReportingStateWriter routes;
    private final FailureReportingStateWriter containers;
    private final FailureReportingStateWriter owners;
    private final FailureReportingStateWriter gone;
    private final FailureReportingStateWriter labels;
    private final FailureReportingStateWriter holders;
    private SavedRouting written;
    private StoredHolders writtenHolders;

    /** Reads what an earlier process saved. A file that cannot be read is reported, and counts as empty. */
    public RoutingStateStore(Path stateDirectory, EventSink events) {
        this.stateDirectory = stateDirectory;
        this.routes = new FailureReportingStateWriter(
                events, "after a restart, the services of unreachable nodes would not be known");
        this.containers = new FailureReportingStateWriter(
                events, "after a restart, the services of other nodes' containers would not be known");
        this.owners = new FailureReportingStateWriter(
                events, "after a restart, host names would be assigned to their dead nodes again" + " for a while");
        this.gone = new FailureReportingStateWriter(
                events,
                "after a restart, Outrider would not know which services"
                        + " have stopped, or were cleared by 'outrider forget'");
        this.holders = new FailureReportingStateWriter(
                events,
                "after a restart, clients could reach a standby copy in place of the active one, until another node answers");
        this.writtenHolders = HoldersFile.read(stateDirectory, events);
        this.labels = new FailureReportingStateWriter(
                events, "after a restart, Outrider's labels would not be known until Docker answers");
        Map<NodeName, NodeRoutes> lastRoutes = readRoutes(stateDirectory, events);
        OwnersFile lastOwners = OwnersFile.read(stateDirectory);
        this.written = new SavedRouting(
                lastRoutes,
                readContainers(stateDirectory, events),
                lastOwners,
                readGone(stateDirectory, events),
                SavedContainerLabelsFile.read(stateDirectory, lastOwners.self().map(lastRoutes::get)),
                writtenHolders);
    }

    private static GoneNotes readGone(Path stateDirectory, EventSink events) {
        try {
            return GoneFile.read(stateDirectory);
        } catch (IOException unreadable) {
            events.emit(Event.warn("state_unreadable")
                    .reason(unreadable.getMessage()
                            + "; containers of this node that stopped over ten minutes ago are forgotten"));
            return GoneNotes.EMPTY;
        }
    }

    private static Map<NodeName, NodeRoutes> readRoutes(Path stateDirectory, EventSink events) {
        try {
            return NodeRoutesFile.in(stateDirectory).read();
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

    /** Returns why the gone and forgotten names are not on the disk. Any thread may call it. */
    public Optional<String> goneUnsaved() {
        return gone.fault();
    }

    public SavedRouting last() {
        return written;
    }

    /** Writes the holders alone, if they have changed. */
    public void save(StoredHolders next) {
        if (!next.equals(writtenHolders)) {
            holders.keep(() -> HoldersFile.write(stateDirectory, next));
        }
        writtenHolders = next;
    }

    /** Writes each file that has changed, or whose last write failed. */
    public void save(SavedRouting next) {
        save(next.holders());
        if (!next.labels().equals(written.labels())) {
            labels.keep(() -> SavedContainerLabelsFile.write(stateDirectory, next.labels()));
        }
        if (!Objects.equals(next.routes(), written.routes())) {
            routes.keep(() -> NodeRoutesFile.in(stateDirectory).write(next.routes()));
        }
        if (!Objects.equals(next.containers(), written.containers())) {
            containers.keep(() -> next.containers().write(stateDirectory));
        }
        if (!Objects.equals(next.owners(), written.owners())) {
            owners.keep(() -> next.owners().write(stateDirectory));
        }
        if (!Objects.equals(next.gone(), written.gone())) {
            gone.keep(() -> GoneFile.write(stateDirectory, next.gone()));
        }
        written = next;
    }
}
