package org.bolabaden.outrider.report.api;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.report.api.json.DnsJson;
import org.bolabaden.outrider.report.api.json.ListedBackends;
import org.bolabaden.outrider.report.api.json.NameJson;
import org.bolabaden.outrider.report.api.json.ServiceJson;
import org.bolabaden.outrider.report.api.json.StatusJson;
import org.bolabaden.outrider.report.api.json.StatusPageJson;
import org.bolabaden.outrider.report.stages.Stages;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The read-only API routes for what this sidecar knows and has decided. */
// The native executable must know these classes: Quarkus looks up the naming strategy of application.properties by
// name, and the others are serialised directly.
@RegisterForReflection(
        targets = {
            PropertyNamingStrategies.SnakeCaseStrategy.class,
            SuspectedPartition.class,
            MinReplicas.class,
            BackendsReceivingTraffic.Out.class
        })
@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Status Resource")
public class StatusResource {
    private final Stages stages;

    StatusResource(Stages stages) {
        this.stages = stages;
    }

    @GET
    @Path("/status")
    public StatusJson.Status status() {
        stages.planned().awaitExpected();
        return StatusJson.status(stages);
    }

    /** Returns the part of the status that is about the node itself. */
    @GET
    @Path("/node")
    public StatusJson.NodeStatus node() {
        return StatusJson.node(stages);
    }

    /** Returns all services. With {@code brief}, the backends that are healthy and have their whole share are left out. */
    @GET
    @Path("/services")
    public List<ServiceJson.Service> services(@QueryParam("brief") boolean brief) {
        stages.planned().awaitExpected();
        return ServiceJson.services(stages, brief ? ListedBackends.NOTABLE : ListedBackends.ALL);
    }

    @GET
    @Path("/services/{name}")
    @APIResponse(responseCode = "200", description = "The service")
    @APIResponse(responseCode = "404", description = "No such service")
    public ServiceJson.Service service(String name) {
        stages.planned().awaitExpected();
        return ServiceJson.service(name, stages);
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
        stages.planned().awaitExpected();
        return NameJson.of(name, ask, stages);
    }

    @GET
    @Path("/backends")
    public List<ServiceJson.Backend> backends() {
        return services(false).stream()
                .flatMap(service -> service.backends().stream())
                .toList();
    }

    @GET
    @Path("/plan")
    public ServiceJson.Plan plan() {
        return ServiceJson.plan(stages);
    }

    /** Returns the routes found in container labels, their nodes, and this node's routers that are not shared. */
    @GET
    @Path("/discovered")
    public DiscoveredRoutesJson.Discovered discovered() {
        return DiscoveredRoutesJson.discovered(stages);
    }

    /** Returns the registry in force, and how it got to this node. */
    @GET
    @Path("/registry")
    public StatusJson.RegistryStatus registry() {
        return StatusJson.registry(stages);
    }

    /** Returns this node's public DNS records: what they should be, what the zone has, and the last change. */
    @GET
    @Path("/dns")
    @APIResponse(responseCode = "200", description = "The records")
    @APIResponse(responseCode = "404", description = "This node manages no public DNS records")
    public DnsJson.Dns dns() {
        return stages.records()
                .status()
                .map(DnsJson::dns)
                .orElseThrow(() -> new NotFoundException(
                        "watcher.yaml has no 'dns:' section, so this node manages no DNS records"));
    }

    /**
     * Returns the data for the status page, kept small because it is fetched often.
     *
     * @param services the services to include, or none for all; a name that is not in the registry is left out
     * @param latency whether each backend comes with the durations of its last checks
     */
    @GET
    @Path("/page")
    @Gzipped
    public StatusPageJson.Page page(
            @QueryParam("service") Set<String> services, @QueryParam("latency") boolean latency) {
        return StatusPageJson.page(stages, services, latency);
    }
}
