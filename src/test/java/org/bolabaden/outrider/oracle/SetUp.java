package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.fleet.FleetNode;

/**
 * A few containers that belong together, and the requests to try on them.
 *
 * @param id such as s00017; all its host names, routers, services and middlewares begin with it, so a fleet can have many set-ups
 * @param containers by name: {@code nodes} (numbers; without it, every node) and Traefik's {@code routers}, {@code middlewares} and
 *     {@code services}. A server's URL is {@code container://NAME}
 */
record SetUp(String id, JsonNode containers, List<Probe> probes) {
    private static final List<String> SECTIONS = List.of("routers", "middlewares", "services");
    private static final Pattern SERVER = Pattern.compile("container://([\\w-]+)");

    /** All have one length: a rule's length is its default priority. */
    static String id(int number) {
        return "s%05d".formatted(number);
    }

    /** The file of labels for that host, with those containers of the set-ups that it runs. */
    static String labels(List<SetUp> setUps, FleetNode host, Predicate<JsonNode> runs) {
        ObjectNode file = Yaml.object();
        setUps.stream()
                .flatMap(setUp -> setUp.containers.valueStream())
                .filter(runs)
                .forEach(container -> SECTIONS.stream()
                        .filter(container::has)
                        .forEach(section ->
                                file.withObject("/http/" + section).setAll((ObjectNode) container.get(section))));
        setUps.stream()
                .flatMap(setUp -> setUp.containers.valueStream())
                .filter(runs)
                .forEach(container -> PassedSetUps.addLabels(container, host, file));
        return SERVER.matcher(Yaml.write(file)).replaceAll(server -> host.container(server.group(1)));
    }

    static boolean runsOn(JsonNode container, int node) {
        return !container.has("nodes") || container.get("nodes").valueStream().anyMatch(one -> one.asInt() == node);
    }

    /** The numbers of the nodes that have that router. */
    List<Integer> owners(String router) {
        return IntStream.rangeClosed(1, 3)
                .filter(node -> containers
                        .valueStream()
                        .anyMatch(container -> container.path("routers").has(router) && runsOn(container, node)))
                .boxed()
                .toList();
    }

    /** The routers that name a host, and that some node lacks. */
    List<String> routes() {
        return containers
                .valueStream()
                .filter(container -> container.has("nodes"))
                .flatMap(container -> container.path("routers").propertyStream())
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
