package org.bolabaden.outrider.core.report.overview;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Follows a client who comes to this node, step by step. It reads the state and its overview, so the two cannot
 * disagree. Pure.
 */
public final class RequestPathTracer {

    private static final String NOT_REACHED = "no request gets this far";

    private static final Set<CauseKind> MADE_OF_FAULTS =
            EnumSet.of(CauseKind.NAME, CauseKind.FRONT_DOOR, CauseKind.SERVICE, CauseKind.UPDATING);

    private final NodeState state;
    private final Optional<PathObservation> way;
    private final String host;
    private final Optional<RequestPathDestination> destination;
    private final List<OverviewInput.OfName> faults;
    private final Overview overview;

    /**
     * Collects what is known of a name.
     *
     * @param destination empty if the name has become no service
     */
    public RequestPathTracer(
            NodeState state, Overview overview, String host, Optional<RequestPathDestination> destination) {
        this.state = state;
        this.host = host;
        this.destination = destination;
        this.overview = overview;
        this.faults = state.faults().stream().filter(this::concerns).toList();
        this.way = Optional.ofNullable(
                new SiteHealthEvaluator(state, new ServiceStateAssembler(state).only(this::isAskedFor))
                        .all()
                        .get(destination.map(to -> to.service().name().value()).orElse(host)));
    }

    private boolean isAskedFor(Service service) {
        return destination.map(to -> to.service().name().equals(service.name())).orElse(true);
    }

    private boolean concerns(OverviewInput.OfName fault) {
        if (!fault.name().host().equalsIgnoreCase(host)
                && !isOfItsPattern(fault.name().host())) {
            return false;
        }
        if (destination.isEmpty()) {
            return true;
        }
        RequestPathDestination to = destination.get();
        boolean ofOwner = fault.fault().step().compareTo(RequestPathStep.HOP) >= 0;
        // While a backend serves, the faults of its copies and of the host's other routers are not on the client's
        // request path.
        return fault.services().contains(to.service().name().value())
                && (!ofOwner
                        || !to.serving()
                        || (fault.name().service().isPresent()
                                && to.backend()
                                        .filter(candidate ->
                                                candidate.node().value().equals(fault.node()))
                                        .isPresent()));
    }

    /** Returns true if the name has a service or a fault, so that there are steps to tell. */
    public boolean isKnown() {
        return destination.isPresent() || !faults.isEmpty() || failedProbe().isPresent();
    }

    /** Returns true if DNS could know the name. */
    public boolean hasFullName() {
        return HostName.isValid(host) && !HostName.isAddress(host) && host.contains(".") && !host.startsWith("*");
    }

    /**
     * Returns all steps in their order.
     *
     * @param addresses what this node's resolver has for the name
     * @param denied whether the resolver has said that the name has no address
     */
    public List<StepResult> all(List<String> addresses, boolean denied) {
        return Stream.of(RequestPathStep.values())
                .map(step -> failure(step)
                        .orElseGet(() -> step == RequestPathStep.DNS ? dns(addresses, denied) : withoutFault(step)))
                .toList();
    }

    /** Returns the command that shows the text of the bad response that this node's own request has got. */
    public Optional<String> curl() {
        return way.map(PathObservation::curl).filter(command -> !command.isEmpty());
    }

    private Optional<PathObservation> failedProbe() {
        return way.filter(seen -> overview.causes().stream()
                .anyMatch(cause -> (cause.kind() == CauseKind.VISIT || cause.kind() == CauseKind.FAILING)
                        && cause.subject().equals(seen.name())));
    }

    private Optional<StepResult> unverified(RequestPathStep step) {
        return way.filter(seen -> seen.step() == step
                        && !seen.result().passes()
                        && overview.unverified().contains(seen.name()))
                .map(seen -> StepResult.unknown(
                        step,
                        "not verified: " + seen.account() + (seen.remedy().isEmpty() ? "" : ". " + seen.remedy())));
    }

    private Optional<StepResult> failure(RequestPathStep step) {
        return faults.stream()
                .map(OverviewInput.OfName::fault)
                .filter(fault -> fault.step() == step)
                .findFirst()
                .map(fault -> StepResult.failed(step, fault.why(), fault.next()))
                .or(() -> failedProbe()
                        .filter(seen -> seen.step() == step)
                        .map(seen -> StepResult.failed(step, seen.account(), seen.remedy())))
                .or(() -> causeOfOutage()
                        .filter(cause -> cause.kind() != CauseKind.VISIT)
                        .filter(cause -> stepOf(cause) == step)
                        .map(cause -> StepResult.failed(
                                step,
                                cause.why().isEmpty() ? cause.sentence() : cause.title() + ": " + cause.why(),
                                cause.next())));
    }

    /** Returns the overview's cause for the service being down, unless that is made of one of the faults. */
    private Optional<Cause> causeOfOutage() {
        return destination.flatMap(destination -> overview.causes().stream()
                .filter(cause -> cause.down()
                                .contains(destination.service().name().value())
                        || (cause.kind() == CauseKind.UPDATING
                                && cause.subject()
                                        .equals(destination.service().name().value())))
                .findFirst()
                .filter(cause -> faults.isEmpty() || !MADE_OF_FAULTS.contains(cause.kind())));
    }

