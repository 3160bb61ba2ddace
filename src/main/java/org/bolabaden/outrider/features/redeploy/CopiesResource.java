package org.bolabaden.outrider.features.redeploy;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.report.api.access.WriteAccess;
import org.bolabaden.outrider.features.fleet.LocalCopies;
import org.bolabaden.outrider.features.frontdoor.checks.ContainerProbeResult;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The API route by which {@code outrider redeploy} tries a new container before any client does. */
@Path("/api/v1/copies")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Copies Resource")
public class CopiesResource {
    private final RunningConfiguration configuration;
    private final FrontDoorStage frontDoor;
    private final LocalCopies localCopies;
    private final WriteAccess writeAccess;

    /**
     * What this node's copy has answered.
     *
     * @param outcome {@code serves}, {@code fails} or {@code unknown}
     * @param text the request and its status code, or why there is none
     */
    @RegisterForReflection
    public record CopyTrial(String outcome, String text, boolean ownError) {}

    CopiesResource(
            RunningConfiguration configuration,
            FrontDoorStage frontDoor,
            LocalCopies localCopies,
            WriteAccess writeAccess) {
        this.configuration = configuration;
        this.frontDoor = frontDoor;
        this.localCopies = localCopies;
        this.writeAccess = writeAccess;
    }

    /** Sends Outrider's own request to this node's containers of the service, also while they are drained. */
    @POST
    @Path("/{service}/trials")
    @Consumes(MediaType.WILDCARD)
    @Blocking
    @Operation(summary = "Sends a probe to this node's copy of a service")
    public CopyTrial trial(@Context HttpServerRequest request, @PathParam("service") String service) {
        writeAccess.require(request);
        if (configuration.services().services().keySet().stream()
                .filter(name -> name.value().equals(service))
                .anyMatch(localCopies::lacksRouter)) {
            return new CopyTrial(
                    ContainerProbeResult.Outcome.FAILS.word(), "Traefik has no router for its container", false);
        }
        ContainerProbeResult result = frontDoor.probeOwnCopy(service);
        return new CopyTrial(result.outcome().word(), result.text(), result.ownError());
    }
}
