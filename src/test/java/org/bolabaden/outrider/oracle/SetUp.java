package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A few containers that belong together, and the requests to try on them.
 *
 * @param id such as s00017; all its host names, routers, services and middlewares begin with it, so a fleet can have
 *     many set-ups
 * @param containers by name: {@code nodes} (numbers; without it, every node) and Traefik's {@code routers},
 *     {@code middlewares} and {@code services}. Those for TCP stand under {@code tcp}. {@link Labels} says how a server
 *     is written, and {@link Patterns} has the keys for patterns and for services.yaml
 */
record SetUp(String id, JsonNode containers, List<Probe> probes) {
    /** All have one length: a rule's length is its default priority. */
    static String id(int number) {
        return "s%05d".formatted(number);
    }

    static boolean runsOn(JsonNode container, int node) {
        return !container.has("nodes") || container.get("nodes").valueStream().anyMatch(one -> one.asInt() == node);
    }

    /** The numbers of the nodes that have that router. */
    List<Integer> owners(String router) {
        return nodesWith(container -> container.path("routers").has(router)
                || container.at("/tcp/routers").has(router));
    }

    /** The numbers of the nodes with a container that names the host, unless all nodes have that container. */
    List<Integer> nodesNaming(String host) {
        return nodesWith(
                container -> container.has("nodes") && container.toString().contains("`" + host + "`"));
    }

    private List<Integer> nodesWith(Predicate<JsonNode> wanted) {
        return IntStream.rangeClosed(1, 3)
                .filter(node -> containers.valueStream().filter(wanted).anyMatch(container -> runsOn(container, node)))
                .boxed()
                .toList();
    }

    /** The router of that name, or a missing node. */
    JsonNode router(String name) {
        return containers.findValues("routers").stream()
                .filter(routers -> routers.has(name))
                .map(routers -> routers.get(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Whether the router's container has a sticky service. */
    boolean isSticky(String router) {
        return containers
                .valueStream()
                .anyMatch(container -> container.path("routers").has(router) && container.findValue("sticky") != null);
    }

    boolean hasTcpRouter(String name) {
        return containers
                .valueStream()
                .anyMatch(container -> container.at("/tcp/routers").has(name));
    }

    /** Whether an HTTP router for that host asks for a client certificate. */
    boolean asksForCertificate(String host) {
        return containers
                .valueStream()
                .flatMap(container -> container.path("routers").valueStream())
                .anyMatch(router -> router.path("rule").asText().contains("`" + host + "`")
                        && router.at("/tls/options").asText().equals("visitors@file"));
    }

    /** Whether the HTTP routers for that host differ in their TLS settings. */
    boolean differsInTlsOptions(String host) {
        return containers
                        .valueStream()
                        .flatMap(container -> container.path("routers").valueStream())
                        .filter(router -> router.path("rule").asText().contains(host))
                        .map(router -> router.path("tls").toString())
                        .distinct()
                        .count()
                > 1;
    }

    /** The routers for HTTP and TCP that name a host, and that some node lacks. */
    List<String> routes() {
        return containers
                .valueStream()
                .filter(container -> container.has("nodes"))
                .flatMap(container -> container.findValues("routers").stream())
                .flatMap(JsonNode::propertyStream)
                .filter(router -> !router.getValue().has("parentRefs"))
                .map(Map.Entry::getKey)
                .toList();
    }

    SetUp asking(List<Probe> others) {
        return new SetUp(id, containers, others);
    }

    /** The same under names that no node has seen. */
    SetUp renamed(String other) {
        try {
            return Yaml.MAPPER.readValue(Yaml.write(this).replace(id, other), SetUp.class);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public String toString() {
        return containers
                .propertyStream()
                .map(container -> "  " + container.getKey() + ": " + container.getValue())
                .collect(Collectors.joining("\n"));
    }
}
