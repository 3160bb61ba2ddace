package org.bolabaden.outrider.features.fleet.peers;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * The file {@code peers.json} in the state directory, which holds the peers' last reports. With it, a drain that was
 * made on an unreachable node still holds after a restart.
 */
public record PeerReportsFile(Path path) {
    private static final String NAME = "peers.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "what peers said");

    @RegisterForReflection
    private record Stored(List<NodeReportJson> peers) implements JsonRecord {
        Map<NodeName, NodeReport> toReports() {
            Map<NodeName, NodeReport> reports = new HashMap<>();
            peers.stream().map(NodeReportJson::toReport).forEach(report -> reports.put(report.node(), report));
            return reports;
        }
    }

    /** Returns the peers' file in that state directory. */
    public static PeerReportsFile in(Path stateDirectory) {
        return new PeerReportsFile(stateDirectory.resolve(NAME));
    }

    /**
     * Reads the peers' last reports.
     *
     * @return no reports if the file does not exist yet
     * @throws IOException when the file cannot be read, or holds something else
     */
    public Map<NodeName, NodeReport> read() throws IOException {
        return FILE.read(path, Stored::toReports).orElse(Map.of());
    }

    /** Returns the sites that these peers last protected; none if the file cannot be read, which the sidecar reports. */
    public Map<NodeName, ProtectedSites> protectedSites(Set<NodeName> peers) {
        return FILE.readIfIntact(path, Stored::toReports)
                .map(reports ->
                        ProtectedSites.of(reports.values().stream().filter(report -> peers.contains(report.node()))))
                .orElse(Map.of());
    }

    /**
     * Writes the peers' reports atomically. They are on the disk when this method returns.
     *
     * @throws IOException when the write fails; the file is then unchanged
     */
    public void write(Peers peers) throws IOException {
        FILE.write(
                path,
                new Stored(peers.all().stream()
                        .flatMap(peer -> peer.lastReport().stream())
                        .map(NodeReportJson::of)
                        .toList()));
    }
}
