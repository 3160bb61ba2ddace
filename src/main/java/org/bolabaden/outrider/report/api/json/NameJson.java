package org.bolabaden.outrider.report.api.json;

import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.ws.rs.NotFoundException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.RegistrySection;
import org.bolabaden.outrider.config.registry.routes.DiscoveredRoute;
import org.bolabaden.outrider.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.report.frontdoor.MissingDnsRecordCheck;
import org.bolabaden.outrider.report.overview.RequestPathDestination;
import org.bolabaden.outrider.report.overview.RequestPathTracer;
import org.bolabaden.outrider.report.overview.ServiceHostNameIndex;
import org.bolabaden.outrider.report.overview.StepResult;
import org.bolabaden.outrider.report.stages.NodeStateWithOverview;
import org.bolabaden.outrider.report.stages.ServiceOverview;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.cause.RequestPathStep;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The steps that a client of one name takes at this node, as JSON. This is public API: change it only on purpose.
 *
 * @param service the service that gets the requests; absent if the name has become none
 * @param curl the command that repeats this node's own request; absent unless that has got a bad response
 */
@RegisterForReflection(targets = {NameJson.class, StepResult.class, StepResult.Result.class, RequestPathStep.class})
public record NameJson(String name, Optional<String> service, List<StepResult> steps, Optional<String> curl) {

    private static final Duration LOOKUP_TIMEOUT = Duration.ofMillis(700);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    private static String hostOf(String requested) {
        return requested
                .replaceFirst("^https?://", "")
                .replaceFirst("[:/?#].*", "")
                .toLowerCase(Locale.ROOT);
    }

    /**
     * Follows a client of a host, a host with a path, or a service's first host.
     *
     * @param ask whether Outrider's own request is sent first, and its response awaited for a moment
     * @throws NotFoundException if nothing asks for the name, or its service has no host name
     */
    public static NameJson of(String requested, boolean ask, Stages stages) throws InterruptedException {
        String typed = hostOf(requested);

        Optional<PassthroughService> passthrough = ServiceLookup.passthrough(requested, stages);
        if (passthrough.isPresent()) {
            probeIf(ask, passthrough.get().service().name().value(), stages);
            return of(
                    passthrough.get().copies().name().host(),
                    Optional.of(RequestPathDestination.of(passthrough.get())),
                    stages.overviewStage().judge(),
                    stages);
        }
        ServicePlan plan;
        try {
            plan = ServiceLookup.find(requested, stages);
        } catch (NotFoundException noService) {
            probeIf(ask, typed, stages);
            NodeStateWithOverview judged = stages.overviewStage().judge();
            RequestPathTracer tracer =
                    new RequestPathTracer(judged.state(), judged.overview(), typed, Optional.empty());
            if (!tracer.isKnown()) {
                throw noService;
            }
            return new NameJson(typed, Optional.empty(), lookedUp(typed, tracer, stages), tracer.curl());
        }
        Optional<DiscoveredRoute> route = plan.service().route();
        boolean isOneOfItsHosts = plan.service().section() == RegistrySection.HTTP
                && route.map(own -> own.host().covers(typed) && HostName.isValid(typed))
                        .orElseGet(() -> plan.service().hosts().stream().anyMatch(pattern -> pattern.takes(typed)));
        String host = (isOneOfItsHosts
                        ? Optional.of(typed)
                        : route.map(DiscoveredRoute::askedName)
                                .or(() ->
                                        ServiceHostNameIndex.of(plan.service()).findFirst()))
                .orElseThrow(() ->
                        new NotFoundException("the service " + plan.service().name() + " has no host name"));
        probeIf(ask, plan.service().name().value(), stages);
        NodeStateWithOverview judged = ServiceOverview.of(plan, stages);
        return of(host, Optional.of(RequestPathDestination.of(plan, judged.state())), judged, stages);
    }

    private static NameJson of(
            String host, Optional<RequestPathDestination> destination, NodeStateWithOverview judged, Stages stages)
            throws InterruptedException {
        RequestPathTracer tracer = new RequestPathTracer(judged.state(), judged.overview(), host, destination);
        return new NameJson(
                host,
                destination.map(found -> found.service().name().value()),
                lookedUp(host, tracer, stages),
                tracer.curl());
    }

    private static void probeIf(boolean ask, String name, Stages stages) throws InterruptedException {
        if (ask) {
            stages.frontDoor().probeNow(name, PROBE_TIMEOUT);
        }
    }

    private static List<StepResult> lookedUp(String host, RequestPathTracer tracer, Stages stages)
            throws InterruptedException {
        if (!tracer.hasFullName()) {
            return tracer.all(List.of(), false);
        }
        MissingDnsRecordCheck.LookupResult lookup = stages.frontDoor().lookups().ask(host, LOOKUP_TIMEOUT);
        return tracer.all(lookup.addresses(), lookup.denied());
    }
}
