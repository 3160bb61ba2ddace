package org.bolabaden.outrider.features.fleet.certificates;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** Encodes a {@link NodeCertificateInventory} as part of the response of {@code /api/v1/local}. */
@RegisterForReflection(ignoreNested = false)
public record NodeCertificateInventoryJson(List<Held> held, JsonNode orders) implements JsonRecord {
    private static final int MAX_ORDERS = 256 * 1024;

    /** An unreadable certificate is skipped, because it is no reason to refuse the peer's drains and routes. */
    record Held(
            List<String> names,
            Instant notBefore,
            Instant notAfter,
            String fingerprint,
            int issuers,
            String origin,
            String by)
            implements SkipIfInvalidRecord {
        static Held of(CertificateMetadata one) {
            return new Held(
                    one.names().names(),
                    one.notBefore(),
                    one.notAfter(),
                    one.fingerprint(),
                    one.issuers(),
                    one.origin().method().word(),
                    one.origin().node().value());
        }

        Optional<CertificateMetadata> toMetadata() {
            try {
                return LowerCaseEnum.of(CertificateOrigin.Method.values(), origin)
                        .map(method -> new CertificateMetadata(
                                new CertificateNames(names),
                                notBefore,
                                notAfter,
                                fingerprint,
                                new CertificateOrigin(new NodeName(by), method),
                                issuers));
            } catch (IllegalArgumentException | DateTimeException foreign) {
                return Optional.empty();
            }
        }
    }

    /** Equal reports give equal JSON. */
    public static ObjectNode write(NodeCertificateInventory inventory) {
        return JsonRecordCodec.tree(new NodeCertificateInventoryJson(
                inventory.held().stream().map(Held::of).toList(), new POJONode(new RawValue(inventory.orders()))));
    }

    /** Reads a report; empty if the JSON is none. */
    public static Optional<NodeCertificateInventory> read(JsonNode json) {
        return JsonRecordCodec.readIfValid(json, NodeCertificateInventoryJson.class)
                .map(NodeCertificateInventoryJson::toInventory);
    }

    private NodeCertificateInventory toInventory() {
        return new NodeCertificateInventory(
                held.stream()
                        .limit(NodeCertificateInventory.MAX_HELD)
                        .flatMap(one -> one.toMetadata().stream())
                        .toList(),
                Optional.of(orders)
                        .filter(JsonNode::isObject)
                        .map(JsonNode::toString)
                        .filter(text -> text.length() <= MAX_ORDERS)
                        .orElse(NodeCertificateInventory.NO_ORDERS));
    }
}
