package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * {@link HopProbeSnapshot} on the disk: {@code hops.json} in the state directory. With it a restart changes no proxy's
 * file.
 */
public record HopProbeSnapshotFile(Path path) {
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "tested hops");

    // The components are the keys of the file, which other releases read too.
    @RegisterForReflection
    private record Stored(String key, String listener, Map<String, List<String>> resolved, List<TestedHop> ways)
            implements JsonRecord {}

    @RegisterForReflection
    private record TestedHop(
            String node,
            String scheme,
            String address,
            int port,
            boolean door,
            boolean asNode,
            boolean carries,
            boolean through) {}

    public static HopProbeSnapshotFile in(Path stateDirectory) {
        return new HopProbeSnapshotFile(stateDirectory.resolve("hops.json"));
    }

    /**
     * Reads {@code hops.json}. If it is missing or damaged, the result is empty and the connections to the other nodes
     * are tested anew.
     */
    public HopProbeSnapshot read() {
        return FILE.readIfIntact(path, HopProbeSnapshotFile::of).orElse(HopProbeSnapshot.NOTHING);
    }

    private static HopProbeSnapshot of(Stored saved) {
        Map<String, List<InetAddress>> resolved = new TreeMap<>();
        saved.resolved()
                .forEach((name, all) -> resolved.put(
                        name, all.stream().map(InetAddress::ofLiteral).toList()));
        Map<NodeEntryPoint, HopProbeResult> results = new TreeMap<>();
        Set<NodeEntryPoint> through = new HashSet<>();
        for (TestedHop one : saved.ways()) {
            NodeEntryPoint entryPoint = new NodeEntryPoint(
                    new NodeName(one.node()),
                    EntryPointScheme.valueOf(one.scheme().toUpperCase(Locale.ROOT)));
            results.put(
                    entryPoint,
                    new HopProbeResult(
                            new Endpoint(one.address(), one.port()), one.door(), one.asNode(), one.carries()));
            if (one.through()) {
                through.add(entryPoint);
            }
        }
        return saved.key().matches("[0-9a-f]{32}")
                ? new HopProbeSnapshot(saved.key(), resolved, results, saved.listener(), through, Map.of())
                : HopProbeSnapshot.NOTHING;
    }

    /** Writes the file atomically, readable only by its owner. */
    public void write(HopProbeSnapshot snapshot) throws IOException {
        Map<String, List<String>> resolved = new TreeMap<>();
        snapshot.resolved()
                .forEach((name, all) ->
                        resolved.put(name, all.stream().map(HostResolver::text).toList()));
        List<TestedHop> hops = new ArrayList<>();
        snapshot.results()
                .forEach((entryPoint, result) -> hops.add(new TestedHop(
                        entryPoint.node().value(),
                        entryPoint.scheme().word(),
                        result.address().host(),
                        result.address().port(),
                        result.atEntryPoint(),
                        result.asNode(),
                        result.carries(),
                        snapshot.through().contains(entryPoint))));
        FILE.write(path, new Stored(snapshot.key(), snapshot.listener(), resolved, hops));
    }
}
