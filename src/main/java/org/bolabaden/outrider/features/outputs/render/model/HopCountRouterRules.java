package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.ClientIpRequirements;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.routes.HopSecrets;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The rules of the routers for one discovered route, by the {@link HopHeaders} that a request has made. Each request
 * that the route takes matches exactly one of {@link #first}, {@link #second} and {@link #last}, whatever a client
 * writes into the headers.
 *
 * <p>A hop counts only if the request {@linkplain #fromNode looks like a node's}. That test is wide, so that a node
 * with a mark that is not known yet still meets the limit of hops and the access control. To pass it gains a client
 * nothing but a refusal: the one thing that a hop opens, a container that is passed over, takes a known mark
 * ({@link #forged}).
 *
 * @param rule the route's own rule
 * @param except rules of requests that belong to other routes
 * @param hosts the hosts that it takes; more than one where routes share their routers
 * @param terms what the route's owners require about the client's address in requests from other nodes
 * @param guard the same requirements of this node's own container; empty if it has none
 * @param peers the addresses of the other nodes
 * @param marks the marks of the nodes' requests
 * @param inTurn the mark of the node whose copy has the turn, while this node's copy stands by for it
 */
@RegisterForReflection
public record HopCountRouterRules(
        String rule,
        List<String> except,
        List<String> hosts,
        ClientIpRequirements terms,
        Optional<HopRouterSettings.Guard> guard,
        List<String> peers,
        HopSecrets marks,
        Optional<HopSecret> inTurn) {
    static final String ONCE = header(HopHeaders.HEADER, HopHeaders.FIRST);
    static final String TWICE = header(HopHeaders.HEADER, HopHeaders.LAST);
    private static final String HOPPED = "(" + ONCE + " || " + TWICE + ")";

    public HopCountRouterRules {
        except = List.copyOf(except);
        hosts = List.copyOf(hosts);
        peers = List.copyOf(peers);
    }

    /** The rule for requests that come from clients, or whose hops were counted for another host. */
    public String first() {
        return "(" + taken() + ") && !(" + HOPPED + " && " + counted() + ")";
    }

    /** The rule for requests that another node sent here because it believed that this node has the container. */
    public String second() {
        return "(" + taken() + ") && " + ONCE + " && " + counted() + (terms.matter() ? " && " + accepted(terms) : "")
                + handedOver().map(sender -> " && !" + sender).orElse("");
    }

    /**
     * The Traefik rule for requests that must not be forwarded again: health checks, requests that have made two hops,
     * those that the copy in turn has {@linkplain #handedOver handed over}, and those from a node that did not pass on
     * or check the client's address as the route requires.
     */
    public String last() {
        String early = Stream.concat(
                        terms.matter() ? Stream.of("!" + accepted(terms)) : Stream.empty(), handedOver().stream())
                .map(condition -> " || (" + ONCE + " && " + condition + ")")
                .collect(Collectors.joining());
        String ended = early.isEmpty() ? TWICE : "(" + TWICE + early + ")";
        return "(" + taken() + ") && " + ended + " && " + counted();
    }

    /**
     * Returns the Traefik condition that a request comes from the node whose copy has the turn. That node passes
     * requests on only when its copy has stopped, and knows so before this node does. Sent back, they would have no hop
     * left, and get 418.
     */
    private Optional<String> handedOver() {
        return inTurn.map(mark -> sentBy(mark, peers));
    }

    /** Returns the Traefik condition that the node with that mark has sent a request, by either hop. */
    static String sentBy(HopSecret mark, List<String> peers) {
        return "(" + header(HopHeaders.SECRET, mark.header())
                + (peers.isEmpty() ? "" : " || (" + header(HopHeaders.NODE, mark.tag()) + " && " + from(peers) + ")")
                + ")";
    }

    /**
     * The rule for requests that must not reach the router of this node's own container, because it would take the
     * sending node's address for the client's.
     */
    public String refused() {
        return guard.map(own -> "(" + rule + ") && " + HOPPED + " && " + counted() + " && !" + accepted(own.terms())
                        + without(own.except()))
                .orElse("");
    }

    /** The rule for those requests of {@link #last} that only claim to be a node's; empty if that cannot be told. */
    String forged() {
        if (!marks.areWhole()) {
            return "";
        }
        return last() + " && !"
                + any(Stream.concat(
                        marks.all().stream().map(mark -> header(HopHeaders.SECRET, mark.header())), fromPeers()));
    }

    /** Returns the route's Traefik rule, narrowed to exclude the requests that belong to other routes. */
    String taken() {
        return rule + without(except);
    }

    private static String without(List<String> rules) {
        return rules.stream().map(other -> " && !(" + other + ")").collect(Collectors.joining());
    }

    /**
     * The host for which a request's hops are counted, sent in the header {@link HopHeaders#FOR}. It is empty for a
     * pattern, and if several hosts share the routers, which then remove the header.
     */
    public String host() {
        return hosts.size() == 1 && !new ClaimedHost(hosts.getFirst()).isPattern() ? hosts.getFirst() : "";
    }

    /**
     * Returns the Traefik condition that a request's hop count applies to this route: the request is a node's, and
     * X-Outrider-For names one of the route's hosts or is absent.
     */
    private String counted() {
        String named = !host().isEmpty()
                ? header(HopHeaders.FOR, host())
                : hosts.stream()
                        .map(ClaimedHost::new)
                        .map(one -> (one.isPattern() ? ".+[.]" : "") + ProxyConfigQuoting.regex(one.domain()))
                        .collect(Collectors.joining("|", "HeaderRegexp(`" + HopHeaders.FOR + "`, `^(", ")$`)"));
        return "(" + named + " || !HeaderRegexp(`" + HopHeaders.FOR + "`, `.`))"
                + (marks.areWhole() ? " && " + fromNode() : "");
    }

    /** Returns the Traefik condition that a request has some node's mark, or the tag or the address of a known node. */
    private String fromNode() {
        String tags = marks.all().stream().map(HopSecret::tag).collect(Collectors.joining("|"));
        return any(Stream.concat(
                Stream.of(
                        "HeaderRegexp(`" + HopHeaders.SECRET + "`, `^" + HopHeaders.SECRET_PREFIX + "`)",
                        "HeaderRegexp(`" + HopHeaders.NODE + "`, `^(" + tags + ")$`)"),
                fromPeers()));
    }

    private Stream<String> fromPeers() {
        return peers.stream().map(HopCountRouterRules::clientIp);
    }

    /**
     * Returns the Traefik condition for accepting a request from another node on a route that depends on the client's
     * address. X-Outrider-List must say that the sender passed on or checked that address, and must fit the client
     * address that Traefik sees.
     *
     * <p>Traefik ignores the PROXY header and X-Forwarded-For of a sender that it does not trust, as when NAT changes
     * the sender's address. So the condition fails if X-Outrider-List announces a public address and Traefik sees a
     * private one, or announces a client's and Traefik sees a node's.
     */
    private String accepted(ClientIpRequirements desired) {
        List<String> notPublic = Stream.concat(
                        AddressRange.PRIVATE.stream(),
                        peers.stream()
                                .filter(peer ->
                                        !AddressRange.areWith(InetAddress.ofLiteral(peer), AddressRange.PRIVATE)))
                .toList();
        return Stream.of(
                        byHeaders(desired),
                        header(HopHeaders.LIST, HopHeaders.OF_NODE),
                        "(" + header(HopHeaders.LIST, HopHeaders.OF_CLIENT) + " && !" + from(notPublic) + ")",
                        "(" + header(HopHeaders.LIST, HopHeaders.OF_PRIVATE)
                                + (peers.isEmpty() ? "" : " && !" + from(peers)) + ")")
                .distinct()
                .collect(Collectors.joining(" || ", "(", ")"));
    }

    private String byHeaders(ClientIpRequirements desired) {
        String ticket = desired.listHeader().isEmpty()
                ? "!HeaderRegexp(`" + HopHeaders.LIST + "`, `.`)"
                : header(HopHeaders.LIST, desired.listHeader());
        return desired.forwarded() && !peers.isEmpty() ? "(" + ticket + " && " + from(peers) + ")" : ticket;
    }

    private static String from(List<String> ranges) {
        return any(ranges.stream().map(HopCountRouterRules::clientIp));
    }

    private static String clientIp(String range) {
        return "ClientIP(`" + range + "`)";
    }

    private static String any(Stream<String> conditions) {
        return conditions.collect(Collectors.joining(" || ", "(", ")"));
    }

    static String header(String name, String value) {
        return "Header(`" + name + "`, `" + value + "`)";
    }
}
