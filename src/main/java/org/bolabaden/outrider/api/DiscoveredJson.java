package org.bolabaden.outrider.api;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.discovery.DiscoveryStatus;
import org.bolabaden.outrider.discovery.ShownRule;
import org.bolabaden.outrider.discovery.WrittenService;
import org.bolabaden.outrider.discovery.passthrough.PassedName;
import org.bolabaden.outrider.registry.Copies;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.RouteGuard;
import org.bolabaden.outrider.registry.Service;
import org.bolabaden.outrider.stages.Stages;

/** What containers' labels give to the nodes' Traefiks, as JSON: public surface, changed on purpose only. */
@RegisterForReflection
public final class DiscoveredJson {
    private DiscoveredJson() {}

    /**
     * All of it.
     *
     * @param fault why this node's Traefik cannot be asked now; what it had last is served on
     * @param routes what all nodes serve
     * @param atHome what this node's Traefik has and the others do not serve
     * @param applications this node's own, of those that all nodes serve
     * @param written the http services of services.yaml, beside what labels say of them
     * @param advice what will go wrong beside other nodes as this node's Traefik is set, and what to set
     * @param hops this node's way to each entry point of the other nodes
     * @param unserved the routes of other nodes that this node refuses
     * @param passed the names of TCP routers and of hosts with client certificates, which nodes pass through unopened
     */
    public record Discovered(
            boolean on,
            Optional<String> fault,
            List<Route> routes,
            List<Home> atHome,
            List<Application> applications,
            List<Written> written,
            List<String> advice,
            List<Hop> hops,
            List<Refused> unserved,
            List<Passed> passed) {}

    /**
     * A name that is passed through.
     *
     * @param port of the entry point; 443 stands for the one for HTTPS visitors
     * @param kind {@code tcp} or {@code client_certificate}
     * @param nodes that have it, this node's first choice first
     * @param servedBy the node that gets this node's connections for it; absent: none does
     * @param reason why none does, with the remedy; else empty
     */
    public record Passed(
            String host,
            int port,
            String kind,
            String rule,
            List<String> nodes,
            Optional<String> servedBy,
            String reason) {}

    /**
     * How this node passes requests on to one entry point of another node.
     *
     * @param scheme {@code https} or {@code http}
     * @param way {@code proxy}: with the visitor's address; {@code headers}: with this node's
     * @param reason why it is not {@code proxy}, with the remedy; else empty
     * @param detour the node by way of which the requests go, where this node has no direct link
     */
    public record Hop(String node, String scheme, String way, String reason, Optional<String> detour) {}

    /**
     * A route of another node that this node refuses, because the hop would not be safe for it.
     *
     * @param node that has it
     * @param reason the cause and its remedies
     */
    public record Refused(String host, String rule, String scheme, String node, String reason) {}

    /**
     * What this node's Traefik leads requests to.
     *
     * @param name of its service in Traefik
     * @param routers that lead to it
     * @param services that visitors reach it by
     */
    public record Application(String name, List<String> routers, List<String> services) {}

    /**
     * A service of services.yaml.
     *
     * @param nodes where it runs by that file
     * @param labelled the nodes that have its host name from labels
     */
    public record Written(String service, List<String> nodes, List<String> labelled) {}

    /**
     * What all nodes serve, because some have it.
     *
     * @param service its name in status and events
     * @param router its name in their Traefiks
     * @param rule which requests it takes
     * @param login whether visitors may meet a login first
     * @param guard {@code login} if they do, {@code other} for a plugin or anything else that may be one; absent: neither
     * @param since when the first of them had it
     * @param nodes that have it
     * @param apart nodes that have another application under the same rule, and get none of its requests
     * @param copies {@code pool} or {@code one-at-a-time}, where labels say so; with the latter the nodes are in the order of their turns
     */
    public record Route(
            String service,
            String router,
            String rule,
            boolean login,
            Optional<String> guard,
            Instant since,
            List<String> nodes,
            List<String> apart,
            Optional<String> copies) {}

    /**
     * A router of this node that the others do not serve.
     *
     * @param reason why
     */
    public record Home(String router, String rule, String reason) {}

    static Discovered discovered(Stages stages) {
        DiscoveryStatus status = stages.discovery().status();
        return new Discovered(
                status.on(),
                status.fault(),
                stages.services().services().values().stream()
                        .flatMap(service -> route(service).stream())
                        .toList(),
                Stream.concat(
                                stages.containers().notReached().stream()
                                        .map(one -> new Home(one.container(), one.label(), one.reason())),
                                status.home().stream().map(home -> new Home(home.router(), home.rule(), home.reason())))
                        .distinct()
                        .toList(),
                status.on() ? applications(stages) : List.of(),
                status.on() ? written(stages) : List.of(),
                status.advice(),
                status.hops().stream()
                        .map(hop -> new Hop(
                                hop.node().value(),
                                hop.scheme().word(),
                                hop.way().word(),
                                hop.reason(),
                                hop.detour().map(NodeName::value)))
                        .toList(),
                status.unserved().stream()
                        .map(one -> new Refused(
                                one.requests().host(),
                                ShownRule.of(one.requests().rule()),
                                one.requests().scheme().word(),
                                one.node().value(),
                                one.reason()))
                        .toList(),
                stages.discovery().passed().stream().map(DiscoveredJson::passed).toList());
    }

    private static Passed passed(PassedName one) {
        return new Passed(
                one.name().host(),
                one.name().port(),
                one.kind().name().toLowerCase(Locale.ROOT),
                one.rule(),
                names(one.nodes()),
                one.servedBy().map(NodeName::value),
                one.reason());
    }

    private static List<Application> applications(Stages stages) {
        NodeName self = stages.services().nameOf(stages.settings().node());
        return stages.discovery().own().stream()
                .flatMap(
                        word -> org.bolabaden.outrider.discovery.Application.of(word, self, stages.services()).stream())
                .map(one -> new Application(one.name(), one.routers(), one.services()))
                .toList();
    }

    private static List<Written> written(Stages stages) {
        return WrittenService.of(
                        stages.registry().running().registry(),
                        stages.discovery().told())
                .stream()
                .map(one -> new Written(one.name(), names(one.nodes()), names(one.labelled())))
                .toList();
    }

    private static List<String> names(Collection<NodeName> nodes) {
        return nodes.stream().map(NodeName::value).toList();
    }

    /** How a service was discovered; empty: it is written down. */
    static Optional<Route> route(Service service) {
        return service.route()
                .map(route -> new Route(
                        service.name().value(),
                        route.router(),
                        ShownRule.of(route.rule()),
                        route.guard() != RouteGuard.NONE,
                        Optional.of(route.guard())
                                .filter(guard -> guard != RouteGuard.NONE)
                                .map(RouteGuard::word),
                        route.since(),
                        service.backends().stream()
                                .map(backend -> backend.node().value())
                                .toList(),
                        route.apart().stream().map(NodeName::value).toList(),
                        Optional.of(route.copies())
                                .filter(said -> said != Copies.UNSAID)
                                .map(Copies::word)));
    }
}
