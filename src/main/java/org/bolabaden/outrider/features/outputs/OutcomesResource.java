package org.bolabaden.outrider.features.outputs;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.bolabaden.outrider.features.fleet.ChangeOutcome;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The API routes that say on which nodes an operator's changes are in force, and whether they are saved. */
@Path("/api/v1/outcomes")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Outcomes Resource")
public class OutcomesResource {
    private final ChangeOutcomes outcomes;

    OutcomesResource(ChangeOutcomes outcomes) {
        this.outcomes = outcomes;
    }

    @GET
    @Path("/drains")
    @Operation(summary = "How far this node's drains and undrains have come")
    public ChangeOutcome ofDrains() {
        return outcomes.ofDrains();
    }

    @GET
    @Path("/gone")
    @Operation(summary = "How far the forgetting of names has come")
    public ChangeOutcome ofForgottenNames() {
        return outcomes.ofForgottenNames();
    }

    @GET
    @Path("/primaries")
    @Operation(summary = "Whether the forgetting of a primary is saved")
    public ChangeOutcome ofPrimaries() {
        return outcomes.ofPrimaries();
    }
}
