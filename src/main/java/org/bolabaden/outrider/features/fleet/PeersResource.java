package org.bolabaden.outrider.features.fleet;

import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.ServiceUnavailableException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange;
import org.bolabaden.outrider.core.report.api.ErrorResponses;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.NodeReportJson;
import org.bolabaden.outrider.features.fleet.peers.PeerAdmission;
import org.bolabaden.outrider.features.fleet.peers.PeerReportCollector;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.auth.AuthenticationInfoHeader;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The API routes for this sidecar's report to its peers, and for what the peers have reported. */
@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Peers Resource")
public class PeersResource {
    private static final int OK = 200;
    private static final int NOT_MODIFIED = 304;
    private static final int FORBIDDEN = 403;

    private final RunningConfiguration configuration;
    private final CurrentRouting currentRouting;
    private final PeerReportTracker peerTracker;
    private final OwnReport ownReport;
    private final PeerJson peerJson;
    private final PeerAuthentication authentication;
    // The serialised reports are cached for all peers, which poll every two seconds while a report rarely changes.
    private final Map<NodeName, Written> written = new ConcurrentHashMap<>();

    private record Written(NodeReport report, String body, String tag) {}

    PeersResource(
            RunningConfiguration configuration,
            CurrentRouting currentRouting,
            PeerReportTracker peerTracker,
            OwnReport ownReport,
            PeerJson peerJson,
            PeerAuthentication authentication) {
        this.configuration = configuration;
        this.currentRouting = currentRouting;
        this.peerTracker = peerTracker;
        this.ownReport = ownReport;
        this.peerJson = peerJson;
        this.authentication = authentication;
    }

    /** Lists the peers as this node sees them. */
    @GET
    @Path("/peers")
    @Operation(summary = "The sidecars of the other nodes, as they are seen from here")
    public List<PeerJson.Peer> peers() {
        return peerJson.peers();
    }

    /** Returns this node's report to a peer, or relays the report of a third node that the peer names. */
    @GET
    @Path("/local")
    @Blocking
    @Operation(
            summary = "This node's report to its peers: drains, what it sees as down, services.yaml version; needs the"
                    + " token in peers.token_file, if set")
    @APIResponse(
            responseCode = "200",
            description = "The report",
            content = @Content(schema = @Schema(implementation = NodeReportJson.class)))
    @APIResponse(responseCode = "304", description = "Not modified, as the report's ETag matches If-None-Match")
    @APIResponse(responseCode = "404", description = "This node cannot reach the requested node")
    @APIResponse(
            responseCode = "503",
            description = "This node has lost its saved state, and has not listed its containers yet; retry later")
    public Response local(
            @Context HttpServerRequest request, @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String known) {
        PeerAuthentication.Client client = authentication.admit(request);
        if (authentication.admission(request) == PeerAdmission.REMOVED) {
            client.requireMeans(configuration.settings().node());
            return removal(client);
        }
        if (currentRouting.lacksOwnContainers()) {
            throw new ServiceUnavailableException(
                    "this sidecar has lost its saved state, and has not listed its containers yet; retry later");
        }
        NodeReport own = ownReport.get();
        client.requireMeans(own.node());
        Optional.ofNullable(request.getHeader(ProbeRequestCountExchange.HEADER))
                .ifPresent(peerTracker.probeCounts()::heard);
        Written now = written(Optional.ofNullable(request.getHeader(PeerReportCollector.ABOUT))
                .map(this::relayedReport)
                .orElse(own));
        boolean same = now.tag().equals(known);
        Response.ResponseBuilder response =
                same ? Response.notModified() : Response.ok(now.body(), MediaType.APPLICATION_JSON_TYPE);
        response.header(HttpHeaders.ETAG, now.tag());
        client.proof(same ? NOT_MODIFIED : OK, now.tag(), same ? "" : now.body())
                .ifPresent(proof -> response.header(AuthenticationInfoHeader.HEADER, proof));
        return response.build();
    }

    /**
     * Returns the response that tells a node of its removal, with a proof, so that no stranger can make a node
     * withdraw.
     */
    private static Response removal(PeerAuthentication.Client client) {
        String body = ErrorResponses.json(FORBIDDEN, PeerAdmission.REMOVED.refusal());
        Response.ResponseBuilder response = Response.status(FORBIDDEN)
                .entity(body)
                .type(ErrorResponses.MEDIA_TYPE)
                .header(HttpHeaders.ETAG, PeerAdmission.REMOVED_TAG);
        client.proof(FORBIDDEN, PeerAdmission.REMOVED_TAG, body)
                .ifPresent(proof -> response.header(AuthenticationInfoHeader.HEADER, proof));
        return response.build();
    }

    /**
     * Returns another node's report only if this node reaches it directly, so that no report circulates or outlives its
     * node.
     */
    private NodeReport relayedReport(String node) {
        return peerTracker.fleet().all().stream()
                .filter(peer -> peer.node().value().equals(node) && peer.answersDirectly())
                .flatMap(peer -> peer.lastReport().stream())
                .map(report -> report.sentAt(Instant.now()))
                .findFirst()
                .orElseThrow(() -> new NotFoundException("this sidecar cannot reach the requested node"));
    }

    private Written written(NodeReport report) {
        Written last = written.get(report.node());
        if (last == null || !last.report().equals(report)) {
            byte[] bytes = NodeReportJson.write(report);
            last = new Written(report, new String(bytes, StandardCharsets.UTF_8), tag(bytes, report));
            written.put(report.node(), last);
        }
        return last;
    }

    private static String tag(byte[] bytes, NodeReport report) {
        return PeerRouteLongPollHandler.tag(UUID.nameUUIDFromBytes(bytes).toString(), report);
    }
}
