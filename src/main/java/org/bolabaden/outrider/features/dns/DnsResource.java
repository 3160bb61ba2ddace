package org.bolabaden.outrider.features.dns;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.bolabaden.outrider.core.report.api.json.DnsJson;
import org.bolabaden.outrider.features.dns.update.DnsRecordsStage;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The API route for this node's public DNS records. */
@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Status Resource")
public class DnsResource {
    private final DnsRecordsStage dnsRecords;

    DnsResource(DnsRecordsStage dnsRecords) {
        this.dnsRecords = dnsRecords;
    }

    /** Returns this node's public DNS records: what they should be, what the zone has, and the last change. */
    @GET
    @Path("/dns")
    @APIResponse(responseCode = "200", description = "The records")
    @APIResponse(responseCode = "404", description = "This node manages no public DNS records")
    public DnsJson.Dns dns() {
        return dnsRecords
                .status()
                .map(DnsStatusJson::dns)
                .orElseThrow(() -> new NotFoundException(
                        "watcher.yaml has no 'dns:' section, so this node manages no DNS records"));
    }
}
