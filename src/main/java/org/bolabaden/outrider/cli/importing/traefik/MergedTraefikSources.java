package org.bolabaden.outrider.cli.importing.traefik;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;

/** All sources of one Traefik together: a router may use the middlewares and services of any of them. */
final class MergedTraefikSources {
    final ImportedTraefikStaticConfig settings;
    final TraefikConfig config;
    final RouterChainResolver chains;

    private final List<TraefikConfigSource> sources;
    private final Map<String, JsonNode> definitions = new HashMap<>();
    private final Set<String> contested = new HashSet<>();

    /**
     * Merges the sources.
     *
     * @param written the files and labels
     * @param running the API, which repeats the files and labels
     */
    MergedTraefikSources(
            ImportedTraefikStaticConfig settings, List<TraefikConfigSource> written, TraefikConfigSource running) {
        this.settings = settings;
        List<TraefikConfigSource> present =
                written.stream().filter(source -> source.absent().isEmpty()).toList();
        this.sources = Stream.of(present.stream(), Stream.of(running), written.stream())
                .flatMap(Function.identity())
                .toList();
        present.forEach(this::compare);
        TraefikConfig all =
                sources.stream().map(TraefikConfigSource::config).reduce(TraefikConfig.EMPTY, TraefikConfig::with);
        this.config = new TraefikConfig(
                settings.entryPoints(),
                pooled(Protocol.HTTP, all, present),
                pooled(Protocol.TCP, all, present),
                all.tlsOptions(),
                List.of(),
                Optional.empty());
        this.chains = new RouterChainResolver(config);
    }

    private void compare(TraefikConfigSource source) {
        for (Protocol protocol : Protocol.values()) {
            TraefikConfig.Routing routing = source.config().of(protocol);
            Stream.of(routing.routers(), routing.services(), routing.middlewares())
                    .flatMap(named -> named.values().stream())
                    .forEach(element -> {
                        JsonNode own = comparable(element);
                        if (!definitions
                                .computeIfAbsent(key(protocol, element), first -> own)
                                .equals(own)) {
                            contested.add(key(protocol, element));
                        }
                    });
        }
    }

    /**
     * Returns a definition for comparing. A Docker service's servers are left out, since containers that define the
     * same service each add their own.
     */
    private static JsonNode comparable(ConfigElement element) {
        JsonNode copy = element.definition().node().deepCopy();
        if (element.provider().equals("docker")
                && new TraefikConfigTree(copy).at("loadBalancer").node() instanceof ObjectNode keys) {
            keys.remove("servers");
        }
        return copy;
    }

    private static TraefikConfig.Routing pooled(
            Protocol protocol, TraefikConfig all, List<TraefikConfigSource> present) {
        Map<String, TraefikService> services = new TreeMap<>(all.of(protocol).services());
        Set<String> seen = new HashSet<>();
        present.stream()
                .flatMap(source -> source.config().of(protocol).services().values().stream())
                .filter(service -> service.provider().equals("docker") && !seen.add(service.name()))
                .forEach(next -> services.computeIfPresent(next.name(), (name, first) -> {
                    TraefikConfigTree both =
                            new TraefikConfigTree(first.definition().node().deepCopy());
                    if (both.at("loadBalancer").node() instanceof ObjectNode keys) {
                        next.definition()
                                .at("loadBalancer", "servers")
                                .node()
                                .forEach(keys.withArrayProperty("servers")::add);
                    }
                    return new TraefikService(protocol, name, both);
                }));
        return new TraefikConfig.Routing(
                all.of(protocol).routers(), services, all.of(protocol).middlewares());
    }

    /**
     * Returns true if Traefik listens at port 443. If its entry points are not known, returns true if any HTTP router
     * has TLS.
     */
    boolean hasHttps() {
        return settings.entryPoints().isEmpty()
                ? config.http().routers().values().stream()
                        .anyMatch(router -> router.tlsOptions().isPresent())
                : settings.entryPoints().values().stream().anyMatch(one -> RouterEntryPoint.isForHttps(one, settings));
    }

    /** Returns true if two sources define the element differently. Traefik then drops it, or takes the first file's. */
    boolean isContested(Protocol protocol, ConfigElement element) {
        return contested.contains(key(protocol, element));
    }

    private static String key(Protocol protocol, ConfigElement element) {
        return protocol + " " + element.getClass().getName() + " " + element.name();
    }

    /** Why other nodes cannot reach servers of that service. */
    List<String> unreachable(TraefikService service) {
        TraefikConfigSource first = definers(service).findFirst().orElseThrow();
        return first.absent()
                .map(List::of)
                .orElseGet(() -> definers(service)
                        .filter(source -> source.absent().isEmpty() && source.isOfApi() == first.isOfApi())
                        .flatMap(
                                source -> Stream.ofNullable(source.unreachable().get(service.name())))
                        .distinct()
                        .toList());
    }

    /**
     * Returns true if other nodes reach that server. A server that only the API shows may be an address inside Docker.
     */
    boolean reaches(TraefikService service, String server) {
        TraefikConfigSource first = definers(service).findFirst().orElseThrow();
        return first.absent().isEmpty() && (!first.isOfApi() || RunningTraefikConfig.isReached(server));
    }

    private Stream<TraefikConfigSource> definers(TraefikService service) {
        return sources.stream()
                .filter(source ->
                        source.config().of(service.protocol()).services().containsKey(service.name()));
    }

    /**
     * Returns what was not understood in the files or labels that define this middleware or service. Traefik may have
     * refused such a file or container as a whole.
     */
    Stream<String> closedBy(Protocol protocol, ConfigElement element) {
        return sources.stream()
                .filter(source -> source.config().of(protocol).middlewares().containsKey(element.name())
                        || source.config().of(protocol).services().containsKey(element.name()))
                .flatMap(source -> source.closedBy().stream());
    }

    /** The servers transport of that name in a file. */
    TraefikConfigTree transport(Protocol protocol, String name) {
        return sources.stream()
                .map(source -> source.tree().at(protocol.key(), "serversTransports", name.replaceFirst("@file$", "")))
                .filter(TraefikConfigTree::exists)
                .findFirst()
                .orElse(TraefikConfigTree.MISSING);
    }
}
