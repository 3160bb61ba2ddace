package org.bolabaden.outrider.fleet.discovery.routes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.config.registry.routes.HopSecret;
import org.bolabaden.outrider.config.registry.values.AddressRange;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/** Writes and reads {@link TraefikCapabilities} as JSON. Invalid entries are left out when reading. */
final class TraefikCapabilitiesJson {
    private static final int MAX = 1_000;

    private TraefikCapabilitiesJson() {}

    static void write(TraefikCapabilities capabilities, ObjectNode into) {
        into.put("provable", capabilities.provable())
                .put("quiet", capabilities.quiet())
                .put("carries", capabilities.carries());
        capabilities.secret().ifPresent(secret -> into.put("mark", secret.secret()));
        ArrayNode wildcards = into.putArray("wide_routers");
        capabilities
                .wildcards()
                .forEach(router -> wildcards
                        .addObject()
                        .put("router", router.router())
                        .put("rule", router.rule().map(Rule::text).orElse(""))
                        .put("priority", router.priority())
                        .put("scheme", router.scheme().word()));
        capabilities
                .patterns()
                .unlisted()
                .forEach(host -> into.withArrayProperty("unlisted_patterns").add(host.text()));
        capabilities
                .patterns()
                .unserved()
                .forEach(host -> into.withArrayProperty("unserved_hosts").add(host.text()));
        write(capabilities.summary(), into);
        capabilities.tlsOptions().forEach(into.putArray("tls_options")::add);
        capabilities.links().unreached().stream().map(NodeName::value).forEach(into.putArray("unreached")::add);
        ObjectNode detours = into.putObject("detours");
        capabilities.links().detours().forEach((node, via) -> detours.put(node.value(), via.value()));
        capabilities.entryPoints().forEach((scheme, entryPoint) -> {
            ObjectNode one = into.putObject(scheme.word()).put("tls_options", entryPoint.tlsOptions());
            entryPoint.trusted().forEach(one.putArray("trusted")::add);
            entryPoint.proxyTrusted().forEach(one.putArray("proxy_trusted")::add);
            entryPoint.accessControl().forEach(one.putArray("guards")::add);
            entryPoint.refusedCharacters().forEach(one.putArray("refused_characters")::add);
        });
    }

    private static void write(EntryPointSummary summary, ObjectNode into) {
        for (EntryPointSummary.Port port : summary.ports()) {
            ObjectNode one = into.withObjectProperty("summary")
                    .put("installed", summary.installed())
                    .withArrayProperty("ports")
                    .addObject()
                    .put("port", port.port())
                    .put("name", port.name())
                    .put("definitions", port.definitions())
                    .put("settings", port.settings());
            port.middlewares().forEach(one.putArray("middlewares")::add);
            port.accessControl().forEach(one.putArray("guards")::add);
        }
    }

    private static EntryPointSummary summary(JsonNode from) {
        return new EntryPointSummary(
                from.path("installed").asBoolean(),
                from.path("ports")
                        .valueStream()
                        .limit(MAX)
                        .map(one -> new EntryPointSummary.Port(
                                one.path("port").asText(),
                                one.path("name").asText(),
                                names(one.path("middlewares")),
                                names(one.path("guards")),
                                one.path("definitions").asText(),
                                one.path("settings").asText()))
                        .filter(port -> NodeRouteValidator.isName(
                                port.port() + port.name() + port.definitions() + port.settings()))
                        .toList());
    }

    static Optional<TraefikCapabilities> read(JsonNode from) {
        if (!from.isObject()) {
            return Optional.empty();
        }
        Map<EntryPointScheme, TraefikCapabilities.OfEntryPoint> entryPoints = new EnumMap<>(EntryPointScheme.class);
        for (EntryPointScheme scheme : EntryPointScheme.values()) {
            if (from.has(scheme.word())) {
                entryPoints.put(scheme, entryPoint(from.path(scheme.word())));
            }
        }
        return Optional.of(new TraefikCapabilities(
                from.path("provable").asBoolean(),
                from.path("quiet").asBoolean(),
                from.path("carries").asBoolean(),
                from.path("wide_routers")
                        .valueStream()
                        .limit(MAX)
                        .map(TraefikCapabilitiesJson::wildcard)
                        .toList(),
                names(from.path("tls_options")),
                entryPoints,
                links(from),
                HopSecret.parse(from.path("mark").asText()),
                new WildcardHostReport(hosts(from.path("unlisted_patterns")), hosts(from.path("unserved_hosts"))),
                summary(from.path("summary"))));
    }

    private static List<ClaimedHost> hosts(JsonNode list) {
        return NodeRoutesJson.texts(list).stream()
                .map(ClaimedHost::new)
                .filter(ClaimedHost::isFull)
                .limit(MAX)
                .toList();
    }

    private static NodeLinkReport links(JsonNode from) {
        return new NodeLinkReport(
                NodeRoutesJson.texts(from.path("unreached")).stream()
                        .filter(HostName::isValid)
                        .limit(MAX)
                        .map(NodeName::new)
                        .collect(Collectors.toSet()),
                from.path("detours")
                        .propertyStream()
                        .filter(one -> HostName.isValid(one.getKey())
                                && HostName.isValid(one.getValue().asText()))
                        .limit(MAX)
                        .collect(Collectors.toMap(
                                one -> new NodeName(one.getKey()),
                                one -> new NodeName(one.getValue().asText()))));
    }

    private static WildcardRouter wildcard(JsonNode from) {
        return new WildcardRouter(
                from.path("router").asText(),
                Optional.of(from.path("rule").asText())
                        .filter(rule -> NodeRouteValidator.isName(rule)
                                && Rule.fault(rule, Protocol.HTTP).isEmpty())
                        .map(Rule::asWritten),
                from.path("priority").asInt(),
                from.path("scheme").asText().equals(EntryPointScheme.HTTP.word())
                        ? EntryPointScheme.HTTP
                        : EntryPointScheme.HTTPS);
    }

    private static TraefikCapabilities.OfEntryPoint entryPoint(JsonNode from) {
        String options = from.path("tls_options").asText();
        return new TraefikCapabilities.OfEntryPoint(
                ranges(from.path("trusted")),
                ranges(from.path("proxy_trusted")),
                names(from.path("guards")),
                names(from.path("refused_characters")),
                NodeRouteValidator.isName(options) ? options : "");
    }

    private static List<String> names(JsonNode list) {
        return NodeRoutesJson.texts(list).stream()
                .filter(NodeRouteValidator::isName)
                .limit(MAX)
                .toList();
    }

    private static List<String> ranges(JsonNode list) {
        return NodeRoutesJson.texts(list).stream()
                .filter(range -> AddressRange.parse(range).isPresent())
                .limit(MAX)
                .toList();
    }
}
