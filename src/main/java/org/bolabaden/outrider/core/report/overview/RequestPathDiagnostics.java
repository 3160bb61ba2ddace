package org.bolabaden.outrider.core.report.overview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.report.overview.OverviewInput.OfBackend;
import org.bolabaden.outrider.core.report.overview.OverviewInput.OfName;
import org.bolabaden.outrider.core.report.overview.OverviewInput.OfService;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;

/**
 * Makes the causes for the names on whose request path a step fails. A backend whose checks fail because of such a step
 * is no cause of its own, so that the reader meets the first step that fails, and not its consequences.
 */
final class RequestPathDiagnostics {

    private static final int MAX_NAMED = 3;

    private final OverviewInput input;
    private final Map<String, List<OfName>> byService = new HashMap<>();
    /** Equal backends of two services may fail for different reasons. */
    private final IdentityHashMap<OfBackend, OfName> explained = new IdentityHashMap<>();

    RequestPathDiagnostics(OverviewInput input) {
        this.input = input;
        // A certificate that is on its way needs no remedy, so it does not hide a later step that does.
        input.names().stream()
                .sorted(Comparator.comparing(
                                (OfName name) -> name.fault().kind().equals(RequestPathStepFault.AWAITED))
                        .thenComparing(name -> name.fault().step()))
                .forEach(name -> name.services()
                        .forEach(service -> byService
                                .computeIfAbsent(service, _ -> new ArrayList<>())
                                .add(name)));
        for (OfService service : input.services()) {
            for (OfBackend backend : service.backends()) {
                if (backend.isFaulty()) {
                    faultsOf(service.name())
                            .filter(name -> explains(name, backend))
                            .findFirst()
                            .ifPresent(name -> explained.put(backend, name));
                }
            }
        }
    }

    private Stream<OfName> faultsOf(String service) {
        return byService.getOrDefault(service, List.of()).stream();
    }

    private static boolean explains(OfName name, OfBackend backend) {
        return switch (name.fault().step()) {
            case DNS, ROUTER -> false;
            case CERTIFICATE ->
                backend.fault().filter(NonBackendCheckFailure::isOfCertificate).isPresent();
            case HOP, CONTAINER -> name.node().equals(backend.node());
            case OWNER_ROUTER ->
                name.node().equals(backend.node()) && name.fault().outage();
        };
    }

    /** Returns true if a step before the container explains the backend's failure, and is a cause in its place. */
    boolean replaces(OfBackend backend) {
        return explained.containsKey(backend) && ofContainer(backend).isEmpty();
    }

    /** Returns true if a fault of the check is all that is known about the backend's failure. */
    boolean leavesCheckFault(OfBackend backend) {
        return backend.hasCheckFault() && !explained.containsKey(backend);
    }

    /** Returns true if the service has no backend because Traefik refuses or drops the router of its container. */
    boolean replaces(OfService service) {
        return service.backends().isEmpty() && lacksRouter(service.name());
    }

    /**
     * Returns true for the cause of a gone name, if a fault tells why Traefik refuses or drops the router of its
     * container.
     */
    boolean replaces(Cause noted) {
        return noted.kind() == CauseKind.GONE && lacksRouter(noted.subject());
    }

    private boolean lacksRouter(String service) {
        return faultsOf(service).anyMatch(name -> name.fault().step() == RequestPathStep.OWNER_ROUTER);
    }

    /** Returns what the backend's node has found out about its container. */
    Optional<RequestPathStepFault> ofContainer(OfBackend backend) {
        return Optional.ofNullable(explained.get(backend))
                .map(OfName::fault)
                .filter(fault -> fault.step() == RequestPathStep.CONTAINER);
    }

    /** Returns one cause for each distinct fault, with all names that have it. */
    List<Cause> causes(ServiceFaultDiagnoser diagnoser) {
        Set<OfName> inOtherCauses = explained.values().stream()
                .filter(name -> name.fault().step() == RequestPathStep.CONTAINER)
                .collect(Collectors.toSet());
        Map<String, OfName> notInDns = new HashMap<>();
        input.names().stream()
                .filter(name -> name.fault().step() == RequestPathStep.DNS)
                .forEach(name -> notInDns.put(name.name().host(), name));
        Set<OfName> blamed = new HashSet<>(explained.values());
        Map<RequestPathStepFault, Group> groups = new LinkedHashMap<>();
        for (OfName name : input.names()) {
            if (!inOtherCauses.contains(name)) {
                // A CA cannot reach a name that is not in DNS, so the missing record is the cause.
                OfName first = name.fault().step() == RequestPathStep.CERTIFICATE
                        ? notInDns.getOrDefault(name.name().host(), name)
                        : name;
                Group group = groups.computeIfAbsent(first.fault(), fault -> new Group(fault, first.node()));
                group.hosts.add(name.name().host());
                group.down.addAll(down(name, blamed.contains(name), diagnoser));
            }
        }
        return groups.values().stream().map(group -> group.cause(diagnoser)).toList();
    }

    /** Returns the services that are down because of the fault, or the name itself if it has none. */
    private static List<String> down(OfName name, boolean blamed, ServiceFaultDiagnoser diagnoser) {
        boolean outage = name.fault().outage();
        if (name.services().isEmpty()) {
            return outage ? List.of(name.name().host()) : List.of();
        }
        if (outage && (name.name().service().isPresent() || name.fault().step() == RequestPathStep.DNS)) {
            return name.services();
        }
        return outage || blamed
                ? name.services().stream()
                        .filter(service -> diagnoser.conditions().get(service) == Condition.DOWN)
                        .toList()
                : List.of();
    }

    static String subject(RequestPathStepFault fault) {
        return fault.kind() + " " + Integer.toHexString(fault.why().hashCode());
    }

    /** The names that have one fault. */
    private static final class Group {

        private final RequestPathStepFault fault;
        private final String node;
        private final Set<String> hosts = new LinkedHashSet<>();
        private final Set<String> down = new LinkedHashSet<>();

        Group(RequestPathStepFault fault, String node) {
            this.fault = fault;
            this.node = node;
        }

        Cause cause(ServiceFaultDiagnoser diagnoser) {
            List<String> all = List.copyOf(hosts);
            String named = all.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                    + (all.size() > MAX_NAMED ? " and " + (all.size() - MAX_NAMED) + " more" : "");
            boolean atThisEdge = fault.step() == RequestPathStep.CERTIFICATE || fault.step() == RequestPathStep.ROUTER;
            return Cause.of(
                            atThisEdge ? CauseKind.FRONT_DOOR : CauseKind.NAME,
                            subject(fault),
                            fault.titleFor(all),
                            all.size() == 1 ? fault.why() : named + ": " + fault.why(),
                            fault.next())
                    .as(down.isEmpty() ? Condition.TROUBLE : Condition.DOWN, diagnoser.withDependents(down))
                    .about(about());
        }

        private Cause.About about() {
            if (down.size() == 1) {
                return Cause.About.ofService(down.iterator().next());
            }
            return fault.step().compareTo(RequestPathStep.HOP) >= 0
                    ? Cause.About.ofNode(node)
                    : Cause.About.CONFIGURATION;
        }
    }
}
