package org.bolabaden.outrider.report.api.json;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.DiscoveryStatus;
import org.bolabaden.outrider.fleet.discovery.RegistryLabelDrift;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughStatus;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/**
 * The routes that container labels give to the nodes' Traefik instances, as JSON. This is public API: change it only on
 * purpose.
 */
@RegisterForReflection
public final class DiscoveredRoutesJson {
    private DiscoveredRoutesJson() {}

    /**
     * The whole state of discovery on this node.
     *
     * @param fault why this node's Traefik cannot be queried now; its last known routes are still served
     * @param routes the routes that all nodes serve
     * @param atHome the routers of this node's Traefik that other nodes do not serve
     * @param applications this node's applications among those that all nodes serve
     * @param written the http services of services.yaml, with what labels say about the same hosts
     * @param advice settings of this node's Traefik that will cause faults with other nodes, and what to set instead
     * @param hops how this node reaches each entry point of the other nodes
     * @param unserved the routes of other nodes that this node refuses
     * @param passed the names of TCP routers and of hosts with client certificates, which nodes pass through without
     *     ending TLS
     * @param ports the tcp services, by labels and of services.yaml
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
            List<Passed> passed,
            List<Port> ports) {}

    /**
     * A tcp service, which clients reach at the same port of every node.
     *
     * @param labelled true if it comes from the label {@code outrider.tcp}, and false if from services.yaml
     * @param nodes the nodes of its backends; with {@code one-at-a-time}, in the order in which they take over
     * @param copies {@code pool} or {@code one-at-a-time}, if labels say so
     * @param publicPort true if its label or key opens the port at all addresses
     */
    public record Port(
            String service,
            int port,
            boolean publicPort,
            boolean labelled,
            List<String> nodes,
            Optional<String> copies,
            ContainerAccess fromContainers) {}

    /**
     * A host name whose connections are passed through without ending TLS.
     *
     * @param port the entry point's port; 443 stands for the HTTPS entry point
     * @param kind {@code tcp} or {@code client_certificate}
     * @param nodes the nodes that serve the name, this node's first choice first
     * @param servedBy the node that gets this node's connections for the name; absent if none does
     * @param reason why no node gets them, with the remedy; otherwise ""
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
     * @param way {@code proxy}: with the client's address; {@code headers}: with this node's
     * @param reason why it is not {@code proxy}, with the remedy; else empty
     * @param detour the node through which the requests go, if this node has no direct link
     */
    public record Hop(String node, String scheme, String way, String reason, Optional<String> detour) {}

    /**
     * A route of another node that this node refuses, because the hop would not be safe for it.
     *
     * @param node the node that has the route
     * @param reason the cause and its remedies
     */
    public record Refused(String host, String rule, String scheme, String node, String reason) {}

    /**
     * An application to which this node's Traefik sends requests.
     *
     * @param name the name of its service in Traefik
     * @param routers the routers that lead to it
     * @param services Outrider's services through which clients reach it
     */
    public record Application(String name, List<String> routers, List<String> services) {}

    /**
     * A service of services.yaml.
     *
     * @param nodes the nodes on which it runs according to that file
     * @param labelled the nodes that have its host name from labels
     */
    public record Written(String service, List<String> nodes, List<String> labelled) {}

    /**
     * A route that all nodes serve because the labels on some nodes define it.
     *
     * @param service its name in status and events
     * @param router its router's name in the Traefik of those nodes
     * @param rule the rule that selects its requests
     * @param login whether clients may meet a login first
     * @param guard {@code login} for a login, {@code other} for a plugin or anything else that may be one; absent for
     *     neither
     * @param since when the route first appeared on a node
     * @param nodes the nodes that have the route
     * @param apart nodes that run another application under the same rule, and get none of its requests
     * @param copies {@code pool} or {@code one-at-a-time}, if labels say so; with the latter, the nodes are in the
     *     order in which they take over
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
     * A router of this node that the other nodes do not serve.
     *
     * @param reason why it is not shared
     */
    public record Home(String router, String rule, String reason) {}

