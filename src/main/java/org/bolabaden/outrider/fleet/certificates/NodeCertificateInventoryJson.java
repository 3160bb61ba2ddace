package org.bolabaden.outrider.fleet.certificates;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** Encodes a {@link NodeCertificateInventory} as part of the response of {@code /api/v1/local}. */
public final class NodeCertificateInventoryJson {
    private static final int MAX_ORDERS = 256 * 1024;

    private NodeCertificateInventoryJson() {}

    /** Writes the report. Equal reports give equal JSON. */
    public static void write(NodeCertificateInventory inventory, ObjectNode json) {
        ArrayNode held = json.putArray("held");
        for (CertificateMetadata certificate : inventory.held()) {
            ObjectNode written = held.addObject();
            certificate.names().names().forEach(written.putArray("names")::add);
            written.put("not_before", certificate.notBefore().toString())
                    .put("not_after", certificate.notAfter().toString())
                    .put("fingerprint", certificate.fingerprint())
                    .put("issuers", certificate.issuers())
                    .put("origin", certificate.origin().method().word())
                    .put("by", certificate.origin().node().value());
        }
        json.putRawValue("orders", new RawValue(inventory.orders()));
    }

    /**
     * Reads a report. An unreadable certificate is skipped, because it is no reason to refuse the peer's drains and
     * routes.
     */
    public static Optional<NodeCertificateInventory> read(JsonNode json) {
        if (!json.isObject()) {
            return Optional.empty();
        }
        List<CertificateMetadata> held = json.path("held")
                .valueStream()
                .limit(NodeCertificateInventory.MAX_HELD)
                .flatMap(one -> metadata(one).stream())
                .toList();
        String orders = Optional.of(json.path("orders"))
                .filter(JsonNode::isObject)
                .map(JsonNode::toString)
                .filter(text -> text.length() <= MAX_ORDERS)
                .orElse(NodeCertificateInventory.NO_ORDERS);
        return Optional.of(new NodeCertificateInventory(held, orders));
    }

    private static Optional<CertificateMetadata> metadata(JsonNode json) {
        try {
            return LowerCaseEnum.of(
                            CertificateOrigin.Method.values(),
                            json.path("origin").asText())
                    .map(method -> new CertificateMetadata(
                            new CertificateNames(json.path("names")
                                    .valueStream()
                                    .map(JsonNode::asText)
                                    .toList()),
                            Instant.parse(json.path("not_before").asText()),
                            Instant.parse(json.path("not_after").asText()),
                            json.path("fingerprint").asText(),
                            new CertificateOrigin(new NodeName(json.path("by").asText()), method),
                            json.path("issuers").asInt()));
        } catch (IllegalArgumentException | DateTimeException foreign) {
            return Optional.empty();
        }
    }
}
