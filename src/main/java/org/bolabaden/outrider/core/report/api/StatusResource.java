package org.bolabaden.outrider.core.report.api;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.core.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.report.api.json.ListedBackends;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.core.report.api.json.StatusPageJson;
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
    private final LatestPlan latestPlan;
    private final ServiceJson serviceJson;
    private final StatusJson statusJson;
    private final StatusPageJson statusPageJson;

    StatusResource(
            LatestPlan latestPlan, ServiceJson serviceJson, StatusJson statusJson, StatusPageJson statusPageJson) {
        this.latestPlan = latestPlan;
        this.serviceJson = serviceJson;
        this.statusJson = statusJson;
        this.statusPageJson = statusPageJson;
    }

    @GET
    @Path("/status")
    public StatusJson.Status status() {
        latestPlan.awaitExpected();
        return statusJson.status();
    }

    /** Returns the part of the status that is about the node itself. */
    @GET
    @Path("/node")
    public StatusJson.NodeStatus node() {
        return statusJson.node();
    }

    /** Returns all services. With {@code brief}, the backends that are healthy and have their whole share are left out. */
    @GET
    @Path("/services")
    public List<ServiceJson.Service> services(@QueryParam("brief") boolean brief) {
        latestPlan.awaitExpected();
        return serviceJson.services(brief ? ListedBackends.NOTABLE : ListedBackends.ALL);
    }

    @GET
    @Path("/services/{name}")
    @APIResponse(responseCode = "200", description = "The service")
    @APIResponse(responseCode = "404", description = "No such service")
    public ServiceJson.Service service(String name) {
        latestPlan.awaitExpected();
        return serviceJson.service(name);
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
        return serviceJson.plan();
    }

    /** Returns the registry in force, and how it got to this node. */
    @GET
    @Path("/registry")
    public StatusJson.RegistryStatus registry() {
        return statusJson.registry();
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
        return statusPageJson.page(services, latency);
    }
}
