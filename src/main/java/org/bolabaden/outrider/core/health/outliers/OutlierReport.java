package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.outliers.OutlierState.Ejection;
import org.bolabaden.outrider.core.health.outliers.OutlierState.Trial;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Fault;

/** The results of outlier detection at one moment, and their form for plans, events and {@code status}. Pure. */
record OutlierReport(
        Map<BackendId, OutlierState> suspicions,
        Map<BackendId, String> blamed,
        Map<ServiceName, SiteWideErrorRate> failing,
        Set<ServiceName> countedApart) {
    static final OutlierReport NOTHING = new OutlierReport(Map.of(), Map.of(), Map.of(), Set.of());

    // The status shows a suspected backend's reduced share only after this time. A suspicion that ends sooner was
    // caused by bad requests, or by a backend that died.
    private static final Duration WORTH_TELLING = Duration.ofSeconds(3);

    static OutlierReport of(Map<ServiceName, OutlierDetector> detectors, Instant now) {
        OutlierReport report = new OutlierReport(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new HashSet<>());
        detectors.forEach((service, detector) -> {
            report.suspicions.putAll(detector.suspicions());
            report.blamed.putAll(detector.blamed());
            detector.failing().ifPresent(site -> report.failing.put(service, site));
            if (detector.isCountedApart(now)) {
                report.countedApart.add(service);
            }
        });
        return report;
    }

    /** Returns the evidence against each backend that is in that state. */
    Map<BackendId, String> having(Class<? extends OutlierState> kind) {
        return suspicions.entrySet().stream()
                .filter(entry -> kind.isInstance(entry.getValue()))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().evidence()));
    }

    /** The backends that were ejected and are not trusted again yet, with the evidence. */
    Map<BackendId, String> ejected() {
        Map<BackendId, String> ejected = new TreeMap<>();
        suspicions.forEach((backend, suspicion) -> {
            if (suspicion.ejections() > 0) {
                ejected.put(backend, suspicion.evidence());
            }
        });
        return ejected;
    }

    List<Fault> faults(BackendsInRotation rotation) {
        return ejected().entrySet().stream()
                .map(one -> Fault.of(Event.warn("backend_ejected")
                        .service(one.getKey().service())
                        .backend(one.getKey().endpoint())
                        .reason("its check passes, but " + one.getValue())
                        .mutedBy(Optional.ofNullable(
                                        rotation.services().get(one.getKey().service()))
                                .flatMap(BackendsInRotation.Pool::allMuted))))
                .toList();
    }

    /**
     * Returns the suspected or ejected backends as faults for {@code outrider status}.
     *
     * @param monotonicNow the present time by the monotonic clock of outlier detection
     * @param servers gives the name that a backend has in a followed HAProxy
     */
    List<Cause> causes(Instant monotonicNow, Function<BackendId, Optional<String>> servers) {
        Map<BackendId, Cause> causes = new TreeMap<>();
        blamed.forEach((backend, evidence) ->
                causes.put(backend, cause(backend, servers.apply(backend), "it keeps its traffic", evidence)));
        suspicions.forEach((backend, suspicion) -> {
            if (!(suspicion instanceof Trial trial)
                    || monotonicNow.isAfter(trial.suspected().plus(WORTH_TELLING))) {
                String effect = suspicion instanceof Ejection
                        ? "the other copies serve its traffic"
                        : "it gets a small share of the traffic to test its recovery";
                causes.put(backend, cause(backend, servers.apply(backend), effect, suspicion.evidence()));
            }
        });
        return List.copyOf(causes.values());
    }

    private static Cause cause(BackendId backend, Optional<String> server, String effect, String evidence) {
        String service = backend.service().value();
        return Cause.of(
                        CauseKind.OUTLIER,
                        backend.toString(),
                        server.map(name -> "server " + name).orElse("a backend of " + service)
                                + " fails clients' requests",
                        backend.endpoint() + ": its check passes, but " + evidence,
                        "Look at that backend's log, at what it depends on, such as a database or an auth server,"
                                + " and at the network to it. The fault ends once its requests succeed.")
                .effect(effect)
                .about(new Cause.About(
                        Optional.empty(),
                        Optional.of(service),
                        Optional.of(backend.endpoint().toString()),
                        server));
    }
}
