package org.bolabaden.outrider.features.distribution;

import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.ForbiddenException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Objects;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.features.distribution.replication.RegistryReplicationStage;
import org.bolabaden.outrider.features.fleet.PeerAuthentication;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.auth.EncryptedKeyExchange;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerHmacKey;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Hands the files of the registry to a peer. They are sealed, because they may have the hashes of passwords. */
@Path(EncryptedKeyExchange.REGISTRY)
@Tag(name = "Peers Resource")
public class SealedRegistryResource {
    private final RunningConfiguration configuration;
    private final PeerReportTracker peerTracker;
    private final RegistryReplicationStage replication;
    private final PeerAuthentication authentication;

    SealedRegistryResource(
            RunningConfiguration configuration,
            PeerReportTracker peerTracker,
            RegistryReplicationStage replication,
            PeerAuthentication authentication) {
        this.configuration = configuration;
        this.peerTracker = peerTracker;
        this.replication = replication;
        this.authentication = authentication;
    }

    /** Returns the sealed registry to a peer whose version is older than this node's. */
    @GET
    @Blocking
    @Produces(MediaType.TEXT_PLAIN)
    @Operation(
            summary = "services.yaml and its includes, encrypted for the requesting sidecar; needs 'method:"
                    + " peers' in distribution.yaml")
    @APIResponse(responseCode = "200", description = "The sealed files")
    @APIResponse(responseCode = "404", description = "This node does not share services.yaml")
    public String edition(@Context HttpServerRequest request) {
        String peerKey = Objects.requireNonNullElse(request.getHeader(EncryptedKeyExchange.HEADER), "");
        PeerAuthentication.Proven proven = authentication.admitProof(
                request, EncryptedKeyExchange.keyOf(token(), EncryptedKeyExchange.REGISTRY, peerKey));
        try {
            return new EncryptedKeyExchange().close(replication.textForPeer(), proven.key(), proven.nonces(), peerKey);
        } catch (IOException unreadable) {
            throw new NotFoundException("this node cannot read its copy of services.yaml in state_dir");
        } catch (GeneralSecurityException unusable) {
            throw new BadRequestException(EncryptedKeyExchange.HEADER + " is not an X25519 key");
        }
    }

    private PeerHmacKey token() {
        if (replication.version().isEmpty()) {
            throw new NotFoundException(
                    "this node does not share services.yaml: its distribution.yaml lacks 'method: peers'");
        }
        try {
            return peerTracker
                    .token()
                    .keyForCertificates(configuration.settings().peers().tokenFile());
        } catch (IOException unfit) {
            throw new ForbiddenException(
                    "this node does not share services.yaml: its peers.token_file is missing, unreadable or too short");
        }
    }
}
