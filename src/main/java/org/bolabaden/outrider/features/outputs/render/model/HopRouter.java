package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;

/**
 * How this node's Traefik passes on the requests of a discovered route, at one entry point. There are three routers for
 * it, by the number of hops that a request has made, and a fourth where this node's own label depends on the client's
 * address.
 *
 * @param name the service's name, with {@code :http} appended for the plain routers of a service that has HTTPS too
 * @param priority the priority of the two routers that pass requests on: below every label, or above this node's own
 *     while its container is sick, drained or away
 * @param lowest the priority of the router that passes nothing on: below every label
 * @param entryPoint where the requests arrive
 * @param tls whether the routers have to ask for TLS
 * @param options the name of their TLS options; empty: the default
 * @param form how their rules spell the hosts
 * @param serverName the name to ask the other nodes for by TLS; empty: Traefik sends the requests on without TLS
 * @param ca the file with the CAs of the nodes' certificates; empty: the system's
 * @param to the destination that Traefik names to HAProxy on the PROXY hop; empty: the hop is by headers
 * @param http2 whether the owner is asked by HTTP/2
 * @param balance how requests are spread: {@code leastconn}, for example
 * @param sticky whether Traefik keeps a client with one node
 * @param sessions the router that does so on the PROXY hop while this node's own container serves
 * @param webSockets the router for the WebSockets of this node's own container, while that has the turn
 * @param share the router that spreads the clients of this node's own container over all copies, while that is busy
 * @param dead whether all nodes that have the container are dead, so that a client is not kept waiting for them
 * @param places where Traefik sends the requests; empty: no other node has the container
 */
@RegisterForReflection(ignoreNested = false)
public record HopRouter(
        String name,
        HopCountRouterRules rules,
        int priority,
        int lowest,
        String entryPoint,
        boolean tls,
        String options,
        TlsHostMatcherSyntax form,
        String serverName,
        String ca,
        String to,
        boolean http2,
        String balance,
        boolean sticky,
        StickyRouter sessions,
        WebSocketRouter webSockets,
        SpilloverRouter share,
        boolean dead,
        List<Place> places) {

    public HopRouter {
        places = List.copyOf(places);
    }

    /**
     * A server to which Traefik sends a route's requests, and its weight: another node's Traefik, or this node's
     * HAProxy. It has a name only while Traefik counts its requests separately.
     */
    public record Place(String url, int weight, String name) {}

    /** Whether each destination has a service of its own in Traefik, so that its requests are counted separately. */
    public boolean apart() {
        return places.size() > 1 && !places.getFirst().name().isEmpty();
    }

    /**
     * Groups the route's servers into Traefik load balancers: one for each if their requests are counted separately,
     * else one for all.
     */
    public List<List<Place>> balancers() {
        return apart() ? places.stream().map(List::of).toList() : List.of(places);
    }

    /** Returns a copy of this router with another name, rule, hosts and TLS server name, and the same destinations. */
    HopRouter as(String otherName, String otherRule, List<String> hosts, String asked) {
        HopCountRouterRules other = new HopCountRouterRules(
                otherRule,
                rules.except(),
                hosts,
                rules.terms(),
                rules.guard(),
                rules.peers(),
                rules.marks(),
                rules.inTurn());
        return new HopRouter(
                otherName,
                other,
                priority,
                lowest,
                entryPoint,
                tls,
                options,
                form,
                asked,
                ca,
                to,
                http2,
                balance,
                sticky,
                sessions,
                webSockets,
                share,
                dead,
                places);
    }

    /** The rule of the route's requests. It is free text, so a template must quote it. */
    public String rule() {
        return rules.taken();
    }

    /** The address ranges that this node admits before the hop: the owner's. Empty admits all. */
    public List<String> allowed() {

        return to.isEmpty() ? rules.terms().allowed() : List.of();
    }

    /** The header value that tells the next node how the client's address was handled; empty if none is sent. */
    public String list() {
        return to.isEmpty() ? HopHeaders.list(allowed()) : HopHeaders.OF_CLIENT;
    }

    /**
     * The priority of the router that keeps other nodes' requests from the local container if it would take the
     * node's address for the client's; 0 if there is no such router.
     */
    public int guard() {
        return rules.guard().map(HopRouterSettings.Guard::priority).orElse(0);
    }

    /**
     * The rule of the router that keeps a forged last hop from this node's container while that is passed over; empty
     * if there is no such router. It is free text, so a template must quote it.
     */
    public String forged() {
        return priority == lowest ? "" : rules.forged();
    }

    /** The address ranges that the labels of this node's own container let in. */
    public List<String> guarded() {
        return rules.guard().map(own -> own.terms().allowed()).orElse(List.of());
    }

    /** The name of the cookie that keeps a client with one node. Each route of a host has its own. */
    public String cookie() {
        return cookieOf(name);
    }

    /** The rule of the {@link StickyRouter}. It is free text, so a template must quote it. */
    public String withoutOwnCookie() {
        return rules.first() + " && !HeaderRegexp(`Cookie`, `" + sessions.ownCookie() + "`)";
    }

    /** The rule of the {@link WebSocketRouter}. It is free text, so a template must quote it. */
    public String upgrading() {
        return rules.first() + " && HeaderRegexp(`Upgrade`, `(?i)^websocket$`)";
    }

    /**
     * The rule of the {@link SpilloverRouter}. A WebSocket would outlast the peak, so it stays on the direct path. The
     * rule is free text, so a template must quote it.
     */
    public String withoutUpgrade() {
        return rules.first() + " && !HeaderRegexp(`Upgrade`, `(?i)^websocket$`)";
    }

    static String cookieOf(String router) {
        return "outrider_" + Integer.toHexString(router.hashCode());
    }

    /** Describes the router without {@link #to}, which contains the secret key of the PROXY hop. */
    @Override
    public String toString() {
        return name + " to " + places;
    }
}
