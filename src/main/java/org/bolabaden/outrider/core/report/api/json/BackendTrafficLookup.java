package org.bolabaden.outrider.core.report.api.json;

import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/** Looks up what is known of backends beyond their checks and their plan. */
@Singleton
record BackendTrafficLookup(
        OutlierDetectionStage outlierStage, LatestOverview latestOverview, ServiceDetails serviceDetails) {
    /** Returns the details of each backend by the latest overview, for one response of the API. */
    BackendTrafficDetails.Source now() {
        Function<Backend, ServiceDetails.OfOwner> owners = serviceDetails.owners();
        BackendRequestFailures failing = new BackendRequestFailures(
                latestOverview.get().map(Overview::causes).orElse(List.of()));
        return (backend, serving) -> {
            ServiceDetails.OfOwner owner = owners.apply(backend);
            return new BackendTrafficDetails(
                    Optional.of(owner.containers()).filter(all -> !all.isEmpty()),
                    outlierStage.responseMicros(backend.id()),
                    failing.why(backend.id(), serving, owner.faults()).or(owner::ejection),
                    outlierStage.isSlow(backend.id()));
        };
    }

    /**
     * Tells at which backends requests fail, by the overview's causes and by what each copy's own node has seen. It judges
     * nothing anew. Pure.
     */
    static final class BackendRequestFailures {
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
}
