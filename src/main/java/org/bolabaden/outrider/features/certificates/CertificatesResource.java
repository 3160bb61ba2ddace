package org.bolabaden.outrider.features.certificates;

import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.report.api.access.WriteAccess;
import org.bolabaden.outrider.features.certificates.order.CertificateOrderingStage;
import org.bolabaden.outrider.features.certificates.store.CertificateSyncStage;
import org.bolabaden.outrider.features.certificates.store.CertificateWithKey;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.ResponseStatus;
import org.jspecify.annotations.Nullable;

/** The API routes that list the certificates and force a renewal. */
@Path("/api/v1/certificates")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Certificates Resource")
public class CertificatesResource {
    private static final int MAX_NAME = 253;

    private final RunningConfiguration configuration;
    private final CertificateSyncStage certificateSync;
    private final CertificateOrderingStage certificateOrders;
    private final CertificatesJson certificatesJson;
    private final WriteAccess writeAccess;

    CertificatesResource(
            RunningConfiguration configuration,
            CertificateSyncStage certificateSync,
            CertificateOrderingStage certificateOrders,
            CertificatesJson certificatesJson,
            WriteAccess writeAccess) {
        this.configuration = configuration;
        this.certificateSync = certificateSync;
        this.certificateOrders = certificateOrders;
        this.certificatesJson = certificatesJson;
        this.writeAccess = writeAccess;
    }

    @GET
    @Blocking
    @Operation(
            summary =
                    "The certificates of the fleet and of this node's proxy: names, expiry, origin, holders, last failure")
    public CertificatesJson.Listing certificates() {
        return certificatesJson.of(Instant.now());
    }

    /** Starts a renewal and returns at once. The order runs in the background. */
    @POST
    @Path("/renewals")
    @Blocking
    @ResponseStatus(202)
    @Operation(summary = "Requests a host name's certificate from the CA now, or all certificates if no name is given")
    @APIResponse(
            responseCode = "202",
            description = "The requests have begun",
            content = @Content(schema = @Schema(implementation = CertificatesJson.Renewals.class)))
    @APIResponse(responseCode = "409", description = "This node requests no such certificate")
    public CertificatesJson.Renewals renew(
            @Context HttpServerRequest request, @QueryParam("name") @Nullable String name) {
        writeAccess.require(request);
        Optional<String> requested = Optional.ofNullable(name)
                .filter(text -> !text.isEmpty())
                .map(text -> HostPattern.parse(text).orElse(text).toLowerCase(Locale.ROOT));
        List<CertificateNames> renewing = certificateOrders.renew(requested);
        if (renewing.isEmpty()) {
            throw new ClientErrorException(whyNot(requested), Response.Status.CONFLICT);
        }
        return new CertificatesJson.Renewals(
                renewing.stream().map(CertificateNames::names).toList());
    }

    private String whyNot(Optional<String> name) {
        Optional<CertificateMetadata> imported = certificateSync.held().stream()
                .map(CertificateWithKey::metadata)
                .filter(certificate -> certificate.origin().method() == CertificateOrigin.Method.IMPORTED)
                .filter(certificate -> name.map(certificate.names()::covers).orElse(true))
                .findFirst();
        if (imported.isPresent()) {
            return "the certificate for " + imported.get().names() + " was "
                    + imported.get().origin() + ": renew it on that node,"
                    + " with the program that fills certificates.import_dir";
        }
        if (configuration
                .settings()
                .certificates()
                .flatMap(CertificateSettings::email)
                .isEmpty()) {
            return "this node requests no certificates: set certificates.email in watcher.yaml";
        }
        return "this node requests no certificate"
                + name.map(text -> " for " + PrintableText.escaped(text, MAX_NAME))
                        .orElse("") + ": 'outrider certificates' lists the names";
    }
}
