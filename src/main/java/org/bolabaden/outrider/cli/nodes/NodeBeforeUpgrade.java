package org.bolabaden.outrider.cli.nodes;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.health.sentinel.decision.PrimaryStateFile;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.observe.Event;

/**
 * What a node runs, according to the files of its sidecar, which may be of the last release.
 *
 * @param formerPools the ids of the claims that 0.8.0 stores as {@code pool}, although no label says so
 */
record NodeBeforeUpgrade(
        NodeName name, Registry registry, SavedRouting saved, Set<String> formerPools, PrimaryStateFile primaries) {
    private static final StateFile<Owners> OWNERS = StateFile.of(Owners.class, "owners");

    @RegisterForReflection
    private record Owners(List<String> formerPools) implements JsonRecord {}

    /** Reads the state directory, and changes nothing there. */
    static NodeBeforeUpgrade read(NodeSettings settings, Registry registry) throws IOException {
        Path state = settings.stateDir();
        return new NodeBeforeUpgrade(
                registry.nameOf(settings.node()),
                registry,
                settings.discovery().isEmpty() ? SavedRouting.NONE : saved(state),
                OWNERS.read(state.resolve("owners.json"), owners -> Set.copyOf(owners.formerPools()))
                        .orElse(Set.of()),
                PrimaryStateFile.read(PrimaryStateFile.in(state)));
    }

    private static SavedRouting saved(Path state) throws IOException {
        List<Event> unreadable = new ArrayList<>();
        SavedRouting saved = new RoutingStateStore(state, unreadable::add).last();
        if (!unreadable.isEmpty()) {
            throw new IOException("a file in " + state + " cannot be read; restart Outrider, which writes it anew");
        }
        return saved;
    }
}
