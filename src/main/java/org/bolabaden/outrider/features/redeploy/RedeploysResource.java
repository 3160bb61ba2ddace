package org.bolabaden.outrider.features.redeploy;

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
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.haproxy.sessions.HoldTable;
import org.bolabaden.outrider.core.health.drain.SiteHold;
import org.bolabaden.outrider.core.report.api.access.WriteAccess;
import org.bolabaden.outrider.features.fleet.LocalCopies;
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
    private final LocalCopies copies;
    private final WriteAccess writeAccess;

    /**
     * A redeploy that has locked its services.
     *
     * @param held the services whose requests can be held
     * @param notHeld why each other service that was to be held cannot be
     * @param entryPoints those of this node's Traefik at which requests can wait
     * @param authServers the auth servers of each host of this node, as {@code HOST:PORT}
     */
    @RegisterForReflection
    public record RedeployLock(
            String id,
            List<String> held,
            Map<String, String> notHeld,
            Map<String, Set<String>> authServers,
            List<String> entryPoints) {}

    /**
     * A hold that has begun.
     *
     * @param running the requests of each service that have not finished in their time
     */
    @RegisterForReflection
    public record HoldStart(Map<String, Long> running) {}

    /** The released requests that wait for their turn under a rate limit. */
    @RegisterForReflection
    public record HoldQueue(long queued) {}

    /** What Traefik has counted for each locked service that has labels. */
    @RegisterForReflection
    public record Tallies(Map<String, LocalCopies.Tally> services) {}

    /**
     * What has happened to the requests of a hold.
     *
     * @param turnedAway how many got the maintenance page
     * @param failed how many have ended without being served, with those
     * @param open how many more may still be without an answer
     * @param tallies what Traefik had counted for each held service before they went on
     */
    @RegisterForReflection
    public record HoldResult(
            long waited,
            long longestMs,
            long turnedAway,
            long failed,
            long open,
            Map<String, LocalCopies.Tally> tallies) {}

    private interface Step<T> {
        T take() throws RedeployHolds.RefusedException, InterruptedException;
    }

    RedeploysResource(RedeployHolds holds, LocalCopies copies, WriteAccess writeAccess) {
        this.holds = holds;
        this.copies = copies;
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
                copies.authServers(),
                copies.entryPoints());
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
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("finish") @Nullable String finish) {
        writeAccess.require(request);
        Duration length = limit(Objects.requireNonNullElse(limit, ""));
        Duration running = finish == null ? length.dividedBy(3) : limit(finish);
        return new HoldStart(take(() -> holds.hold(id, length, running)));
    }

    @POST
    @Path("/{id}/healthy/{container}")
    @Blocking
    @Operation(summary = "Has a container count as healthy before Docker's first health check")
    @APIResponse(responseCode = "204", description = "It counts as healthy until Docker's first verdict")
    @APIResponse(responseCode = "409", description = "The redeploy has ended, or Traefik asks Docker directly")
    public void healthy(
            @Context HttpServerRequest request, @PathParam("id") String id, @PathParam("container") String container) {
        writeAccess.require(request);
        take(() -> {
            holds.passedEarly(id, container);
            return id;
        });
    }

    @POST
    @Path("/{id}/tallies")
    @Blocking
    @Operation(summary = "Reads Traefik's counters of the locked services")
    @APIResponse(
            responseCode = "200",
            description = "They are read",
            content = @Content(schema = @Schema(implementation = Tallies.class)))
    @APIResponse(responseCode = "409", description = ENDED)
    public Tallies tallies(@Context HttpServerRequest request, @PathParam("id") String id) {
        writeAccess.require(request);
        return new Tallies(take(() -> holds.tallies(id)));
    }

    @POST
    @Path("/{id}/pace")
    @Blocking
    @Operation(summary = "Lets the waiting requests go on as fast as their site's rate limit passes them")
    @APIResponse(
            responseCode = "200",
            description = "They are leaving",
            content = @Content(schema = @Schema(implementation = HoldQueue.class)))
    @APIResponse(responseCode = "409", description = ENDED)
    public HoldQueue pace(@Context HttpServerRequest request, @PathParam("id") String id) {
        writeAccess.require(request);
        return new HoldQueue(take(() -> holds.pace(id)));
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
        return new HoldResult(
                counts.waited(),
                counts.maxWait().toMillis(),
                counts.turnedAway(),
                counts.failed(),
                counts.open(),
                holds.talliesAtRelease(id));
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
