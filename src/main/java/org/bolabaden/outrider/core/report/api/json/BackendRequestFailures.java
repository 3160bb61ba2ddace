package org.bolabaden.outrider.core.report.api.json;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/**
 * Tells at which backends requests fail, by the overview's causes and by what each copy's own node has seen. It judges
 * nothing anew. Pure.
 */
final class BackendRequestFailures {
    private final Map<String, String> ofBackends = new HashMap<>();
    private final Map<String, String> ofServices = new HashMap<>();

    BackendRequestFailures(List<Cause> causes) {
        for (Cause cause : causes) {
            switch (cause.kind()) {
                case OUTLIER -> ofBackends.put(cause.subject(), cause.why());
                case FAILING -> ofServices.putIfAbsent(cause.subject(), cause.why());
                case VISIT -> cause.down().forEach(service -> ofServices.putIfAbsent(service, cause.why()));
                default -> {}
            }
        }
    }

    /**
     * Returns why requests fail at the backend.
     *
     * @param serving whether it gets this node's requests, so that the failure of its service is its own
     * @param faults those that its node has found
     */
    Optional<String> why(BackendId backend, boolean serving, List<SiteRequestPathFault> faults) {
        String service = backend.service().value();
        return Optional.ofNullable(ofBackends.get(backend.toString()))
                .or(() -> faults.stream()
                        .filter(fault -> fault.fault().kind().equals(PathObservation.KIND)
                                && fault.service().equals(Optional.of(service)))
                        .map(fault -> fault.fault().why())
                        .findFirst())
                .or(() -> Optional.ofNullable(serving ? ofServices.get(service) : null));
    }
}
