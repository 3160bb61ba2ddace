package org.bolabaden.outrider.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.discovery.ways.Links;
import org.bolabaden.outrider.registry.AddressRange;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.registry.NodeName;

/** {@link EdgeFacts} as JSON. Entries that cannot be are left out. */
final class EdgeFactsJson {
    private static final int MOST = 1_000;

    private EdgeFactsJson() {}

    static void write(EdgeFacts facts, ObjectNode into) {
        into.put("provable", facts.provable()).put("quiet", facts.quiet()).put("carries", facts.carries());
        facts.widePriorities().forEach(into.putArray("wide_priorities")::add);
        facts.tlsOptions().forEach(into.putArray("tls_options")::add);
        facts.links().unreached().stream().map(NodeName::value).forEach(into.putArray("unreached")::add);
        ObjectNode detours = into.putObject("detours");
        facts.links().detours().forEach((node, way) -> detours.put(node.value(), way.value()));
        facts.doors().forEach((scheme, door) -> {
            ObjectNode one = into.putObject(scheme.word()).put("tls_options", door.tlsOptions());
            door.trusted().forEach(one.putArray("trusted")::add);
            door.proxyTrusted().forEach(one.putArray("proxy_trusted")::add);
            door.guards().forEach(one.putArray("guards")::add);
            door.refusedCharacters().forEach(one.putArray("refused_characters")::add);
        });
    }

    static Optional<EdgeFacts> read(JsonNode from) {
        if (!from.isObject()) {
            return Optional.empty();
        }
        Map<EdgeScheme, EdgeFacts.Door> doors = new EnumMap<>(EdgeScheme.class);
        for (EdgeScheme scheme : EdgeScheme.values()) {
            if (from.has(scheme.word())) {
                doors.put(scheme, door(from.path(scheme.word())));
            }
        }
        return Optional.of(new EdgeFacts(
                from.path("provable").asBoolean(),
                from.path("quiet").asBoolean(),
                from.path("carries").asBoolean(),
                from.path("wide_priorities")
                        .valueStream()
                        .limit(MOST)
                        .map(JsonNode::asInt)
                        .toList(),
                names(from.path("tls_options")),
                doors,
                links(from)));
    }

    private static Links links(JsonNode from) {
        return new Links(
                OffersJson.texts(from.path("unreached")).stream()
                        .filter(HostName::isValid)
                        .limit(MOST)
                        .map(NodeName::new)
                        .collect(Collectors.toSet()),
                from.path("detours")
                        .propertyStream()
                        .filter(one -> HostName.isValid(one.getKey())
                                && HostName.isValid(one.getValue().asText()))
                        .limit(MOST)
                        .collect(Collectors.toMap(
                                one -> new NodeName(one.getKey()),
                                one -> new NodeName(one.getValue().asText()))));
    }

    private static EdgeFacts.Door door(JsonNode from) {
        String options = from.path("tls_options").asText();
        return new EdgeFacts.Door(
                ranges(from.path("trusted")),
                ranges(from.path("proxy_trusted")),
                names(from.path("guards")),
                names(from.path("refused_characters")),
                OfferLimits.isName(options) ? options : "");
    }

    private static List<String> names(JsonNode list) {
        return OffersJson.texts(list).stream()
                .filter(OfferLimits::isName)
                .limit(MOST)
                .toList();
    }

    private static List<String> ranges(JsonNode list) {
        return OffersJson.texts(list).stream()
                .filter(range -> AddressRange.parse(range).isPresent())
                .limit(MOST)
                .toList();
    }
}