    private RequestPathStep stepOf(Cause cause) {
        return switch (cause.kind()) {
            case PROXY -> RequestPathStep.ROUTER;
            case LINK -> RequestPathStep.HOP;
            default -> destination.map(RequestPathDestination::failing).orElse(RequestPathStep.CONTAINER);
        };
    }

    private StepResult withoutFault(RequestPathStep step) {
        if (destination.isEmpty() && faults.isEmpty()) {
            return StepResult.unknown(
                    step,
                    "the host name is local only (not shared with other nodes),"
                            + " so Outrider runs no health checks for it");
        }
        if (destination.isEmpty()) {
            return StepResult.unknown(
                    step,
                    step == RequestPathStep.CONTAINER
                            ? NOT_REACHED
                            : "the host name has no working router, so no node serves it");
        }
        RequestPathDestination to = destination.get();
        return switch (step) {
            case CERTIFICATE -> certificate(to);
            case ROUTER -> unverified(step).orElseGet(() -> router(to));
            case HOP -> to.backend().map(backend -> hop(to, backend)).orElse(StepResult.unknown(step, NOT_REACHED));
            case OWNER_ROUTER -> ownerRouter(to);
            case DNS, CONTAINER -> unverified(step).orElseGet(() -> container(to));
        };
    }

    private StepResult dns(List<String> addresses, boolean denied) {
        if (!hasFullName()) {
            return StepResult.notNeeded(RequestPathStep.DNS, host + " is not a fully qualified host name");
        }

        if (!addresses.isEmpty()) {
            return StepResult.passed(RequestPathStep.DNS, "the name leads to " + String.join(", ", addresses));
        }
        return StepResult.unknown(
                RequestPathStep.DNS,
                denied ? "this node's resolver has no address for the name" : "this node's resolver does not answer");
    }

    private StepResult certificate(RequestPathDestination destination) {
        if (destination.isPassthrough()) {
            return StepResult.notNeeded(
                    RequestPathStep.CERTIFICATE, "the container's node presents its own certificate");
        }
        return Optional.ofNullable(state.proxyObservations().certificates().get(host))
                .map(shown -> StepResult.passed(RequestPathStep.CERTIFICATE, shown))
                .orElse(StepResult.unknown(
                        RequestPathStep.CERTIFICATE, "this node has seen no certificate for the name"));
    }

    private StepResult router(RequestPathDestination destination) {
        String self = state.self().name();
        if (destination.isPassthrough()
                || state.proxyObservations()
                        .routed()
                        .contains(destination.service().name().value())) {
            return StepResult.passed(RequestPathStep.ROUTER, "Traefik on " + self + " takes the request");
        }
        if (way.filter(seen -> seen.result().passes() || seen.result() == PathObservation.Result.ERRORS)
                .isPresent()) {
            return StepResult.passed(RequestPathStep.ROUTER, "the proxy on " + self + " takes the request");
        }
        return StepResult.unknown(
                RequestPathStep.ROUTER,
                destination.serving()
                        ? "Outrider has not read Traefik's router for the name"
                        : "not tested, because no backend is serving");
    }

    private StepResult hop(RequestPathDestination destination, Backend backend) {
        if (backend.local() || !destination.isRouted()) {
            return StepResult.notNeeded(
                    RequestPathStep.HOP,
                    destination.isRouted()
                            ? "the container is on this node"
                            : "the proxy connects to the backend itself");
        }
        if (!destination.serving()
                && destination
                        .failure()
                        .filter(reason -> reason.kind().equals(FailureReason.Kind.STATUS))
                        .isEmpty()) {
            return StepResult.unknown(RequestPathStep.HOP, "no request goes to " + backend.node() + " now");
        }
        String how = destination.isPassthrough()
                ? "passed through"
                : state.proxyObservations().hops().getOrDefault(backend.node(), "by headers");
        return StepResult.passed(RequestPathStep.HOP, "to " + backend.node() + ", " + how);
    }

    private StepResult ownerRouter(RequestPathDestination destination) {
        if (!destination.isRouted()) {
            return StepResult.notNeeded(
                    RequestPathStep.OWNER_ROUTER,
                    "the backend is reached at its own port, not through its node's Traefik");
        }
        if (destination.backend().isEmpty()
                || (!destination.serving() && destination.failure().isEmpty())) {
            return StepResult.unknown(RequestPathStep.OWNER_ROUTER, NOT_REACHED);
        }
        String router = destination
                .service()
                .route()
                .map(route -> route.router() + " on ")
                .orElse("on ");
        return destination.serving() || destination.failing() == RequestPathStep.CONTAINER
                ? StepResult.passed(
                        RequestPathStep.OWNER_ROUTER,
                        router + destination.backend().get().node())
                : StepResult.unknown(RequestPathStep.OWNER_ROUTER, NOT_REACHED);
    }

    private StepResult container(RequestPathDestination destination) {
        if (destination.serving()) {
            return StepResult.passed(
                    RequestPathStep.CONTAINER,
                    destination.isPassthrough()
                            ? "its node announces the container; TLS passthrough has no health checks"
                            : "it passes its checks");
        }
        return StepResult.unknown(
                RequestPathStep.CONTAINER, destination.failure().isPresent() ? NOT_REACHED : destination.state());
    }

    private boolean isOfItsPattern(String faulty) {
        return destination
                .flatMap(destination -> destination.service().route())
                .filter(route ->
                        route.host().text().equals(faulty) || route.askedName().equals(faulty))
                .isPresent();
    }
}
