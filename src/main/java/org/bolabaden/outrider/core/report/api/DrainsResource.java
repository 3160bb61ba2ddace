package org.bolabaden.outrider.core.report.api;

import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.DrainRefusedException;
import org.bolabaden.outrider.core.health.drain.DrainRequest;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.DrainTargetParser;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.operate.DrainFollower;
import org.bolabaden.outrider.core.operate.DrainedSessions;
import org.bolabaden.outrider.core.operate.OperatorCommandExecutor;
import org.bolabaden.outrider.core.plan.Routing;
import org.bolabaden.outrider.core.report.api.access.WriteAccess;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The API routes that list, start and end drains. A target may contain a slash, either literally or percent-encoded.
 */
@Path("/api/v1/drains")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Drains Resource")
public class DrainsResource {
    private static final String TARGET = "A node, a service, or SERVICE/HOST:PORT";
    private static final String KIND = "node, service or backend, where a name could be more than one of them";

    private static final String RENDER = "Answer only when the proxies' files have been written";

    private final Routing routing;
    private final DrainManager drainManager;
    private final DrainFollower follower;
    private final DrainedSessions drainedSessions;
    private final DrainsJson drainsJson;
    private final OperatorCommandExecutor operator;
    private final WriteAccess writeAccess;

    DrainsResource(
            Routing routing,
            DrainManager drainManager,
            DrainFollower follower,
            DrainedSessions drainedSessions,
            DrainsJson drainsJson,
            OperatorCommandExecutor operator,
            WriteAccess writeAccess) {
        this.routing = routing;
        this.drainManager = drainManager;
        this.follower = follower;
        this.drainedSessions = drainedSessions;
        this.drainsJson = drainsJson;
        this.operator = operator;
        this.writeAccess = writeAccess;
    }

    /** Lists all drains with their remaining sessions. */
    @GET
    @Blocking
    @Operation(summary = "What is drained, and how many sessions are left")
    public List<DrainsJson.Drain> drains() {
        return drainsJson.drains();
    }

    /** Drains the target, or updates its drain: the reason, the end and force are those of the last request. */
    @PUT
    @Path("/{target: .+}")
    @Consumes(MediaType.WILDCARD)
    @Blocking
    @Operation(summary = "Stops new sessions to a node, a service or a backend")
    @RequestBody(
            required = false,
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = DrainsJson.DrainRequest.class)))
    @APIResponse(
            responseCode = "200",
            description = "It is drained",
            content = @Content(schema = @Schema(implementation = DrainsJson.Drain.class)))
    @APIResponse(responseCode = "400", description = "A value is wrong, or the target is ambiguous")
    @APIResponse(responseCode = "404", description = "No such node, service or backend")
    @APIResponse(
            responseCode = "409",
            description =
                    "Refused, because the target includes" + " the last healthy backend of a service, or a primary")
    public DrainsJson.Drain drain(
            @Context HttpServerRequest request,
            @Parameter(description = TARGET) @PathParam("target") String target,
            @Parameter(description = KIND) @QueryParam("kind") @Nullable String kind,
            @Parameter(description = RENDER) @QueryParam("render") boolean render,
            @Nullable String body) {
        writeAccess.require(request);
        DrainRequest options = parseRequest(Optional.ofNullable(body).orElse(""));
        // A backend whose container has gone can still have its drain changed.
        DrainTarget found = find(target, kind, "backend".equals(kind) ? drainManager.inForce() : Drains.NONE);
        try {
            List<String> warnings = new ArrayList<>();
            follower.uncounted().ifPresent(warnings::add);
            Drain drain = operator.drain(found, options, warnings::add);
            if (render) {
                operator.renderDrains();
            }
            return drainsJson.drain(drain, drainedSessions.all()).warning(warnings);
        } catch (DrainRefusedException refused) {
            throw new ClientErrorException(refused.getMessage(), Response.Status.CONFLICT, refused);
        }
    }

    /** Ends the target's drain, so that it gets new sessions again. */
    @DELETE
    @Path("/{target: .+}")
    @Blocking
    @Operation(summary = "Ends a drain")
    @APIResponse(responseCode = "204", description = "It is no longer drained")
    @APIResponse(responseCode = "400", description = "The kind is wrong, or the target is ambiguous")
    @APIResponse(responseCode = "404", description = "It is not drained")
    public void undrain(
            @Context HttpServerRequest request,
            @Parameter(description = TARGET) @PathParam("target") String target,
            @Parameter(description = KIND) @QueryParam("kind") @Nullable String kind,
            @Parameter(description = RENDER) @QueryParam("render") boolean render) {
        writeAccess.require(request);
        Drains drains = drainManager.inForce();
        DrainTarget found = find(target, kind, drains);
        if (!operator.undrain(found)) {
            throw new NotFoundException(
                    found.kind().word() + " " + found + " is not drained; drained: " + names(drains));
        }
        if (render) {
            operator.renderDrains();
        }
    }

    private static DrainRequest parseRequest(String body) {
        try {
            return DrainRequestParser.read(body);
        } catch (IllegalArgumentException wrong) {
            throw new BadRequestException(wrong.getMessage(), wrong);
        }
    }

    private DrainTarget find(String text, @Nullable String kind, Drains drains) {
        DrainTargetParser lookup = new DrainTargetParser(
                routing.drainable(), Optional.ofNullable(kind).map(DrainsResource::kind));
        return switch (lookup.find(text, drains)) {
            case DrainTargetParser.Found found -> found.target();
            case DrainTargetParser.Unknown unknown -> throw new NotFoundException(unknown.message());
            case DrainTargetParser.Ambiguous ambiguous -> throw new BadRequestException(ambiguous.message());
        };
    }

    private static DrainTarget.Kind kind(String word) {
        return Stream.of(DrainTarget.Kind.values())
                .filter(known -> known.word().equals(word))
                .findFirst()
                .orElseThrow(
                        () -> new BadRequestException("kind is '" + word + "', expected node, service or backend"));
    }

    private static String names(Drains drains) {
        List<String> names =
                drains.all().stream().map(drain -> drain.target().toString()).toList();
        return names.isEmpty() ? "nothing" : String.join(", ", names);
    }
}
