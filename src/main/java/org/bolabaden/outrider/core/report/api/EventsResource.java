package org.bolabaden.outrider.core.report.api;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.BackPressureStrategy;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.report.api.access.CallerResolver;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.support.events.EventJson;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.events.RecordedEvent;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestStreamElementType;

/** The API route for events: a list of the recent ones, or a stream of new ones as server-sent events. */
@Path("/api/v1/events")
@Tag(name = "Events Resource")
public class EventsResource {
    private final RunningConfiguration configuration;
    private final EventLog eventLog;
    private final History history;
    private final EventStreamLimit streamLimit;

    EventsResource(
            RunningConfiguration configuration, EventLog eventLog, History history, EventStreamLimit streamLimit) {
        this.configuration = configuration;
        this.eventLog = eventLog;
        this.history = history;
        this.streamLimit = streamLimit;
    }

    /** The last events, the oldest first, in the form of the log's lines. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @APIResponse(
            responseCode = "200",
            description = "The events",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(ref = OpenApiDefaultsFilter.EVENTS)))
    @APIResponse(responseCode = "400", description = "The limit is out of range")
    public String recent(@QueryParam("limit") @DefaultValue("200") int limit) {
        if (limit < 1 || limit > EventLog.REMEMBERED) {
            throw new BadRequestException("limit is " + limit + ", expected 1 to " + EventLog.REMEMBERED);
        }
        return history.events(limit).stream().collect(Collectors.joining(",\n", "[", "]"));
    }

    /**
     * Streams every event from now on. The stream ends if its client falls a thousand events behind; the log still has
     * them.
     */
    @GET
    // The lower quality value gives the finite list to a client that does not ask for a stream.
    @Produces(MediaType.SERVER_SENT_EVENTS + ";qs=0.5")
    @RestStreamElementType(MediaType.TEXT_PLAIN)
    @APIResponse(
            responseCode = "200",
            description = "The events",
            content =
                    @Content(
                            mediaType = MediaType.SERVER_SENT_EVENTS,
                            schema = @Schema(type = SchemaType.STRING, description = "Each data line is an Event")))
    @APIResponse(responseCode = "503", description = "Too many clients follow the events")
    public Multi<String> follow(@Context HttpServerRequest request) {
        EventJson json = json();
        Runnable leave = streamLimit.enter(CallerResolver.isOperator(request));
        return Multi.createFrom()
                .<RecordedEvent>emitter(
                        emitter -> emitter.onTermination(eventLog.follow(emitter::emit)), BackPressureStrategy.IGNORE)
                // Events are buffered, because they come in bursts and a client requests the next only after the last
                // was written.
                .onOverflow()
                .buffer(EventLog.REMEMBERED)
                .map(json::line)
                .onTermination()
                .invoke(leave);
    }

    private EventJson json() {
        return new EventJson(configuration.settings().node().value());
    }
}
