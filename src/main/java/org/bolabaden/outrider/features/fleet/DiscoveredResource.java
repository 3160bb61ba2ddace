package org.bolabaden.outrider.features.fleet;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.api.json.ContainerAccessFactory;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.core.report.stages.OverviewStage;
import org.bolabaden.outrider.features.fleet.discovery.DiscoveredApplication;
import org.bolabaden.outrider.features.fleet.discovery.DiscoveryStatus;
import org.bolabaden.outrider.features.fleet.discovery.RegistryLabelDrift;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughStatus;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The API route for what discovery has found. */
@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Status Resource")
public class DiscoveredResource {
    private final RunningConfiguration configuration;
    private final RegistryReloader reloader;
    private final LatestPlan latestPlan;
    private final OverviewStage overviewStage;
    private final CurrentRouting currentRouting;

    DiscoveredResource(
            RunningConfiguration configuration,
            RegistryReloader reloader,
            LatestPlan latestPlan,
            OverviewStage overviewStage,
            CurrentRouting currentRouting) {
        this.configuration = configuration;
        this.reloader = reloader;
        this.latestPlan = latestPlan;
        this.overviewStage = overviewStage;
        this.currentRouting = currentRouting;
    }

    /** Returns the routes found in container labels, their nodes, and this node's routers that are not shared. */
    @GET
    @Path("/discovered")
    public DiscoveredRoutesJson.Discovered discovered() {
        DiscoveryStatus status = currentRouting.status();
        return new DiscoveredRoutesJson.Discovered(
                status.on(),
                status.fault(),
                configuration.services().services().values().stream()
                        .flatMap(service -> DiscoveredRoutesJson.route(service).stream())
                        .toList(),
                Stream.concat(
                                currentRouting.notReached().stream()
                                        .map(one -> new DiscoveredRoutesJson.Home(
                                                one.container(), one.label(), one.reason())),
                                status.localOnly().stream()
                                        .map(home -> new DiscoveredRoutesJson.Home(
                                                home.router(), TraefikRuleRedactor.of(home.rule()), home.reason())))
                        .distinct()
                        .toList(),
                status.on() ? applications() : List.of(),
                status.on() ? written() : List.of(),
                status.remedies(),
                status.hops().stream()
                        .map(hop -> new DiscoveredRoutesJson.Hop(
                                hop.node().value(),
                                hop.scheme().word(),
                                hop.kind().word(),
                                hop.reason(),
                                hop.detour().map(NodeName::value)))
                        .toList(),
                status.unserved().stream()
                        .map(one -> new DiscoveredRoutesJson.Refused(
                                one.requests().host().text(),
                                TraefikRuleRedactor.of(one.requests().rule()),
                                one.requests().scheme().word(),
                                one.node().value(),
                                one.reason()))
                        .toList(),
                currentRouting.passthrough().stream()
                        .map(DiscoveredResource::passthrough)
                        .toList(),
                status.on() ? ports() : List.of());
    }

    private List<DiscoveredRoutesJson.Port> ports() {
        ContainerAccessFactory accesses = new ContainerAccessFactory(
                configuration.settings(), () -> overviewStage.judge().overview());
        return latestPlan.expected().services().values().stream()
                .map(ServicePlan::service)
                .flatMap(service -> accesses.of(service).stream()
                        .map(access -> new DiscoveredRoutesJson.Port(
                                service.name().value(),
                                service.port().orElseThrow(),
                                service.hasPublicPort(),
                                reloader.running()
                                        .registry()
                                        .service(service.name())
                                        .isEmpty(),
                                names(service.backends().stream()
                                        .map(Backend::node)
                                        .distinct()
                                        .toList()),
                                Optional.of(service.copyPolicy())
                                        .filter(CopyPolicy::isSaid)
                                        .map(CopyPolicy::word),
                                access)))
                .toList();
    }

    private static DiscoveredRoutesJson.Passed passthrough(PassthroughStatus status) {
        return new DiscoveredRoutesJson.Passed(
                status.name().host(),
                status.name().port(),
                status.kind().name().toLowerCase(Locale.ROOT),
                TraefikRuleRedactor.of(status.rule()),
                names(status.nodes()),
                status.servedBy().map(NodeName::value),
                status.reason());
    }

    private List<DiscoveredRoutesJson.Application> applications() {
        NodeName self = configuration.services().nameOf(configuration.settings().node());
        return currentRouting.own().stream()
                .flatMap(own -> DiscoveredApplication.of(own, self, configuration.services()).stream())
                .map(one -> new DiscoveredRoutesJson.Application(one.name(), one.routers(), one.services()))
                .toList();
    }

    private List<DiscoveredRoutesJson.Written> written() {
        return RegistryLabelDrift.of(reloader.running().registry(), currentRouting.reported()).stream()
                .map(one -> new DiscoveredRoutesJson.Written(one.name(), names(one.nodes()), names(one.labelled())))
                .toList();
    }

    private static List<String> names(Collection<NodeName> nodes) {
        return nodes.stream().map(NodeName::value).toList();
    }
}
