package org.bolabaden.outrider.features.fleet.peers;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * The {@link MemberList} on the disk: {@code members.json} in the state directory. With it a removal holds across
 * restarts on both sides.
 */
record MemberListFile(Path stateDirectory) {
    private static final String NAME = "members.json";
    private static final StateFile<Stored> FILE =
            StateFile.of(Stored.class, "the fleet's members").indented();

    @RegisterForReflection
    private record Stored(
            Optional<String> self,
            Map<String, String> listed,
            Optional<String> ownEntry,
            Map<String, List<String>> addresses,
            List<FormerEntry> former,
            boolean dropped,
            List<String> removedBy)
            implements JsonRecord {
        MemberList toMemberList() {
            Map<NodeName, String> hosts = new TreeMap<>();
            listed.forEach((node, host) -> hosts.put(new NodeName(node), host));
            Map<NodeName, Set<String>> known = new TreeMap<>();
            addresses.forEach((node, all) -> known.put(new NodeName(node), Set.copyOf(all)));
            return new MemberList(
                    self.map(NodeName::new),
                    hosts,
                    ownEntry,
                    known,
                    former.stream()
                            .map(one -> new MemberList.Former(
                                    new NodeName(one.node()), one.host(), one.since(), one.withdrawn()))
                            .toList(),
                    dropped,
                    removedBy.stream().map(NodeName::new).collect(Collectors.toSet()));
        }
    }

    @RegisterForReflection
    private record FormerEntry(String node, String host, Instant since, boolean withdrawn) {}

    MemberList read() throws IOException {
        return FILE.read(stateDirectory.resolve(NAME), Stored::toMemberList).orElse(MemberList.NONE);
    }

    void write(MemberList members) throws IOException {
        Map<String, String> listed = new TreeMap<>();
        members.listed().forEach((node, host) -> listed.put(node.value(), host));
        Map<String, List<String>> addresses = new TreeMap<>();
        members.addresses()
                .forEach((node, all) ->
                        addresses.put(node.value(), all.stream().sorted().toList()));
        FILE.write(
                stateDirectory.resolve(NAME),
                new Stored(
                        members.self().map(NodeName::value),
                        listed,
                        members.ownEntry(),
                        addresses,
                        members.former().stream()
                                .map(one ->
                                        new FormerEntry(one.node().value(), one.host(), one.since(), one.withdrawn()))
                                .toList(),
                        members.dropped(),
                        members.removedBy().stream()
                                .map(NodeName::value)
                                .sorted()
                                .toList()));
    }
}
