package org.bolabaden.outrider.core.report.api;

import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.bolabaden.outrider.core.operate.ForceReloadOptions;
import org.bolabaden.outrider.core.operate.OperatorCommandExecutor;
import org.bolabaden.outrider.core.report.api.access.WriteAccess;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.ResponseStatus;

/** The API route that reloads the configuration files without waiting for the file watcher. */
@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Reload Resource")
public class ReloadResource {
    private final StatusJson statusJson;
    private final OperatorCommandExecutor operator;
    private final WriteAccess writeAccess;

    ReloadResource(StatusJson statusJson, OperatorCommandExecutor operator, WriteAccess writeAccess) {
        this.statusJson = statusJson;
        this.operator = operator;
        this.writeAccess = writeAccess;
    }

    /**
     * Reads the files, plans, renders, and returns the result: {@code status} is {@code ok} when everything is live.
     *
     * @param force accept what is held back: output files that were edited by hand, or, if there are none, a registry
     *     that removes most of what runs; never both
     * @param overwrite replace output files that Outrider did not write, or that were edited
     * @param shrink accept a registry that removes most of what runs
     * @param fetch also fetch the registry's git repository, if there is one, as a push webhook needs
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
        writeAccess.require(request);
        operator.reload(new ForceReloadOptions(overwrite, shrink, force), fetch);
        return statusJson.reloaded();
    }
}
