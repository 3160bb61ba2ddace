package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The file {@code passed.json} in the state directory. It holds the pass-through leases and the peers' entry points
 * that passed the connection test, so that a restart changes no router.
 */
public record PassthroughStateFile(Path path) {
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "leases");

    @RegisterForReflection
    private record Stored(
            long serial,
            long retired,
            List<PassthroughLeaseJson> asked,
            List<PassthroughLeaseJson> ending,
            List<PassthroughLeaseJson> granted,
            List<TestedPort> proven)
            implements JsonRecord {
        Content toContent() {
            return new Content(
                    new PassthroughLeases(
                            serial,
                            PassthroughLeaseJson.toLeases(asked),
                            PassthroughLeaseJson.toLeases(ending),
                            PassthroughLeaseJson.toLeases(granted),
                            retired),
                    proven.stream()
                            .map(one -> new PassthroughPortProber.Port(
                                    new Endpoint(one.address(), one.port()), one.entryPort()))
                            .collect(Collectors.toSet()));
        }
    }

    @RegisterForReflection
    private record TestedPort(String address, int port, int entryPort) {}

    public record Content(PassthroughLeases leases, Set<PassthroughPortProber.Port> proven) {
        static final Content NOTHING = new Content(PassthroughLeases.NONE, Set.of());
    }

    static PassthroughStateFile in(Path stateDirectory) {
        return new PassthroughStateFile(stateDirectory.resolve("passed.json"));
    }

    /** Reads the file. If it is missing or damaged, the content is empty and the leases are asked for anew. */
    Content read() {
        return FILE.readIfIntact(path, Stored::toContent).orElse(Content.NOTHING);
    }

    /** Writes the file atomically. It is on the disk when this method returns. */
    void write(Content content) throws IOException {
        PassthroughLeases leases = content.leases();
        FILE.write(
                path,
                new Stored(
                        leases.serial(),
                        leases.retired(),
                        PassthroughLeaseJson.of(leases.requested()),
                        PassthroughLeaseJson.of(leases.ending()),
                        PassthroughLeaseJson.of(leases.granted()),
                        content.proven().stream()
                                .map(one -> new TestedPort(
                                        one.address().host(), one.address().port(), one.number()))
                                .toList()));
    }
}
