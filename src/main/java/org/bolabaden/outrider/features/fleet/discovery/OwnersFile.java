package org.bolabaden.outrider.features.fleet.discovery;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeExposureJson;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The content of {@code owners.json} in the state directory, with which this node remembers the owners of names.
 *
 * @param self the name that this node had
 * @param dead the dead nodes, each with its last sign of life
 * @param exposures which nodes and sites are public
 */
public record OwnersFile(Optional<NodeName> self, Map<NodeName, Instant> dead, Map<NodeName, NodeExposure> exposures) {

    private static final String NAME = "owners.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "owners");

    /** @param formerPools always empty. Without this key, 0.8.0 would take its refused copies for pools after a rollback */
    @RegisterForReflection
    private record Stored(
            Optional<String> node,
            Map<String, Instant> dead,

            List<String> formerPools,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, NodeExposureJson> exposures)
            implements JsonRecord {
        OwnersFile toOwners() {
            Map<NodeName, Instant> deaths = new TreeMap<>();
            dead.forEach((name, alive) -> deaths.put(new NodeName(name), alive));
            Map<NodeName, NodeExposure> byNode = new TreeMap<>();
            exposures.forEach((name, exposure) -> byNode.put(new NodeName(name), exposure.toExposure()));
            return new OwnersFile(node.filter(HostName::isValid).map(NodeName::new), deaths, byNode);
        }
    }

    /**
     * Reads {@code owners.json}; the result is empty if it is missing or broken. Dead nodes are then detected anew.
     */
    public static OwnersFile read(Path stateDirectory) {
        return FILE.readIfIntact(stateDirectory.resolve(NAME), Stored::toOwners)
                .orElse(new OwnersFile(Optional.empty(), Map.of(), Map.of()));
    }

    /** Writes the file atomically. It is on the disk when this method returns. */
    public void write(Path stateDirectory) throws IOException {
        Map<String, Instant> deaths = new TreeMap<>();
        dead.forEach((node, alive) -> deaths.put(node.value(), alive));
        Map<String, NodeExposureJson> byName = new TreeMap<>();
        exposures.forEach((node, exposure) -> byName.put(node.value(), NodeExposureJson.of(exposure)));
        FILE.write(stateDirectory.resolve(NAME), new Stored(self.map(NodeName::value), deaths, List.of(), byName));
    }
}
