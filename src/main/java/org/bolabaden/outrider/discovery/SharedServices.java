package org.bolabaden.outrider.discovery;

import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.bolabaden.outrider.registry.Backend;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.DiscoveredRoute;
import org.bolabaden.outrider.registry.EdgeBackend;
import org.bolabaden.outrider.registry.EntryPoints;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.registry.Section;
import org.bolabaden.outrider.registry.ServedHost;
import org.bolabaden.outrider.registry.Service;
import org.bolabaden.outrider.registry.ServiceName;
import org.bolabaden.outrider.traefik.model.Rule;

/**
 * The registry that runs: a service for each route that all nodes share, beside those of the files.
 *
 * @param routes what the nodes share
 * @param registry with their services; the files' own where there are none
 */
record SharedServices(List<SharedRoute> routes, Registry registry) {
    /**
     * Makes it. Pure.
     *
     * @param files what services.yaml says
     * @param words what each node says of its Traefik
     * @param containers of this node that are behind a login, by the keys of their routes
     */
    static SharedServices of(
            NodeSettings settings,
            Registry files,
            Map<NodeName, NodeOffers> words,
            Map<String, URI> containers,
            Instant now) {
        return settings.discovery()
                .map(wanted -> new Maker(files, files.nameOf(settings.node()), wanted.caFile(), words, containers))
                .map(maker -> {
                    List<SharedRoute> routes = SharedRoutes.of(
                            words,
                            maker::leaves,
                            host -> files.discovery().of(host).nodes(),
                            now);
                    return new SharedServices(routes, maker.with(routes));
                })
                .orElseGet(() -> new SharedServices(List.of(), files));
    }

    /**
     * Makes services of routes.
     *
     * @param self this node, as the registry calls it
     * @param caFile who signed the certificates of the nodes; empty: the system's authorities
     */
    private record Maker(
            Registry files,
            NodeName self,
            Optional<Path> caFile,
            Map<NodeName, NodeOffers> words,
            Map<String, URI> containers) {
        Registry with(List<SharedRoute> routes) {
            Map<ServiceName, Service> all = new LinkedHashMap<>();
            files.services().values().stream()
                    .filter(service -> service.section() == Section.HTTP)
                    .forEach(service -> all.put(service.name(), service));
            StringBuilder text = new StringBuilder();
            Map<String, List<SharedRoute>> byHost = routes.stream()
                    .collect(Collectors.groupingBy(shared -> shared.route().host()));
            for (SharedRoute shared : routes) {
                if (!files.services().containsKey(shared.name())) {
                    Service service =
                            service(shared, byHost.getOrDefault(shared.route().host(), List.of()));
                    all.put(service.name(), service);
                    text.append(service.name()).append(service.route()).append(shared.nodes());
                }
            }
            files.services().forEach(all::putIfAbsent);
            return text.isEmpty()
                    ? files
                    : files.with(all, Integer.toHexString(text.toString().hashCode()));
        }

        /** Whether services.yaml leaves the host to discovery. */
        boolean leaves(String host) {
            return files.discovery().takes(host)
                    && files.services().values().stream()
                            .noneMatch(service -> service.section() == Section.HTTP && service.isCalled(host));
        }

        private Service service(SharedRoute shared, List<SharedRoute> all) {
            OfferedRoute first = shared.route();
            ServedHost wanted = files.discovery().of(first.host());
            EdgeBackend.Asked asked = new EdgeBackend.Asked(
                    shared.name(),
                    first.host(),
                    first.path(),
                    first.allowed(),
                    first.login(),
                    wanted.check().filter(check -> takes(first, check.request().path())));
            Map<BackendId, URI> plainEdges = new LinkedHashMap<>();
            Map<BackendId, Backend> backends = new LinkedHashMap<>();
            shared.owners().forEach((node, own) -> {
                NodeOffers word = Objects.requireNonNull(words.get(node));
                URI edge = first.secure() ? word.edge() : word.plainEdge().orElse(word.edge());
                boolean here = node.equals(self);
                Backend through = EdgeBackend.of(
                        asked, node, here, edge, caFile, files.discovery().schedule());
                Backend backend = Optional.ofNullable(containers.get(own.key()))
                        .filter(container -> here)
                        .map(container -> EdgeBackend.asking(through, container))
                        .orElse(through);
                backends.putIfAbsent(backend.id(), backend);
                word.plainEdge()
                        .filter(url -> first.plain())
                        .ifPresent(url -> plainEdges.putIfAbsent(backend.id(), url));
            });
            return new Service(
                    shared.name(),
                    Section.HTTP,
                    List.of(),
                    OptionalInt.empty(),
                    wanted.balance(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    wanted.maintenance(),
                    List.copyOf(backends.values()),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    Optional.of(route(shared, all, plainEdges)));
        }

        private static boolean takes(OfferedRoute route, String path) {
            return Rule.asWritten(route.rule()).answer(route.host(), path.replaceFirst("[?].*", "")) != Rule.Answer.NO;
        }

        private DiscoveredRoute route(SharedRoute shared, List<SharedRoute> all, Map<BackendId, URI> plainEdges) {
            Optional<NodeOffers> own = Optional.ofNullable(words.get(self));
            RouterPriorities here =
                    RouterPriorities.on(self, own).at(shared.route().host());
            OfferedRoute route = shared.route();
            return new DiscoveredRoute(
                    route.router(),
                    route.rule(),
                    route.host(),
                    route.path(),
                    here.below(shared),
                    here.above(shared, all),
                    route.secure(),
                    route.plain(),
                    route.login(),
                    route.allowed(),
                    here.guard(shared),
                    route.http2(),
                    route.sticky(),
                    plainEdges,
                    own.map(NodeOffers::entryPoints).orElse(EntryPoints.UNKNOWN),
                    shared.since(),
                    shared.contesting());
        }
    }
}
