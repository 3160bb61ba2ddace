package org.bolabaden.outrider.features.certificates;

import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Objects;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.certificates.store.CertificateSyncStage;
import org.bolabaden.outrider.features.fleet.PeerAuthentication;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.auth.EncryptedKeyExchange;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerHmacKey;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Hands a certificate and its key to a peer, sealed. No other route returns a private key. */
@Path("/api/v1/local/certificates")
@Tag(name = "Peers Resource")
public class SealedCertificateResource {
    private final RunningConfiguration configuration;
    private final PeerReportTracker peerTracker;
    private final CertificateSyncStage certificateSync;
    private final PeerAuthentication authentication;

    SealedCertificateResource(
            RunningConfiguration configuration,
            PeerReportTracker peerTracker,
            CertificateSyncStage certificateSync,
            PeerAuthentication authentication) {
        this.configuration = configuration;
        this.peerTracker = peerTracker;
        this.certificateSync = certificateSync;
        this.authentication = authentication;
    }

    /** Returns a sealed certificate to a peer that lacks it. */
    @GET
    @Path("/{fingerprint}")
    @Blocking
    @Produces(MediaType.TEXT_PLAIN)
    @Operation(
            summary = "A certificate with its key, encrypted for the requesting sidecar; not available with a"
                    + " bearer token or on the command socket")
    @APIResponse(responseCode = "200", description = "The sealed certificate")
    @APIResponse(responseCode = "404", description = "This node shares no such certificate")
    public String sealed(@Context HttpServerRequest request, @PathParam("fingerprint") String fingerprint) {
        String peerKey = Objects.requireNonNullElse(request.getHeader(EncryptedKeyExchange.HEADER), "");
        PeerAuthentication.Proven proven =
                authentication.admitProof(request, EncryptedKeyExchange.keyOf(token(), fingerprint, peerKey));
        String text = certificateSync
                .textForPeer(fingerprint)
                .orElseThrow(() -> new NotFoundException("this node holds no certificate with that fingerprint"));
        try {
            return new EncryptedKeyExchange().close(text, proven.key(), proven.nonces(), peerKey);
        } catch (GeneralSecurityException unusable) {
            throw new BadRequestException(EncryptedKeyExchange.HEADER + " is not an X25519 key");
        }
    }

    private PeerHmacKey token() {
        NodeSettings settings = configuration.settings();
        if (settings.certificates().isEmpty()) {
            throw new NotFoundException(
                    "this node shares no certificates: its watcher.yaml has no 'certificates:' section");
        }
        try {
            return peerTracker.token().keyForCertificates(settings.peers().tokenFile());
        } catch (IOException unfit) {
            throw new ForbiddenException(
                    "this node shares no certificates: its peers.token_file is missing, unreadable or too short");
        }
    }
}