    public static Discovered discovered(Stages stages) {
        DiscoveryStatus status = stages.discovery().view().status();
        return new Discovered(
                status.on(),
                status.fault(),
                stages.services().services().values().stream()
                        .flatMap(service -> route(service).stream())
                        .toList(),
                Stream.concat(
                                stages.discovery().view().notReached().stream()
                                        .map(one -> new Home(one.container(), one.label(), one.reason())),
                                status.localOnly().stream()
                                        .map(home -> new Home(
                                                home.router(), TraefikRuleRedactor.of(home.rule()), home.reason())))
                        .distinct()
                        .toList(),
                status.on() ? applications(stages) : List.of(),
                status.on() ? written(stages) : List.of(),
                status.remedies(),
                status.hops().stream()
                        .map(hop -> new Hop(
                                hop.node().value(),
                                hop.scheme().word(),
                                hop.kind().word(),
                                hop.reason(),
                                hop.detour().map(NodeName::value)))
                        .toList(),
                status.unserved().stream()
                        .map(one -> new Refused(
                                one.requests().host().text(),
                                TraefikRuleRedactor.of(one.requests().rule()),
                                one.requests().scheme().word(),
                                one.node().value(),
                                one.reason()))
                        .toList(),
                stages.discovery().view().passthrough().stream()
                        .map(DiscoveredRoutesJson::passthrough)
                        .toList(),
                status.on() ? ports(stages) : List.of());
    }

    private static List<Port> ports(Stages stages) {
        ContainerAccessFactory accesses = new ContainerAccessFactory(stages, stages::overview);
        return stages.plan().services().values().stream()
                .map(ServicePlan::service)
                .flatMap(service -> accesses.of(service).stream()
                        .map(access -> new Port(
                                service.name().value(),
                                service.port().orElseThrow(),
                                service.hasPublicPort(),
                                stages.registry()
                                        .running()
                                        .registry()
                                        .service(service.name())
                                        .isEmpty(),
                                names(service.backends().stream()
                                        .map(Backend::node)
                                        .distinct()
                                        .toList()),
                                Optional.of(service.copyPolicy())
                                        .filter(CopyPolicy::isSaid)
                                        .map(CopyPolicy::word),
                                access)))
                .toList();
    }

    private static Passed passthrough(PassthroughStatus status) {
        return new Passed(
                status.name().host(),
                status.name().port(),
                status.kind().name().toLowerCase(Locale.ROOT),
                TraefikRuleRedactor.of(status.rule()),
                names(status.nodes()),
                status.servedBy().map(NodeName::value),
                status.reason());
    }

    private static List<Application> applications(Stages stages) {
        NodeName self = stages.services().nameOf(stages.settings().node());
        return stages.discovery().view().own().stream()
                .flatMap(own ->
                        org.bolabaden.outrider.fleet.discovery.DiscoveredApplication.of(own, self, stages.services())
                                .stream())
                .map(one -> new Application(one.name(), one.routers(), one.services()))
                .toList();
    }

    private static List<Written> written(Stages stages) {
        return RegistryLabelDrift.of(
                        stages.registry().running().registry(),
                        stages.discovery().view().reported())
                .stream()
                .map(one -> new Written(one.name(), names(one.nodes()), names(one.labelled())))
                .toList();
    }

    private static List<String> names(Collection<NodeName> nodes) {
        return nodes.stream().map(NodeName::value).toList();
    }

    /** Returns the route of a discovered service, or empty for a service of services.yaml. */
    static Optional<Route> route(Service service) {
        return service.route()
                .map(route -> new Route(
                        service.name().value(),
                        route.router(),
                        TraefikRuleRedactor.of(route.rule()),
                        route.auth() != AuthMiddlewarePresence.NONE,
                        Optional.of(route.auth())
                                .filter(presence -> presence != AuthMiddlewarePresence.NONE)
                                .map(AuthMiddlewarePresence::word),
                        route.since(),
                        service.backends().stream()
                                .map(backend -> backend.node().value())
                                .toList(),
                        route.apart().stream().map(NodeName::value).toList(),
                        Optional.of(route.copyPolicy())
                                .filter(policy -> policy.isSaid())
                                .map(CopyPolicy::word)));
    }
}
