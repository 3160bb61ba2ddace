package org.bolabaden.outrider.core.report.overview;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.PassedSite;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.events.RequestPathStep;

/**
 * The service that gets the requests, and the backend that they go to, or would go to if it were healthy.
 *
 * @param failure why the checks of that backend fail
 */
public record RequestPathDestination(
        Service service, Optional<Backend> backend, boolean serving, String state, Optional<FailureReason> failure) {

    /** Chooses the backend that serves, or else the first that is known to be down, or else the first. */
    public static RequestPathDestination of(ServicePlan plan, NodeState node) {
        BackendsReceivingTraffic.Served served = node.proxies().served(plan);
        Function<ServerPlan, Optional<BackendVerdict>> verdict = server ->
                Optional.ofNullable(node.health().get(server.backend().id())).map(BackendHealth::verdict);
        Predicate<ServerPlan> down = server -> verdict.apply(server)
                .filter(known -> known.status() == BackendVerdict.Status.DOWN)
                .isPresent();
        Optional<ServerPlan> serving = plan.servers().stream()
                .filter(server -> served.serving(server) && !down.test(server))
                .findFirst();
        Optional<ServerPlan> chosen = serving.or(
                        () -> plan.servers().stream().filter(down).findFirst())
                .or(() -> plan.servers().stream().findFirst());
        return new RequestPathDestination(
                plan.service(),
                chosen.map(ServerPlan::backend),
                serving.isPresent(),
                chosen.map(ServerPlan::reason).orElse("the service has no backend"),
                chosen.filter(down)
                        .flatMap(verdict)
                        .flatMap(known -> known.evidence().lastFailure()));
    }

    /** Chooses the copy that serves, or else the first. */
    public static RequestPathDestination of(PassedSite passthrough) {
        Optional<? extends Map.Entry<Backend, ? extends PassedSite.Copy>> chosen =
                passthrough.byBackend().entrySet().stream()
                        .min(Comparator.comparing(copy -> !copy.getValue().serves()));
        return new RequestPathDestination(
                passthrough.service(),
                chosen.map(Map.Entry::getKey),
                chosen.filter(copy -> copy.getValue().serves()).isPresent(),
                chosen.map(copy -> copy.getValue().why()).orElse("no node has a container for this site"),
                Optional.empty());
    }

    boolean isPassthrough() {
        return service.section() == RegistrySection.TCP;
    }

    /** Returns true if the requests go to the Traefik of the backend's node, and not to a port of the application. */
    boolean isRouted() {
        return isPassthrough() || service.route().isPresent();
    }

    /** Returns the step at which the backend's checks fail. */
    RequestPathStep failing() {
        if (failure.flatMap(reason -> CheckFailureClassifier.of(reason, true))
                        .filter(NonBackendCheckFailure::isOfCertificate)
                        .isPresent()
                && isRouted()) {
            return RequestPathStep.CERTIFICATE;
        }
        boolean remote =
                isRouted() && backend.filter(candidate -> !candidate.local()).isPresent();
        return remote
                        && failure.filter(reason -> CheckFailureClassifier.NO_CONNECTION.contains(reason.kind()))
                                .isPresent()
                ? RequestPathStep.HOP
                : RequestPathStep.CONTAINER;
    }
}
