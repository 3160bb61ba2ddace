package org.bolabaden.outrider.core.plan;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow.Mode;

/** Which maintenance windows concern a backend: those of its service and those of its node. */
public final class MaintenanceWindowLookup {
    private MaintenanceWindowLookup() {}

    /**
     * A maintenance window that is open.
     *
     * @param until when it closes
     * @param reason what it is for
     */
    public record Open(Instant until, Optional<String> reason) {
        @Override
        public String toString() {
            return "maintenance until " + until.truncatedTo(ChronoUnit.SECONDS)
                    + reason.map(what -> " (" + what + ")").orElse("");
        }
    }

    static List<MaintenanceWindow> ofNode(Registry registry, Backend backend) {
        Node node = registry.nodes().get(backend.node());
        return node == null ? List.of() : node.maintenance();
    }

    /** Returns the open window that closes last, or empty if none is open. */
    static Optional<Open> open(Stream<MaintenanceWindow> windows, Instant now) {
        return windows.flatMap(window -> window.at(now).stream().map(span -> new Open(span.until(), window.reason())))
                .max(Comparator.comparing(Open::until));
    }

    /** Returns the open window that drains the backend now, if there is one. */
    public static Optional<Open> draining(
            Registry registry, Backend backend, List<MaintenanceWindow> ofService, Instant now) {
        List<MaintenanceWindow> ofNode = ofNode(registry, backend);
        if (ofService.isEmpty() && ofNode.isEmpty()) {
            // Nearly all backends have no maintenance window. Returning early matters, since each plan asks about every
            // backend.
            return Optional.empty();
        }
        return open(
                Stream.concat(ofService.stream(), ofNode.stream()).filter(window -> window.mode() == Mode.DRAIN), now);
    }

    /** When any of the registry's windows opens or closes next; empty: never again. */
    static Optional<Instant> nextEdge(Registry registry, Instant now) {
        return Stream.concat(
                        registry.nodes().values().stream().map(Node::maintenance),
                        registry.services().values().stream().map(service -> service.maintenance()))
                .flatMap(List::stream)
                .flatMap(window -> window.nextEdge(now).stream())
                .min(Comparator.naturalOrder());
    }
}
