package org.bolabaden.outrider.features.fleet.gone;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.names.HostName;

/** The file {@code gone.json} in the state directory, which holds a {@link GoneNotes}. */
public final class GoneFile {

    private static final String NAME = "gone.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "gone names");

    private GoneFile() {}

    @RegisterForReflection
    private record Stored(List<OfNode> nodes, List<GoneReportJson.Forgotten> forgotten) implements JsonRecord {

        GoneNotes toNotes() {
            Map<NodeName, List<GoneNote>> byNode = new TreeMap<>();
            nodes.stream()
                    .filter(one -> HostName.isValid(one.node()))
                    .forEach(one -> byNode.put(
                            new NodeName(one.node()),
                            new GoneReportJson(one.missing(), List.of())
                                    .toReport()
                                    .notes()));
            return new GoneNotes(
                    byNode, new GoneReportJson(List.of(), forgotten).toReport().forgotten());
        }
    }

    @RegisterForReflection
    private record OfNode(String node, List<GoneReportJson.Missing> missing) implements SkipIfInvalidRecord {}

    /**
     * Reads the file; nothing is gone if it does not exist.
     *
     * @throws IOException when the file cannot be read
     */
    public static GoneNotes read(Path stateDirectory) throws IOException {
        return FILE.read(stateDirectory.resolve(NAME), Stored::toNotes).orElse(GoneNotes.EMPTY);
    }

    /** Writes the file atomically. It is on the disk when this method returns. */
    public static void write(Path stateDirectory, GoneNotes notes) throws IOException {
        List<OfNode> nodes = new TreeMap<>(notes.byNode())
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
                        GoneReportJson.of(new GoneReport(List.of(), notes.forgotten()))
                                .forgotten()));
    }
}
