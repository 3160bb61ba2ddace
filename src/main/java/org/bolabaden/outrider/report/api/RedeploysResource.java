package org.bolabaden.outrider.report.api;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.ServiceUnavailableException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.bolabaden.outrider.apply.haproxy.sessions.HoldTable;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.config.registry.yaml.DurationText;
import org.bolabaden.outrider.health.drain.SiteHold;
import org.bolabaden.outrider.report.api.access.WriteAccess;
import org.bolabaden.outrider.report.stages.OperatorCommandExecutor;
import org.bolabaden.outrider.report.stages.RedeployHolds;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The API routes by which {@code outrider redeploy} locks its services and holds their requests. */
@Path("/api/v1/redeploys")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.WILDCARD)
@Tag(name = "Redeploys Resource")
public class RedeploysResource {
    private static final int MAX_SHOWN = 253;
    private static final String ENDED = "The redeploy has ended, or a proxy does not follow";

    private final RedeployHolds holds;
    private final WriteAccess writeAccess;

    /**
     * A redeploy that has locked its services.
     *
     * @param held the services whose requests can be held
     * @param notHeld why each other service that was to be held cannot be
     * @param closable whether the held services can be closed without closing another container's path
     */
    @RegisterForReflection
    public record RedeployLock(String id, List<String> held, Map<String, String> notHeld, boolean closable) {}

    /**
     * A hold that has begun.
     *
     * @param running the requests that have not finished in their time
     */
    @RegisterForReflection
    public record HoldStart(long running) {}

    /**
     * What has happened to the requests of a hold.
     *
     * @param turnedAway how many got the maintenance page
     */
    @RegisterForReflection
    public record HoldResult(long waited, long longestMs, long turnedAway) {}

    private interface Step<T> {
        T take() throws RedeployHolds.RefusedException, InterruptedException;
    }

    RedeploysResource(Stages stages, OperatorCommandExecutor operator, WriteAccess writeAccess) {
        this.holds = new RedeployHolds(stages, operator);
        this.writeAccess = writeAccess;
    }

    /** Locks the services on all nodes, and prepares the hold of some. */
    @POST
    @Blocking
    @Operation(summary = "Locks services for a redeploy, for 15 s unless it is renewed")
    @APIResponse(
            responseCode = "200",
            description = "They are locked",
            content = @Content(schema = @Schema(implementation = RedeployLock.class)))
    @APIResponse(responseCode = "400", description = "A name is missing or invalid")
    @APIResponse(responseCode = "409", description = "Another redeploy has one of them")
    public RedeployLock lock(
            @Context HttpServerRequest request,
            @QueryParam("service") List<String> services,
            @QueryParam("hold") List<String> toHold) {
        writeAccess.require(request);
        if (services.isEmpty() || !services.containsAll(toHold)) {
            throw new BadRequestException("expected ?service=NAME for each service, and &hold=NAME for some of them");
        }
        RedeployHolds.Locked locked = take(() -> holds.lock(names(services), names(toHold)));
        Map<String, String> notHeld = new TreeMap<>();
        locked.notHeld().forEach((service, why) -> notHeld.put(service.value(), why));
        return new RedeployLock(
                locked.hold().id(),
                locked.hold().held().stream().map(ServiceName::value).toList(),
                notHeld,
                locked.closable());
    }

    private static List<ServiceName> names(List<String> texts) {
        try {
            return texts.stream().distinct().map(ServiceName::new).toList();
        } catch (IllegalArgumentException wrong) {
            throw new BadRequestException(PrintableText.line(String.valueOf(wrong.getMessage()), MAX_SHOWN), wrong);
        }
    }

    @POST
    @Path("/{id}/renewals")
    @Blocking
    @Operation(summary = "Renews a redeploy's lock and hold")
    @APIResponse(responseCode = "204", description = "It is renewed")
    @APIResponse(responseCode = "409", description = ENDED)
    public void renew(@Context HttpServerRequest request, @PathParam("id") String id) {
        writeAccess.require(request);
        take(() -> holds.renew(id));
    }

    @POST
    @Path("/{id}/hold")
    @Blocking
    @Operation(summary = "Has new requests wait, and lets the running ones finish")
    @APIResponse(
            responseCode = "200",
            description = "New requests wait",
            content = @Content(schema = @Schema(implementation = HoldStart.class)))
    @APIResponse(responseCode = "400", description = "The limit is missing or wrong")
    @APIResponse(responseCode = "409", description = ENDED)
    public HoldStart hold(
            @Context HttpServerRequest request,
            @PathParam("id") String id,
            @QueryParam("limit") @Nullable String limit) {
        writeAccess.require(request);
        Duration length = limit(Objects.requireNonNullElse(limit, ""));
        return new HoldStart(take(() -> holds.hold(id, length)));
    }

    private static Duration limit(String text) {
        try {
            return SiteHold.Limit.require(DurationText.parse(text)
                    .orElseThrow(() -> new IllegalArgumentException("'limit' is '" + PrintableText.line(text, MAX_SHOWN)
                            + "', expected a duration such as 30s")));
        } catch (IllegalArgumentException wrong) {
            throw new BadRequestException(wrong.getMessage(), wrong);
        }
    }

    @POST
    @Path("/{id}/release")
    @Blocking
    @Operation(summary = "Lets the waiting requests go on")
    @APIResponse(
            responseCode = "200",
            description = "They are released",
            content = @Content(schema = @Schema(implementation = HoldResult.class)))
    @APIResponse(responseCode = "409", description = ENDED)
    public HoldResult release(@Context HttpServerRequest request, @PathParam("id") String id) {
        writeAccess.require(request);
        HoldTable.Counts counts = take(() -> holds.release(id));
        return new HoldResult(counts.waited(), counts.maxWait().toMillis(), counts.turnedAway());
    }

    @DELETE
    @Path("/{id}")
    @Blocking
    @Operation(summary = "Ends a redeploy's lock and hold")
    @APIResponse(responseCode = "204", description = "It has ended")
    @APIResponse(responseCode = "409", description = ENDED)
    public void end(@Context HttpServerRequest request, @PathParam("id") String id) {
        writeAccess.require(request);
        take(() -> {
            holds.end(id);
            return id;
        });
    }

    private static <T> T take(Step<T> step) {
        try {
            return step.take();
        } catch (RedeployHolds.RefusedException refused) {
            throw new ClientErrorException(refused.getMessage(), Response.Status.CONFLICT, refused);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new ServiceUnavailableException("the sidecar is stopping");
        }
    }
}
