package org.bolabaden.outrider.cases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * A container of a case, as Docker and Traefik list it.
 *
 * @param ports each as {@code PUBLISHED:INSIDE}
 */
record CaseContainer(NodeName node, String name, Map<String, String> labels, List<String> ports, boolean running) {

    // Labels may spell a key in any case. Traefik's API has one spelling, and lists where a label has commas.
    private static final List<String> LISTS = List.of("entryPoints", "middlewares");

    static CaseContainer of(String place, TraefikConfigTree definition) {
        String[] names = place.split("/", 2);
        Map<String, String> labels = new TreeMap<>();
        definition.at("labels").node().forEachEntry((key, value) -> labels.put(key, value.asText()));
        return new CaseContainer(
                new NodeName(names[0]), names[1], labels, definition.at("ports").texts(), true);
    }

    CaseContainer stopped() {
        return new CaseContainer(node, name, labels, ports, false);
    }

    boolean publishes(int port) {
        return running && ports.stream().anyMatch(pair -> pair.startsWith(port + ":"));
    }

    JsonNode inDocker() {
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("Id", name)
                .put("Image", name)
                .put("State", running ? "running" : "exited")
                .put("Status", running ? "Up 1 minute" : "Exited (1) 1 second ago");
        entry.putArray("Names").add("/" + name);
        labels.forEach(entry.putObject("Labels")::put);
        for (String pair : running ? ports : List.<String>of()) {
            String[] numbers = pair.split(":", 2);
            entry.withArray("Ports")
                    .addObject()
                    .put("PublicPort", Integer.parseInt(numbers[0]))
                    .put("PrivatePort", Integer.parseInt(numbers[1]));
        }

        return entry;
    }

    /** Returns what Traefik's API lists for these containers under {@code http} or {@code tcp}. */
    static ApiConfigParser.Lists inTraefik(List<CaseContainer> all, String protocol) {
        ApiConfigParser.Lists lists =
                new ApiConfigParser.Lists(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (int index = 0; index < all.size(); index++) {
            if (all.get(index).running) {
                all.get(index).addTo(lists, protocol, "172.18.0." + (index + 2) + ":80");
            }
        }
        return lists;
    }

    private void addTo(ApiConfigParser.Lists lists, String protocol, String address) {
        TraefikConfigTree tree = LabelConfigParser.tree(labels).at(protocol);
        tree.at("middlewares")
                .node()
                .forEachEntry((key, value) -> lists.middlewares().add(named(key, value)));
        tree.at("routers")
                .node()
                .forEachEntry((key, value) -> lists.routers().add(router(key, new TraefikConfigTree(value))));
        if (tree.at("routers").exists()) {
            ObjectNode service = named(name, JsonNodeFactory.instance.objectNode());
            boolean http = protocol.equals("http");
            service.withArray("/loadBalancer/servers")
                    .addObject()
                    .put(http ? "url" : "address", http ? "http://" + address : address);
            lists.services().add(service);
        }
    }

    private JsonNode router(String key, TraefikConfigTree written) {
        ObjectNode router = named(key, written.node()).put("service", name);
        for (String list : LISTS) {
            router.remove(list.toLowerCase(Locale.ROOT));
            written.at(list).texts().forEach(router.putArray(list)::add);
        }
        if (written.at("tls").text().equals("true")) {
            router.putObject("tls");
        }
        return router;
    }

    private static ObjectNode named(String key, JsonNode definition) {
        return definition.<ObjectNode>deepCopy().put("name", key + "@docker").put("status", "enabled");
    }
}
