package org.bolabaden.outrider.features.frontdoor;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.PassedSite;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.api.json.ServiceLookup;
import org.bolabaden.outrider.core.report.overview.RequestPathDestination;
import org.bolabaden.outrider.core.report.overview.RequestPathTracer;
import org.bolabaden.outrider.core.report.overview.ServiceHostNameIndex;
import org.bolabaden.outrider.core.report.overview.StepResult;
import org.bolabaden.outrider.core.report.stages.NodeStateWithOverview;
import org.bolabaden.outrider.core.report.stages.OverviewStage;
import org.bolabaden.outrider.core.report.stages.ServiceOverview;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorStage;
import org.bolabaden.outrider.features.frontdoor.checks.MissingDnsRecordCheck;
import org.bolabaden.outrider.support.names.HostName;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The API route that follows a client of one name through this node. */
@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Status Resource")
public class NamesResource {
    private static final Duration LOOKUP_TIMEOUT = Duration.ofMillis(700);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    private final LatestPlan latestPlan;
    private final OverviewStage overviewStage;
    private final ServiceOverview serviceOverview;
    private final ServiceLookup serviceLookup;
    private final FrontDoorStage frontDoor;

    NamesResource(
            LatestPlan latestPlan,
            OverviewStage overviewStage,
            ServiceOverview serviceOverview,
            ServiceLookup serviceLookup,
            FrontDoorStage frontDoor) {
        this.latestPlan = latestPlan;
        this.overviewStage = overviewStage;
        this.serviceOverview = serviceOverview;
        this.serviceLookup = serviceLookup;
        this.frontDoor = frontDoor;
    }

    /**
     * Returns the steps that a client of this name takes at this node, each with its result. With {@code ask}, the site
     * gets a request first.
     */
    @GET
    @Path("/names/{name}")
    @APIResponse(responseCode = "200", description = "The request path")
    @APIResponse(responseCode = "404", description = "No such host or service")
    public NameJson name(String name, @QueryParam("ask") boolean ask) throws InterruptedException {
        latestPlan.awaitExpected();
        return of(name, ask);
    }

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
    private NameJson of(String requested, boolean ask) throws InterruptedException {
        String typed = hostOf(requested);

        Optional<PassedSite> passthrough = serviceLookup.passthrough(requested);
        if (passthrough.isPresent()) {
            probeIf(ask, passthrough.get().service().name().value());
            return of(
                    passthrough.get().host(),
                    Optional.of(RequestPathDestination.of(passthrough.get())),
                    overviewStage.judge());
        }
        ServicePlan plan;
        try {
            plan = serviceLookup.find(requested);
        } catch (NotFoundException noService) {
            probeIf(ask, typed);
            NodeStateWithOverview judged = overviewStage.judge();
            RequestPathTracer tracer =
                    new RequestPathTracer(judged.state(), judged.overview(), typed, Optional.empty());
            if (!tracer.isKnown()) {
                throw noService;
            }
            return new NameJson(typed, Optional.empty(), lookedUp(typed, tracer), tracer.curl());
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
        probeIf(ask, plan.service().name().value());
        NodeStateWithOverview judged = serviceOverview.of(plan);
        return of(host, Optional.of(RequestPathDestination.of(plan, judged.state())), judged);
    }

    private NameJson of(String host, Optional<RequestPathDestination> destination, NodeStateWithOverview judged)
            throws InterruptedException {
        RequestPathTracer tracer = new RequestPathTracer(judged.state(), judged.overview(), host, destination);
        return new NameJson(
                host, destination.map(found -> found.service().name().value()), lookedUp(host, tracer), tracer.curl());
    }

    private void probeIf(boolean ask, String name) throws InterruptedException {
        if (ask) {
            frontDoor.probeNow(name, PROBE_TIMEOUT);
        }
    }

    private List<StepResult> lookedUp(String host, RequestPathTracer tracer) throws InterruptedException {
        if (!tracer.hasFullName()) {
            return tracer.all(List.of(), false);
        }
        MissingDnsRecordCheck.LookupResult lookup = frontDoor.lookups().ask(host, LOOKUP_TIMEOUT);
        return tracer.all(lookup.addresses(), lookup.denied());
    }
}
