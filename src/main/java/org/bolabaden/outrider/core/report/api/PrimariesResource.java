package org.bolabaden.outrider.core.report.api;

import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.DrainTargetParser;
import org.bolabaden.outrider.core.operate.OperatorCommandExecutor;
import org.bolabaden.outrider.core.report.api.access.WriteAccess;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The API route for the Redis primaries that this node has saved. */
@Path("/api/v1/primaries")
@Tag(name = "Primaries Resource")
public class PrimariesResource {
    private final RunningConfiguration configuration;
    private final OperatorCommandExecutor operator;
    private final WriteAccess writeAccess;

    PrimariesResource(RunningConfiguration configuration, OperatorCommandExecutor operator, WriteAccess writeAccess) {
        this.configuration = configuration;
        this.operator = operator;
        this.writeAccess = writeAccess;
    }

    /** Forgets the service's saved primary, and then determines the primary afresh, as a new node would. */
    @DELETE
    @Path("/{service}")
    @Blocking
    @Operation(summary = "Forgets the saved primary of a service")
    @APIResponse(responseCode = "204", description = "It is forgotten")
    @APIResponse(responseCode = "404", description = "No such service, or it has no saved primary")
    public void forget(@Context HttpServerRequest request, @PathParam("service") String service) {
        writeAccess.require(request);
        ServiceName name = configuration.services().services().keySet().stream()
                .filter(known -> known.value().equals(service))
                .findFirst()
                .orElseThrow(
                        () -> new NotFoundException(DrainTargetParser.noService(service, configuration.services())));
        if (!operator.forgetPrimary(name)) {
            throw new NotFoundException(
                    name + " has no saved primary: only a service with 'sentinel' or 'primary: role' has one");
        }
    }
}
