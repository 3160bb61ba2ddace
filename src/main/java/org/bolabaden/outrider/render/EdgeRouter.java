package org.bolabaden.outrider.render;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.registry.Hops;

/**
 * Requests for a name that containers' labels gave to other nodes: how this node's Traefik sends them on to theirs. At one of
 * its entry points it has three routers for them, by how many nodes a request has come through.
 *
 * @param name of the service; of the second one for a service, over plain HTTP, {@code :http} is behind it
 * @param rule which requests they are: free text, quote it
 * @param priority of the two that send requests on: below every label, or above this node's own while its container is sick,
 *     drained or away
 * @param lowest of the one that sends nothing on: below every label
 * @param entryPoint where they arrive; empty: at all
 * @param tls whether the routers have to ask for TLS
 * @param serverName the name to ask the other nodes for by TLS; empty: they are asked over plain HTTP
 * @param ca the authorities of the nodes' certificates; empty: the system's
 * @param allowed the addresses that are let in, as CIDR; empty: all
 * @param guard priority of the router for visitors whose node does not know the list of addresses that this node's label has; 0: it
 *     has none
 * @param guarded that list
 * @param http2 whether it is HTTP/2 all the way
 * @param balance how requests are spread: {@code leastconn}, for example
 * @param sticky whether a visitor stays with one node
 * @param places who is asked; nobody: all who had it say that they have it no longer
 */
@RegisterForReflection(ignoreNested = false)
public record EdgeRouter(
        String name,
        String rule,
        int priority,
        int lowest,
        String entryPoint,
        boolean tls,
        String serverName,
        String ca,
        List<String> allowed,
        int guard,
        List<String> guarded,
        boolean http2,
        String balance,
        boolean sticky,
        List<Place> places) {
    private static final String FIRST = "Header(`" + Hops.HEADER + "`, `1`)";
    private static final String SECOND = "Header(`" + Hops.HEADER + "`, `" + Hops.LAST + "`)";

    public EdgeRouter {
        allowed = List.copyOf(allowed);
        guarded = List.copyOf(guarded);
        places = List.copyOf(places);
    }

    /** The same way for other requests. */
    EdgeRouter as(String otherName, String otherRule, String asked) {
        return new EdgeRouter(
                otherName,
                otherRule,
                priority,
                lowest,
                entryPoint,
                tls,
                asked,
                ca,
                allowed,
                guard,
                guarded,
                http2,
                balance,
                sticky,
                places);
    }

    /** Another node's Traefik, and its share. */
    public record Place(String url, int weight) {}

    /** The rule of requests that come from visitors, whatever they write into that header: none falls through to another router. */
    public String first() {
        return "(" + rule + ") && !" + FIRST + " && !" + SECOND;
    }

    /** The rule of those that another node sent here, because it believed that this one has it. */
    public String second() {
        return "(" + rule + ") && " + FIRST + (allowed.isEmpty() ? "" : " && " + by(allowed));
    }

    /** The rule of those that go no further: they were sent on twice, or are checks, or came by a node that let in anybody. */
    public String last() {
        return "(" + rule + ") && "
                + (allowed.isEmpty() ? SECOND : "(" + SECOND + " || (" + FIRST + " && !" + by(allowed) + "))");
    }

    /** The rule of those that this node's label must not get. */
    public String unlisted() {
        return "(" + rule + ") && (" + FIRST + " || " + SECOND + ") && !" + by(guarded);
    }

    /** What the other nodes are told of the list that holds here. */
    public String list() {
        return Hops.list(allowed);
    }

    /** The name of the cookie that keeps a visitor with one node: another path of the host has another one. */
    public String cookie() {
        return "outrider_" + Integer.toHexString(name.hashCode());
    }

    private static String by(List<String> allowed) {
        return "Header(`" + Hops.LIST + "`, `" + Hops.list(allowed) + "`)";
    }
}
