package org.bolabaden.outrider.core.report.overview;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.report.overview.OverviewInput.OfBackend;
import org.bolabaden.outrider.core.report.overview.OverviewInput.OfService;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.RequestPathStepFault;

/** Works out the condition of each service, and the causes that no failed node explains. */
final class ServiceFaultDiagnoser {
    private static final int MAX_NAMED = 3;
    // HAProxy may switch to a backup by its own health check, which takes up to 6 s with its defaults.
    private static final Duration FAILOVER = Duration.ofSeconds(7);

    private final OverviewInput input;
    private final OverviewPhrases phrases;
    private final RequestPathDiagnostics pathDiagnostics;
    private final Map<String, Condition> conditions = new LinkedHashMap<>();
    /** For each service, the services that depend on it and are down. */
    private final Map<String, List<String>> dependents = new HashMap<>();

    ServiceFaultDiagnoser(OverviewInput input, OverviewPhrases phrases, RequestPathDiagnostics pathDiagnostics) {
        this.pathDiagnostics = pathDiagnostics;
        this.input = input;
        this.phrases = phrases;
        input.services().forEach(service -> conditions.put(service.name(), condition(service)));
        input.services().stream()
                .filter(service -> isDown(service.name()))
                .forEach(service -> service.dependsOn()
                        .forEach(needed -> dependents
                                .computeIfAbsent(needed, any -> new ArrayList<>())
                                .add(service.name())));
    }

    Map<String, Condition> conditions() {
        return conditions;
    }

    private boolean isDown(String service) {
        return conditions.get(service) == Condition.DOWN;
    }

    private Condition condition(OfService service) {
        if (service.deadProxy().isPresent()) {
            return input.self().planned() ? Condition.PLANNED : Condition.DOWN;
        }
        List<OfBackend> all = service.backends();
        List<OfBackend> seen = all.stream()
                .filter(backend -> !input.isOutOfSight(backend.node()))
                .toList();
        if (seen.stream().anyMatch(backend -> backend.serving() && !backend.isDown()) || isFailingOver(seen)) {
            return service.panic().isPresent() || seen.stream().anyMatch(OfBackend::isFaulty)
                    ? Condition.TROUBLE
                    : Condition.WELL;
        }
        if (seen.size() < all.size()
                || all.stream().anyMatch(backend -> backend.status() == BackendVerdict.Status.UNVERIFIED)) {
            return Condition.UNKNOWN;
        }
        return !all.isEmpty() && all.stream().allMatch(OfBackend::planned) ? Condition.PLANNED : Condition.DOWN;
    }

    /**
     * Returns true in the moment between a backend's failed health check and the proxy's switch to a healthy backup.
     * A reload or a long {@code fall} prolongs that moment, and the backend's recovery can end it.
     */
    private boolean isFailingOver(List<OfBackend> backends) {
        return backends.stream()
                        .anyMatch(backend -> backend.serving() && (backend.undecided() || hasJustChanged(backend)))
                && backends.stream()
                        .anyMatch(backend -> backend.status() == BackendVerdict.Status.UP && !backend.planned());
    }

    private boolean hasJustChanged(OfBackend backend) {
        return Duration.between(backend.since(), input.now()).abs().compareTo(FAILOVER) < 0;
    }

    /** Returns the causes of the services, except those that follow from the failure of these nodes. */
    List<Cause> causes(Set<String> failed) {
        List<Cause> causes = new ArrayList<>();
        Set<String> stopped = input.noted().stream()
                .filter(cause -> cause.kind() == CauseKind.GONE || cause.kind() == CauseKind.CLOSED_BY_DEFAULT)
                .flatMap(cause -> cause.down().stream())
                .collect(Collectors.toSet());
        for (OfService service : input.services()) {
            List<OfBackend> faulty = service.backends().stream()
                    .filter(backend ->
                            backend.isFaulty() && !isExplained(backend, failed) && !input.isOutOfSight(backend.node()))
                    .toList();
            if (!isDown(service.name()) || service.deadProxy().isPresent()) {
                service.panic().ifPresent(why -> causes.add(panic(service, why)));
                faulty.forEach(backend -> causes.add(ofBackend(service, backend)));
            } else if (service.dependsOn().stream().noneMatch(this::isDown)
                    && !pathDiagnostics.replaces(service)
                    && (!faulty.isEmpty()
                            || service.backends().stream().noneMatch(backend -> isExplained(backend, failed)))) {
                if (!stopped.contains(service.name())) {
                    causes.add(down(service));
                }
            }
        }
        return causes;
    }

