package org.bolabaden.outrider.core.report.history;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.traffic.Observation;
import org.bolabaden.outrider.core.haproxy.traffic.Observation.Finding;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * What an observing Outrider would have gained and risked in a period. Pure.
 *
 * @param observing false if Outrider manages HAProxy now, and adds no observations
 * @param backends what Outrider would have done to each backend
 * @param unread the times of which the report knows nothing, because HAProxy's socket could not be read
 */
@RegisterForReflection
public record ObservationReport(
        boolean observing,
        ObservationGroup outages,
        ObservationGroup slow,
        ObservationGroup unconfirmed,
        List<DryRunBackendReport> backends,
        List<Observation> unread)
        implements JsonRecord {
    /**
     * The observations of one kind. The sums cover the whole period.
     *
     * @param entries the newest ones
     */
    @RegisterForReflection
    public record ObservationGroup(
            String title,
            String summary,
            int count,
            double seconds,
            long requests,
            long failed,
            long retries,
            List<Observation> entries) {}

    /**
     * Sums up the observations of a period, which are given the newest first.
     *
     * @param actions the backends that HAProxy has now, each with the line that says what Outrider may do there
     */
    public static ObservationReport of(
            boolean observing, Map<String, Optional<String>> actions, List<Observation> all, int limit) {
        return new ObservationReport(
                observing,
                group("Outages", "Outrider was ahead of HAProxy by", only(Finding.OUTAGE, all), limit),
                group(
                        "Slow or failing servers",
                        "Outrider would have lowered a weight for",
                        only(Finding.SLOW, all),
                        limit),
                group(
                        "Removals that HAProxy never confirmed",
                        "Outrider would have kept a server out for",
                        only(Finding.UNCONFIRMED, all),
                        limit),
                DryRunBackendReport.of(
                        actions,
                        all.stream().filter(one -> one.kind() != Finding.UNREAD).toList()),
                only(Finding.UNREAD, all).stream().limit(limit).toList());
    }

    private static List<Observation> only(Finding kind, List<Observation> all) {
        return all.stream().filter(observation -> observation.kind() == kind).toList();
    }

    private static ObservationGroup group(String title, String action, List<Observation> all, int limit) {
        double seconds =
                Math.rint(1e3 * all.stream().mapToDouble(Observation::seconds).sum()) / 1e3;
        long requests = all.stream().mapToLong(Observation::requests).sum();
        long failed = all.stream().mapToLong(Observation::failed).sum();
        long retries = all.stream().mapToLong(Observation::retries).sum();
        String summary = all.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT,
                        "%s %.1f s. Requests sent there meanwhile: %d, failed: %d, retries: %d.",
                        action,
                        seconds,
                        requests,
                        failed,
                        retries);
        return new ObservationGroup(
                title,
                summary,
                all.size(),
                seconds,
                requests,
                failed,
                retries,
                all.stream().limit(limit).toList());
    }
}
