package org.bolabaden.outrider.cli.offline;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTracker;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryStateFile;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Gets the primaries for a command that makes a plan. They are those that the registry names, or else those that the
 * sidecar saved last, as at the sidecar's next start. Without them, an output would have no primary at all.
 */
final class LastKnownPrimariesLoader {
    private LastKnownPrimariesLoader() {}

    static Map<ServiceName, Primary> of(Registry registry, Path stateDirectory) {
        PrimaryStateFile saved = readSaved(stateDirectory);
        Map<ServiceName, Primary> known = new HashMap<>(byDefault(registry, saved));
        registry.services()
                .forEach((name, service) -> service.primary()
                        .filter(_ -> service.namesPrimary())
                        .ifPresent(source -> {
                            Optional<BackendId> backend = source instanceof PrimaryDetectionMethod.Named named
                                    ? Optional.of(named.backend())
                                    : saved.primary(name).flatMap(address -> backend(service, address));
                            // The primary is dated at the epoch, so that any verdict on its backend is newer.
                            backend.ifPresent(id -> known.put(
                                    name,
                                    new Primary.Offered(
                                            id, Instant.EPOCH, Optional.empty(), "from the sidecar's saved state")));
                        }));
        return known;
    }

    /** Returns what a sidecar would choose before any backend has told its role. */
    private static Map<ServiceName, Primary> byDefault(Registry registry, PrimaryStateFile saved) {
        List<SinglePrimaryService> services = registry.services().values().stream()
                .filter(service -> service.firstListed().isPresent())
                .flatMap(service -> SinglePrimaryService.of(service).stream())
                .toList();
        PrimaryTracker tracker = new PrimaryTracker(saved);
        tracker.follow(services, Instant.EPOCH);
        return tracker.snapshot().primaries();
    }

    private static PrimaryStateFile readSaved(Path stateDirectory) {
        try {
            return PrimaryStateFile.read(PrimaryStateFile.in(stateDirectory));
        } catch (IOException unreadable) {
            return PrimaryStateFile.NONE;
        }
    }

    private static Optional<BackendId> backend(Service service, Endpoint primary) {
        return service.backends().stream()
                .filter(backend -> backend.id().endpoint().equals(primary)
                        || backend.address().equals(primary))
                .map(Backend::id)
                .findFirst();
    }
}
