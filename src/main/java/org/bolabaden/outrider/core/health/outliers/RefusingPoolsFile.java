package org.bolabaden.outrider.core.health.outliers;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.BackgroundWriter;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * Keeps the services whose servers refuse each other's load in the state directory, so that clients do not pay for a
 * new trial after each restart. A lost or damaged file costs only that trial. Confined to the thread of the
 * {@link OutlierDetectionStage}.
 */
final class RefusingPoolsFile implements AutoCloseable {
    private static final String NAME = "refusing-pools.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "services without spare capacity");

    private final Path path;
    private final FailureReportingStateWriter writer;
    private final BackgroundWriter disk = new BackgroundWriter("refusing-pools-file");
    private Set<ServiceName> saved = Set.of();

    @RegisterForReflection
    private record Stored(@JsonSetter(nulls = Nulls.FAIL) List<String> services) implements JsonRecord {
        Set<ServiceName> names() {
            return services.stream().map(ServiceName::new).collect(Collectors.toUnmodifiableSet());
        }
    }

    RefusingPoolsFile(Path stateDirectory, EventSink events) {
        this.path = stateDirectory.resolve(NAME);
        this.writer = new FailureReportingStateWriter(
                events, "after a restart Outrider would shift load to servers that have refused it");
    }

    /** Returns the services of the previous process. */
    Set<ServiceName> read() {
        saved = FILE.readIfIntact(path, Stored::names).orElse(Set.of());
        return saved;
    }

    /** Has the services written, unless the file has them already. Never blocks. */
    void save(Set<ServiceName> services) {
        if (services.equals(saved)) {
            return;
        }
        saved = Set.copyOf(services);
        Stored stored =
                new Stored(services.stream().map(ServiceName::value).sorted().toList());
        disk.submit(() -> writer.keep(() -> FILE.write(path, stored)));
    }

    @Override
    public void close() {
        disk.close();
    }
}
