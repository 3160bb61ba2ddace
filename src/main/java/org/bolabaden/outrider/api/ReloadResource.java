package org.bolabaden.outrider.api;

import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.bolabaden.outrider.stages.ForcedChanges;
import org.bolabaden.outrider.stages.OperatorActions;
import org.bolabaden.outrider.stages.Stages;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.ResponseStatus;

/** Reads the files again without waiting for the watcher. */
@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Reload Resource")
public class ReloadResource {
    private final Stages stages;
    private final OperatorActions operator;
    private final WriteAccess guard;

    ReloadResource(Stages stages, OperatorActions operator, WriteAccess guard) {
        this.stages = stages;
        this.operator = operator;
        this.guard = guard;
    }

    /**
     * Reads the files, plans, renders, and tells how it ended: {@code status} is {@code ok} when everything is live.
     *
     * @param force accept what is held: the files that somebody else edited; where none is held, a registry that lacks most of
     *     what runs; never both
     * @param overwrite replace files that somebody else wrote or edited
     * @param shrink take a registry that lacks most of what runs
     * @param fetch look at the registry's repository too, when it is pulled: what a push's webhook is for
     */
    @POST
    @Path("/reload")
    @Blocking
    @ResponseStatus(200)
    public StatusJson.Reloaded reload(
            @Context HttpServerRequest request,
            @QueryParam("force") @DefaultValue("false") boolean force,
            @QueryParam("overwrite") @DefaultValue("false") boolean overwrite,
            @QueryParam("allow_shrink") @DefaultValue("false") boolean shrink,
            @QueryParam("fetch") @DefaultValue("true") boolean fetch) {
        guard.require(request);
        operator.reload(new ForcedChanges(overwrite, shrink, force), fetch);
        return StatusJson.reloaded(stages);
    }
}
