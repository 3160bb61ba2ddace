package org.bolabaden.outrider.features.fleet.routing.saved;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.gone.GoneFile;
import org.bolabaden.outrider.features.fleet.gone.GoneNote;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimKey;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * Keeps the names of a restored node expected. Docker on its new host has none of the containers, which would otherwise
 * look as if an operator had removed them. The restore says so by a file in the state directory, and puts the backup's
 * routing files aside, since they are too old to route by. A restore from another node adds that node's files, which
 * are newer, and count if they know the restored node.
 */
public final class ServicesExpectedAfterRestore {

    private static final String NAME = "restored.json";
    private static final String OF_THE_BACKUP = "restored-from";
    private static final String OF_A_PEER = "restored-by";
    private static final StateFile<Marker> FILE = StateFile.of(Marker.class, "a restore marker file");

    private ServicesExpectedAfterRestore() {}

    @RegisterForReflection
    private record Marker(boolean pending) implements JsonRecord {}

    /**
     * Enters the saved names among the gone ones, at the first start after a restore. Call it before the routing reads
     * its state.
     */
    public static void keepExpected(NodeName self, Path stateDirectory, EventSink events, Instant now) {
        Path marker = stateDirectory.resolve(NAME);
        if (FILE.readIfIntact(marker, Marker::pending).orElse(false)) {
            SavedRouting backup = new RoutingStateStore(stateDirectory.resolve(OF_THE_BACKUP), _ -> {}).last();
            SavedRouting peer = new RoutingStateStore(stateDirectory.resolve(OF_A_PEER), _ -> {}).last();
            SavedRouting newest = knows(peer, self) ? peer : backup;
            List<GoneNote> names = List.copyOf(namesOf(self, newest, now).values());
            new FailureReportingStateWriter(
                            events, "sites that are still missing after the restore will not be reported as" + " down")
                    .write(() -> {
                        GoneFile.write(
                                stateDirectory,
                                new GoneNotes(Map.of(self, names), newest.gone().forgotten()));
                        FILE.write(marker, new Marker(false));
                    });
        }
    }

    private static boolean knows(SavedRouting saved, NodeName node) {
        return saved.routes().containsKey(node) || saved.containers().services().containsKey(node);
    }

    private static Map<String, GoneNote> namesOf(NodeName self, SavedRouting saved, Instant now) {
        Optional<NodeRoutes> own = Optional.ofNullable(saved.routes().get(self));
        Set<String> stopped = saved.gone().waiting(self);
        Map<String, GoneNote> names = new TreeMap<>();
        saved.gone()
                .of(self)
                .forEach(one -> names.put(
                        one.key().id(), stopped.contains(one.key().id()) ? GoneNote.notRestored(one.key(), now) : one));
        FleetRouteClaims.of(self, own, saved.containers().services().getOrDefault(self, List.of())).all().stream()
                .filter(RouteClaim::isShared)
                .map(RouteClaimKey::of)
                .filter(RouteClaimKey::isOfDocker)
                .forEach(key -> names.putIfAbsent(key.id(), GoneNote.notRestored(key, now)));
        // The peers end the note of a forgotten name as soon as the new host's proxy answers.
        names.values().removeIf(one -> saved.gone().hasForgotten(self, one.key()));
        return names;
    }
}
