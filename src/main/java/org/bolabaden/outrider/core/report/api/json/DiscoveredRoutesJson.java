package org.bolabaden.outrider.core.report.api.json;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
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
     * @param reason why the hop does not work, with the remedy; else empty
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

    /** Returns the route of a discovered service, or empty for a service of services.yaml. */
    public static Optional<Route> route(Service service) {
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
