package org.bolabaden.outrider.core.report.api.json;

import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionStage;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.core.report.overview.Overview;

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
}
