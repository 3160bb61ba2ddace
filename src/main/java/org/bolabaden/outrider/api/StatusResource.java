package org.bolabaden.outrider.api;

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
import org.bolabaden.outrider.health.Isolation;
import org.bolabaden.outrider.plan.Proxies;
import org.bolabaden.outrider.sentinel.MinReplicas;
import org.bolabaden.outrider.stages.Stages;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** What this sidecar knows and decided, read only. */
// Quarkus looks the strategy of application.properties up by its name, which the native executable has to know;
// the others are told as they are.
@RegisterForReflection(
        targets = {
            PropertyNamingStrategies.SnakeCaseStrategy.class,
            Isolation.class,
            MinReplicas.class,
            Proxies.Out.class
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
        return StatusJson.status(stages);
    }

    @GET
    @Path("/services")
    public List<ServiceJson.Service> services() {
        return ServiceJson.services(stages);
    }

    @GET
    @Path("/services/{name}")
    public ServiceJson.Service service(String name) {
        return ServiceJson.service(name, stages);
    }

    @GET
    @Path("/backends")
    public List<ServiceJson.Backend> backends() {
        return services().stream()
                .flatMap(service -> service.backends().stream())
                .toList();
    }

    @GET
    @Path("/plan")
    public ServiceJson.Plan plan() {
        return ServiceJson.plan(stages);
    }

    /** What containers' labels bring, from where, and what of this node's stays at home. */
    @GET
    @Path("/discovered")
    public DiscoveredJson.Discovered discovered() {
        return DiscoveredJson.discovered(stages);
    }

    /** The registry that runs, and how it came here. */
    @GET
    @Path("/registry")
    public StatusJson.RegistryStatus registry() {
        return StatusJson.registry(stages);
    }

    /** This node's public records: what is wanted, what the zone has, and what was last done. */
    @GET
    @Path("/dns")
    public DnsJson.Dns dns() {
        return stages.records()
                .status()
                .map(DnsJson::dns)
                .orElseThrow(() -> new NotFoundException("watcher.yaml has no dns: this node keeps no public records"));
    }

    /**
     * What the status page is drawn from, in few words, since it is fetched often.
     *
     * @param services names; none: all. One that is not in the registry is left out
     * @param latency whether each backend comes with what its last checks took
     */
    @GET
    @Path("/page")
    @Gzipped
    public PageJson.Page page(@QueryParam("service") Set<String> services, @QueryParam("latency") boolean latency) {
        return PageJson.page(stages, services, latency);
    }
}
