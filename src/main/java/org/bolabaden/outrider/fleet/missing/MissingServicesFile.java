package org.bolabaden.outrider.fleet.missing;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.names.HostName;

/** The file {@code gone.json} in the state directory, which holds a {@link FleetMissingServiceNotices}. */
public final class MissingServicesFile {

    private static final String NAME = "gone.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "gone names");

    private MissingServicesFile() {}

    @RegisterForReflection
    private record Stored(List<OfNode> nodes, List<GoneReportJson.Forgotten> forgotten) implements JsonRecord {

        FleetMissingServiceNotices toLedger() {
            Map<NodeName, List<MissingServiceNotice>> missing = new TreeMap<>();
            nodes.stream()
                    .filter(one -> HostName.isValid(one.node()))
                    .forEach(one -> missing.put(
                            new NodeName(one.node()),
                            new GoneReportJson(one.missing(), List.of())
                                    .toReport()
                                    .missing()));
            return new FleetMissingServiceNotices(
                    missing, new GoneReportJson(List.of(), forgotten).toReport().forgotten());
        }
    }

    @RegisterForReflection
    private record OfNode(String node, List<GoneReportJson.Missing> missing) implements SkipIfInvalidRecord {}

    /**
     * Reads the file; nothing is gone if it does not exist.
     *
     * @throws IOException when the file cannot be read
     */
    public static FleetMissingServiceNotices read(Path stateDirectory) throws IOException {
        return FILE.read(stateDirectory.resolve(NAME), Stored::toLedger).orElse(FleetMissingServiceNotices.EMPTY);
    }

    /** Writes the file atomically. It is on the disk when this method returns. */
    public static void write(Path stateDirectory, FleetMissingServiceNotices ledger) throws IOException {
        List<OfNode> nodes = new TreeMap<>(ledger.missing())
                .entrySet().stream()
                        .map(one -> new OfNode(
                                one.getKey().value(),
                                one.getValue().stream()
                                        .map(GoneReportJson.Missing::of)
                                        .toList()))
                        .toList();
        FILE.write(
                stateDirectory.resolve(NAME),
                new Stored(
                        nodes,
                        GoneReportJson.of(new MissingServicesReport(List.of(), ledger.forgotten()))
                                .forgotten()));
    }
}
