package org.bolabaden.outrider.cli.nodes;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryStateFile;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.DockerApi;
import org.bolabaden.outrider.features.fleet.docker.DockerFilter;
import org.bolabaden.outrider.features.fleet.docker.RefusedContainers;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * What a node runs, according to the files of its sidecar, which may be of the last release.
 *
 * @param formerPools the ids of the claims that 0.8.0 stores as {@code pool}, although no label says so
 * @param containers the running ones; none if the node does not ask Docker
 * @param refused those that the installer's filter keeps from Traefik
 */
record NodeBeforeUpgrade(
        NodeName name,
        NodeSettings settings,
        Registry registry,
        SavedRouting saved,
        Set<String> formerPools,
        PrimaryStateFile primaries,
        List<Container> containers,
        RefusedContainers refused) {
    private static final StateFile<Owners> OWNERS = StateFile.of(Owners.class, "owners");

    @RegisterForReflection
    private record Owners(List<String> formerPools) implements JsonRecord {}

    /**
     * Reads the state directory and Docker's containers, and changes nothing.
     *
     * @param docker gives the socket to ask in place of the one in the settings
     */
    static NodeBeforeUpgrade read(NodeSettings settings, Registry registry, UnaryOperator<Path> docker)
            throws IOException {
        Path state = settings.stateDir();
        SavedRouting saved = settings.discovery().isEmpty() ? SavedRouting.NONE : saved(state);
        Optional<Path> socket = settings.discovery()
                .flatMap(DiscoverySettings::docker)
                .filter(_ -> saved.owners().self().isPresent())
                .map(docker);
        return new NodeBeforeUpgrade(
                registry.nameOf(settings.node()),
                settings,
                registry,
                saved,
                OWNERS.read(state.resolve("owners.json"), owners -> Set.copyOf(owners.formerPools()))
                        .orElse(Set.of()),
                PrimaryStateFile.read(PrimaryStateFile.in(state)),
                socket.isPresent() ? new DockerApi(socket.get()).containers() : List.of(),
                DockerFilter.of(settings).map(DockerFilter::saved).orElse(RefusedContainers.NONE));
    }

    FleetRouteClaims claims() {
        return FleetRouteClaims.of(saved.routesFor(name), saved.containers().services());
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
