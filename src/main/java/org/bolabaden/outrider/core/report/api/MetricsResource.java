package org.bolabaden.outrider.core.report.api;

import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import org.bolabaden.outrider.support.observe.PrometheusTextWriter;
import org.bolabaden.outrider.support.observe.ScrapedSeries;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** {@code /metrics}: the meters of Micrometer, then the series of backends and services, written as they are read. */
@Path("/metrics")
@Tag(name = "Metrics Resource")
public class MetricsResource {
    private final ScrapedSeries scraped;
    private final CollectorRegistry meters;

    MetricsResource(ScrapedSeries scraped, CollectorRegistry meters) {
        this.scraped = scraped;
        this.meters = meters;
    }

    /** Returns all series in Prometheus' text format. A client may read as slowly as it likes, and costs one buffer. */
    @GET
    @Blocking
    @Produces(TextFormat.CONTENT_TYPE_004)
    @Operation(summary = "Metrics for Prometheus")
    @APIResponse(
            responseCode = "200",
            description = "OK",
            content = @Content(schema = @Schema(type = SchemaType.STRING)))
    public StreamingOutput metrics() {
        return this::write;
    }

    private void write(OutputStream out) throws IOException {
        Writer writer = new OutputStreamWriter(out, StandardCharsets.UTF_8);
        TextFormat.write004(writer, meters.metricFamilySamples());
        writer.flush();
        PrometheusTextWriter exposition = new PrometheusTextWriter(out);
        try {
            scraped.sources().forEach(source -> source.write(exposition));
            exposition.flush();
        } catch (UncheckedIOException gone) {
            throw gone.getCause();
        }
    }
}
