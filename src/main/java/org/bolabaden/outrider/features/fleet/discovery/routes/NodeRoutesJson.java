package org.bolabaden.outrider.features.fleet.discovery.routes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughReport;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughReportJson;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Writes and reads {@link NodeRoutes} as JSON, a part of a node's report to its peers. An invalid route is left out,
 * and the others hold.
 *
 * @param guardedRoutes further routes, in the reports and files of releases up to 0.8.0
 */
@RegisterForReflection(ignoreNested = false)
public record NodeRoutesJson(
        String edge,
        Optional<String> plainEdge,
        Optional<EntryPoints> entryPoints,
        Optional<Long> readTimeoutSeconds,
        List<JsonNode> routes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<JsonNode> guardedRoutes,
        List<String> closed,
        List<Unshared> home,
        Optional<JsonNode> facts,
        Optional<JsonNode> passed)
        implements JsonRecord {
    private static final int MAX = 10_000;

    record EntryPoints(Optional<String> secure, Optional<String> plain, boolean certified, boolean redirects)
            implements JsonRecord {
        TraefikEntryPointNames toNames() {
            return new TraefikEntryPointNames(
                    secure.filter(NodeRouteValidator::isName),
                    plain.filter(NodeRouteValidator::isName),
                    certified,
                    redirects);
        }
    }

    /** Without {@code schemes}, the router has both. */
    record Unshared(
            String host,
            int priority,
            String rule,
            Optional<List<String>> schemes,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String tlsOptions)
            implements SkipIfInvalidRecord {
        static Unshared of(NodeRoutes.UnsharedRouter router) {
            return new Unshared(
                    router.host().text(),
                    router.priority(),
                    router.rule(),
                    Optional.of(router.schemes().stream()
                            .sorted()
                            .map(EntryPointScheme::word)
                            .toList()),
                    router.tlsOptions());
        }

        NodeRoutes.UnsharedRouter toRouter() {
            return new NodeRoutes.UnsharedRouter(
                    new ClaimedHost(host),
                    priority,
                    rule,
                    Stream.of(EntryPointScheme.values())
                            .filter(scheme -> schemes.map(words -> words.contains(scheme.word()))
                                    .orElse(true))
                            .collect(Collectors.toSet()),
                    NodeRouteValidator.isName(tlsOptions) ? tlsOptions : "");
        }
    }

    /** Equal routes give equal text. */
    public static ObjectNode write(NodeRoutes all) {
        TraefikEntryPointNames names = all.entryPoints();
        return JsonRecordCodec.tree(new NodeRoutesJson(
                all.edge().toString(),
                all.plainEdge().map(URI::toString),
                Optional.of(new EntryPoints(names.secure(), names.plain(), names.certified(), names.redirects())),
                all.readTimeout().map(Duration::toSeconds),
                all.routes().stream().<JsonNode>map(RouteJson::write).toList(),
                List.of(),
                List.copyOf(all.closed()),
                all.localOnly().stream().map(Unshared::of).toList(),
                all.capabilities().map(TraefikCapabilitiesJson::write),
                Optional.of(all.passthrough())
                        .filter(report -> !report.equals(PassthroughReport.NONE))
                        .map(PassthroughReportJson::write)));
    }

    /** Reads a node's routes; empty if the JSON has none. */
    public static Optional<NodeRoutes> read(JsonNode json) {
        return JsonRecordCodec.readIfValid(json, NodeRoutesJson.class).flatMap(NodeRoutesJson::toRoutes);
    }

    private Optional<NodeRoutes> toRoutes() {
        return url(edge)
                .map(secure -> new NodeRoutes(
                        secure,
                        plainEdge.flatMap(NodeRoutesJson::url),
                        entryPoints.map(EntryPoints::toNames).orElse(TraefikEntryPointNames.UNKNOWN),
                        accepted(Stream.concat(routes.stream(), guardedRoutes.stream())
                                .flatMap(one -> RouteJson.read(one).stream())),
                        closed.stream().filter(HostName::isValid).toList(),
                        home.stream()
                                .map(Unshared::toRouter)
                                .filter(NodeRouteValidator::canBe)
                                .limit(MAX)
                                .toList(),
                        readTimeoutSeconds
                                .filter(seconds -> seconds > 0 && seconds <= Integer.MAX_VALUE)
                                .map(Duration::ofSeconds),
                        facts.flatMap(TraefikCapabilitiesJson::read),
                        passed.map(PassthroughReportJson::read).orElse(PassthroughReport.NONE)));
    }

    /** Returns as many of a node's routes as Outrider accepts, in the order of their keys. */
    public static List<NodeRoute> accepted(Stream<NodeRoute> routes) {
        return routes.limit(MAX).sorted(Comparator.comparing(NodeRoute::key)).toList();
    }

    private static Optional<URI> url(String text) {
        try {
            return Optional.of(text)
                    .filter(written ->
                            written.matches("https?://(\\[[0-9A-Fa-f:.]+\\]|[A-Za-z0-9_.-]+)(:[0-9]{1,5})?/?"))
                    .map(URI::create)
                    .filter(url -> Endpoint.of(url).port() > 0);
        } catch (IllegalArgumentException nowhere) {
            return Optional.empty();
        }
    }
}