    private boolean isExplained(OfBackend backend, Set<String> failed) {
        return failed.contains(backend.node())
                || pathDiagnostics.leavesCheckFault(backend)
                || pathDiagnostics.replaces(backend);
    }

    private Cause down(OfService service) {
        List<OfBackend> all = service.backends();
        List<String> down = withDependents(Set.of(service.name()));
        List<String> others = down.stream().skip(1).toList();
        boolean dead = all.stream().allMatch(OfBackend::isDown);
        Optional<String> common = commonResponse(all);
        String effect = all.isEmpty()
                ? "no node runs a container for it"
                : dead ? common.orElse("no healthy backend") : "no backend takes new sessions";
        String remedy = common.isPresent() ? "Read the application's log. " : "Look at its backends and their logs. ";
        return Cause.ofService(
                        CauseKind.SERVICE,
                        service.name(),
                        service.name() + " is down",
                        all.stream().limit(MAX_NAMED).map(this::why).collect(Collectors.joining("; ")),
                        all.stream()
                                .flatMap(backend -> pathDiagnostics.ofContainer(backend).stream())
                                .map(RequestPathStepFault::next)
                                .findFirst()
                                .orElse((dead ? remedy : "") + "Run 'outrider explain " + service.name()
                                        + "' for more."))
                .as(Condition.DOWN, down)
                .marked(marks(all))
                .effect(effect + (others.isEmpty() ? "" : ", which also affects " + phrases.services(others)))
                .began(dead ? lastChange(all) : input.now());
    }

    private static Optional<String> commonResponse(List<OfBackend> backends) {
        List<OptionalInt> responses =
                backends.stream().map(OfBackend::failedStatus).distinct().toList();
        return responses.size() == 1 && responses.getFirst().isPresent()
                ? Optional.of((backends.size() == 1 ? "its backend answers " : "all its backends answer ")
                        + responses.getFirst().getAsInt())
                : Optional.empty();
    }

    private Set<Cause.Mark> marks(List<OfBackend> backends) {
        return backends.stream()
                        .anyMatch(
                                backend -> pathDiagnostics.ofContainer(backend).isPresent())
                ? Set.of(Cause.Mark.OWNERS_REMEDY)
                : Set.of();
    }

    private String why(OfBackend backend) {
        return pathDiagnostics
                .ofContainer(backend)
                .map(RequestPathStepFault::why)
                .orElse(backend.name() + ": " + backend.why());
    }

    private Instant lastChange(List<OfBackend> backends) {
        return backends.stream()
                .map(OfBackend::since)
                .max(Comparator.naturalOrder())
                .orElse(input.now());
    }

    /** Returns these services, followed by all services that are down and depend on them. */
    List<String> withDependents(Set<String> services) {
        Set<String> found = new LinkedHashSet<>();
        services.forEach(service -> addWithDependents(service, found));
        return List.copyOf(found);
    }

    private void addWithDependents(String service, Set<String> found) {
        if (found.add(service)) {
            dependents.getOrDefault(service, List.of()).forEach(next -> addWithDependents(next, found));
        }
    }

    private Cause panic(OfService service, String why) {
        return Cause.ofService(
                        CauseKind.PANIC,
                        service.name(),
                        service.name() + " is in panic mode",
                        why,
                        "Bring its backends back, or correct its health check.")
                .effect("backends that are down get requests too");
    }

    private Cause ofBackend(OfService service, OfBackend backend) {
        return Cause.of(
                        CauseKind.BACKEND,
                        service.name() + "/" + backend.name(),
                        backend.server()
                                        .map(server -> "server " + server)
                                        .orElseGet(() -> "a backend of " + service.name() + " on "
                                                + phrases.node(backend.node()))
                                + (backend.isDown() ? " is down" : " is flapping"),
                        why(backend),
                        pathDiagnostics
                                .ofContainer(backend)
                                .map(RequestPathStepFault::next)
                                .orElse("Look at that backend and its log. 'outrider probe " + service.name()
                                        + "' checks it again."))
                .about(new Cause.About(
                        Optional.of(backend.node()),
                        Optional.of(service.name()),
                        Optional.of(backend.name()),
                        backend.server()))
                .marked(marks(List.of(backend)))
                .began(backend.since());
    }
}
