package org.bolabaden.outrider.core.report.api;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Serves the OpenAPI description, which the build generates from the other resources. */
@Path("/")
public class OpenApiResource {
    /** Returns the OpenAPI document as YAML, unless the client asks for JSON. */
    @GET
    @Path("openapi")
    @Operation(hidden = true)
    public Response asked(
            @HeaderParam("Accept") @DefaultValue("") String accepted,
            @QueryParam("format") @DefaultValue("") String format) {
        return document(accepted.contains("application/json") || format.equalsIgnoreCase("json") ? "json" : "yaml");
    }

    /** Returns the OpenAPI document in the format that the file extension names. */
    @GET
    @Path("openapi.{ending:json|yaml|yml}")
    @Operation(hidden = true)
    public Response named(String ending) {
        return document(ending.equals("json") ? "json" : "yaml");
    }

    private static Response document(String format) {
        try (InputStream in = OpenApiResource.class.getResourceAsStream("/openapi/openapi." + format)) {
            byte[] content = Objects.requireNonNull(in, "this build lacks the file openapi." + format)
                    .readAllBytes();
            return Response.ok(content, "application/" + format + ";charset=UTF-8")
                    .build();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
