package org.bolabaden.outrider.core.health.sentinel.decision;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.names.Endpoint;

/** The content of {@code primaries.json}, which holds the saved decisions about all primaries. */
public record PrimaryStateFile(Map<ServiceName, SavedPrimary> services) {
    /** The state without any saved primary. */
    public static final PrimaryStateFile NONE = new PrimaryStateFile(Map.of());

    private static final String NAME = "primaries.json";
    private static final StateFile<SavedPrimariesJson> FILE =
            StateFile.of(SavedPrimariesJson.class, "primaries").indented();

    public PrimaryStateFile {
        services = Map.copyOf(services);
    }

    /** Returns the path of {@code primaries.json} in the state directory. */
    public static Path in(Path stateDirectory) {
        return stateDirectory.resolve(NAME);
    }

    /** Returns the saved primary of a service, or empty if it had none or none is known. */
    public Optional<Endpoint> primary(ServiceName service) {
        return Optional.ofNullable(services.get(service))
                .flatMap(saved -> saved.lastDecision().primary());
    }

    /** Returns true if both states hold the same decisions; their histories of failovers may differ. */
    public boolean decidesLike(PrimaryStateFile other) {
        return decisions().equals(other.decisions());
    }

    private Map<ServiceName, List<Object>> decisions() {
        Map<ServiceName, List<Object>> all = new HashMap<>();
        services.forEach((name, saved) -> all.put(name, List.of(saved.lastDecision(), saved.listed())));
        return all;
    }

    /**
     * Reads the saved primaries.
     *
     * @return {@link #NONE} if the file does not exist yet
     * @throws IOException if the file cannot be read, or does not hold primaries
     */
    public static PrimaryStateFile read(Path file) throws IOException {
        return FILE.read(file, saved -> new PrimaryStateFile(saved.toPrimaries()))
                .orElse(NONE);
    }

    /**
     * Writes the file atomically; it is on the disk when this method returns.
     *
     * @throws IOException if writing fails; the old file then stays
     */
    public void write(Path file) throws IOException {
        FILE.write(file, SavedPrimariesJson.of(services));
    }
}
