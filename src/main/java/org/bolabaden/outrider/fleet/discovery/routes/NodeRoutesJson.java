package org.bolabaden.outrider.fleet.discovery.routes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.config.registry.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughReport;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughReportJson;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Writes and reads {@link NodeRoutes} as JSON, a part of a node's report to its peers. An invalid route is left out,
 * and the others hold.
 *
 * <p>A release that knows only the hop by headers passes on all of {@code routes}. So routes that this would open to
 * strangers are in {@code guarded_routes}, which that release does not read.
 */
public final class NodeRoutesJson {
    private static final int MAX = 10_000;

    private NodeRoutesJson() {}

    /** Writes the routes into a JSON object. Equal routes give equal text. */
    public static void write(NodeRoutes routes, ObjectNode into) {
        into.put("edge", routes.edge().toString());
        routes.plainEdge().ifPresent(url -> into.put("plain_edge", url.toString()));
        ObjectNode names = into.putObject("entry_points");
        routes.entryPoints().secure().ifPresent(name -> names.put("secure", name));
        routes.entryPoints().plain().ifPresent(name -> names.put("plain", name));
        names.put("certified", routes.entryPoints().certified());
        names.put("redirects", routes.entryPoints().redirects());
        routes.readTimeout().ifPresent(time -> into.put("read_timeout_seconds", time.toSeconds()));
        ArrayNode open = into.putArray("routes");
        ArrayNode protectedRoutes = into.putArray("guarded_routes");
        routes.routes()
                .forEach(route -> RouteJson.write(route, (isProtected(route) ? protectedRoutes : open).addObject()));
        routes.closed().forEach(into.putArray("closed")::add);
        ArrayNode localOnly = into.putArray("home");
        routes.localOnly().forEach(router -> write(router, localOnly.addObject()));
        routes.capabilities().ifPresent(capabilities -> into.set("facts", TraefikCapabilitiesJson.write(capabilities)));
        if (!routes.passthrough().equals(PassthroughReport.NONE)) {
            into.set("passed", PassthroughReportJson.write(routes.passthrough()));
        }
    }

    private static boolean isProtected(NodeRoute route) {
        return route.variants().values().stream()
                .map(OwnerRouter::requirements)
                .anyMatch(requirements ->
                        requirements.ownerOnly() || !requirements.repeated().isEmpty());
    }

    private static void write(NodeRoutes.UnsharedRouter router, ObjectNode into) {
        into.put("host", router.host().text())
                .put("priority", router.priority())
                .put("rule", router.rule());
        router.schemes().stream().sorted().map(EntryPointScheme::word).forEach(into.putArray("schemes")::add);
        if (!router.tlsOptions().isEmpty()) {
            into.put("tls_options", router.tlsOptions());
        }
    }

    /** Reads a node's routes; empty if the JSON has none. */
    public static Optional<NodeRoutes> read(JsonNode from) {
        return url(from.path("edge"))
                .map(edge -> new NodeRoutes(
                        edge,
                        url(from.path("plain_edge")),
                        entryPoints(from.path("entry_points")),
                        Stream.concat(
                                        from.path("routes").valueStream(),
                                        from.path("guarded_routes").valueStream())
                                .flatMap(one -> RouteJson.read(one).stream())
                                .limit(MAX)
                                .sorted(Comparator.comparing(NodeRoute::key))
                                .toList(),
                        texts(from.path("closed")).stream()
                                .filter(HostName::isValid)
                                .toList(),
                        from.path("home")
                                .valueStream()
                                .map(NodeRoutesJson::unsharedRouter)
                                .filter(NodeRouteValidator::canBe)
                                .limit(MAX)
                                .toList(),
                        Optional.of(Duration.ofSeconds(
                                        from.path("read_timeout_seconds").asInt()))
                                .filter(Duration::isPositive),
                        TraefikCapabilitiesJson.read(from.path("facts")),
                        PassthroughReportJson.read(from.path("passed"))));
    }

    private static NodeRoutes.UnsharedRouter unsharedRouter(JsonNode from) {
        return new NodeRoutes.UnsharedRouter(
                new ClaimedHost(from.path("host").asText()),
                from.path("priority").asInt(),
                from.path("rule").asText(),
                Stream.of(EntryPointScheme.values())
                        .filter(scheme -> !from.has("schemes")
                                || texts(from.path("schemes")).contains(scheme.word()))
                        .collect(Collectors.toSet()),
                name(from.path("tls_options")).orElse(""));
    }

    private static TraefikEntryPointNames entryPoints(JsonNode from) {
        return new TraefikEntryPointNames(
                name(from.path("secure")),
                name(from.path("plain")),
                from.path("certified").asBoolean(),
                from.path("redirects").asBoolean());
    }

    private static Optional<String> name(JsonNode text) {
        return Optional.of(text.asText()).filter(NodeRouteValidator::isName);
    }

    private static Optional<URI> url(JsonNode text) {
        try {
            return Optional.of(text.asText())
                    .filter(written ->
                            written.matches("https?://(\\[[0-9A-Fa-f:.]+\\]|[A-Za-z0-9_.-]+)(:[0-9]{1,5})?/?"))
                    .map(URI::create)
                    .filter(url -> Endpoint.of(url).port() > 0);
        } catch (IllegalArgumentException nowhere) {
            return Optional.empty();
        }
    }

    static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
