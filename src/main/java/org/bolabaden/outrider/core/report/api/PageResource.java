package org.bolabaden.outrider.core.report.api;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.report.api.json.OverviewJson;
import org.bolabaden.outrider.core.report.stages.OverviewStage;
import org.bolabaden.outrider.support.files.Sha256;
import org.bolabaden.outrider.support.observe.HtmlEscaper;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Serves the files of the status page. */
@Path("/")
@Gzipped
public class PageResource {
    private static final int MAX_CAUSES = 10;
    private static final String NO_OVERVIEW = "data-is=\"unknown\"><h2 id=\"headline\">Loading</h2>";

    private final StatusPageAssets assets;

    private final OverviewStage overviewStage;
    private final String policy;
    private final String document;

    PageResource(StatusPageAssets assets, OverviewStage overviewStage) {
        this.overviewStage = overviewStage;
        this.assets = assets;
        // The style is inlined in the document, so that the first paint waits for no other request.
        String style = named("style.css").content();
        String hash =
                Base64.getEncoder().encodeToString(Sha256.digest().digest(style.getBytes(StandardCharsets.UTF_8)));
        // The policy allows nothing from other origins, and of inline content only this style.
        policy = "default-src 'none'; script-src 'self'; style-src 'sha256-" + hash + "'; img-src 'self';"
                + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
        document = named("index.html").content().replace("<style></style>", "<style>" + style + "</style>");
    }

    /** Returns the page with the overview already in it, for the first paint and for browsers without scripts. */
    @GET
    @Produces(MediaType.TEXT_HTML)
    @Operation(hidden = true)
    public Response page(@Context Request request) {

        OverviewJson overview = OverviewJson.of(overviewStage.judge().overview());
        String causes = overview.causes().stream()
                .limit(MAX_CAUSES)
                .map(cause -> "<li><strong>%s</strong> – %s<p>→ %s</p></li>"
                        .formatted(
                                HtmlEscaper.text(cause.sentence()),
                                HtmlEscaper.text(cause.why()),
                                HtmlEscaper.text(cause.next())))
                .collect(Collectors.joining());
        String overviewHtml = "data-is=\"%s\"><h2 id=\"headline\">%s</h2><noscript><ul>%s</ul></noscript>"
                .formatted(overview.condition().word(), HtmlEscaper.text(overview.headline()), causes);
        return file(
                StatusPageAssets.PageFile.of(named("index.html").type(), document.replace(NO_OVERVIEW, overviewHtml)),
                request);
    }

    /** Returns a script, style or image of the status page. */
    @GET
    @Path("page/{file}")
    @Operation(hidden = true)
    public Response part(String file, @Context Request request) {
        return file.equals("index.html") ? page(request) : file(named(file), request);
    }

    private StatusPageAssets.PageFile named(String name) {
        return assets.of(name).orElseThrow(() -> new NotFoundException("the status page has no file named " + name));
    }

    private Response file(StatusPageAssets.PageFile file, Request request) {
        Response.ResponseBuilder unchanged = request.evaluatePreconditions(file.tag());
        Response.ResponseBuilder response =
                unchanged != null ? unchanged : Response.ok(file.content()).type(file.type());
        return response.tag(file.tag())
                // The browser revalidates each time, and gets a short 304 while nothing has changed.
                .header("Cache-Control", "no-cache")
                .header("Content-Security-Policy", policy)
                .header("X-Content-Type-Options", "nosniff")
                .header("Referrer-Policy", "no-referrer")
                .build();
    }
}
