package org.bolabaden.outrider.features.fleet;

import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.operate.OperatorCommandExecutor;
import org.bolabaden.outrider.core.report.api.access.WriteAccess;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The API route for the names whose container or node is gone. */
@Path("/api/v1/gone")
@Tag(name = "Gone Resource")
public class GoneResource {

    private static final int MAX_NAMED = 10;
    private static final int MAX_NAME = 253;

    private final RoutingDecisionLoop routingLoop;
    private final OperatorCommandExecutor operator;
    private final WriteAccess writeAccess;

    GoneResource(RoutingDecisionLoop routingLoop, OperatorCommandExecutor operator, WriteAccess writeAccess) {
        this.routingLoop = routingLoop;
        this.operator = operator;
        this.writeAccess = writeAccess;
    }

    /** Ends the outage of a gone name on all nodes. It starts or stops no container. */
    @DELETE
    @Path("/{name}")
    @Blocking
    @Operation(summary = "Forgets a service whose container or node is gone")
    @APIResponse(responseCode = "204", description = "It is forgotten")
    @APIResponse(responseCode = "404", description = "No stopped container or dead node has that name")
    public void forget(@Context HttpServerRequest request, @PathParam("name") String name) {
        writeAccess.require(request);
        if (!routingLoop.forget(name)) {
            throw new NotFoundException("'" + PrintableText.line(name, MAX_NAME)
                    + "' cannot be forgotten, because no stopped container or dead node has that name; these can be forgotten: "
                    + listed(routingLoop.view().decision().planned().gone()));
        }
        operator.awaitNewPlan();
    }

    private static String listed(GoneServices gone) {
        List<ServiceName> names = List.copyOf(gone.down().keySet());
        String first = names.stream().limit(MAX_NAMED).map(ServiceName::value).collect(Collectors.joining(", "));
        return names.isEmpty()
                ? "nothing"
                : first + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
    }
}
