package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.fleet.Fleet;
import org.bolabaden.outrider.fleet.FleetNode;

/**
 * What the three nodes say at {@code /api/v1/discovered}. Nodes are counted from 1.
 *
 * @param names of the nodes
 */
record Discovered(List<String> names, List<JsonNode> answers) {
    private static final Pattern HOST = Pattern.compile("s\\d{5}[a-z]\\.example\\.org");

    static Discovered of(Fleet fleet) {
        return new Discovered(
                fleet.nodes().stream().map(FleetNode::name).toList(),
                fleet.nodes().stream()
                        .map(node -> node.outrider().json("/api/v1/discovered"))
                        .toList());
    }

    /** Why the node does not serve that router of another node for that host, if a node says so. */
    Optional<String> whyNotAt(int node, SetUp setUp, String router, String host) {
        List<Integer> owners = setUp.owners(router);
        if (owners.isEmpty() || owners.contains(node)) {
            return Optional.empty();
        }
        List<Optional<String>> reasons = owners.stream()
                .map(owner -> atHome(owner, router)
                        .or(() -> unserved(node, owner, host))
                        .or(() -> apart(node, owner, host)))
                .toList();
        return reasons.stream().allMatch(Optional::isPresent) ? reasons.getFirst() : Optional.empty();
    }

    /** Why not all nodes serve that router; empty if they do. */
    Optional<String> whyNotShared(SetUp setUp, String router) {
        String rule = ruleOf(setUp, router);
        return HOST.matcher(rule)
                .results()
                .flatMap(host -> IntStream.rangeClosed(1, 3)
                        .mapToObj(node ->
                                whyNotAt(node, setUp, router, host.group()).or(() -> whyNotPassed(node, host.group()))))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Why the node does not pass that host through to its owner, if it says so. */
    Optional<String> whyNotPassed(int node, String host) {
        return reason(
                node,
                "passed",
                entry -> entry.path("host").asText().equals(host)
                        && !entry.path("reason").asText().isEmpty());
    }

    /** Whether the node has proven the PROXY hop to the owner's entry point for that scheme. */
    boolean goesByProxy(int node, int owner, String scheme) {
        return reason(
                        node,
                        "hops",
                        hop -> hop.path("node").asText().equals(names.get(owner - 1))
                                && hop.path("scheme").asText().equals(scheme)
                                && hop.path("way").asText().equals("proxy"))
                .isPresent();
    }

    private static String ruleOf(SetUp setUp, String router) {
        return setUp.containers()
                .valueStream()
                .map(container ->
                        container.path("routers").path(router).path("rule").asText())
                .collect(Collectors.joining());
    }

    private Optional<String> atHome(int owner, String router) {
        return reason(
                owner,
                "at_home",
                entry -> RouterLog.routerIn(entry.path("router").asText()).equals(router));
    }

    private Optional<String> unserved(int node, int owner, String host) {
        return reason(
                node,
                "unserved",
                entry -> entry.path("host").asText().equals(host)
                        && entry.path("node").asText().equals(names.get(owner - 1)));
    }

    private Optional<String> apart(int node, int owner, String host) {
        return reason(
                        node,
                        "routes",
                        route -> route.path("rule").asText().contains(host)
                                && route.path("apart").toString().contains(names.get(owner - 1)))
                .map(_ -> "another node has another application under the same rule");
    }

    private Optional<String> reason(int node, String list, Predicate<JsonNode> fits) {
        return answers.get(node - 1)
                .path(list)
                .valueStream()
                .filter(fits)
                .map(entry -> entry.path("reason").asText())
                .findFirst();
    }
}
