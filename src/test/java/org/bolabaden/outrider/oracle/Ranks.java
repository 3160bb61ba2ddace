package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Changes a drawn set-up so that the order of its routers is hard to keep: priorities without room between them, and
 * catch-alls.
 */
record Ranks(Dice dice, Installation installation) {
    private static final List<List<Integer>> NEIGHBOURS =
            List.of(List.of(1, 2, 3), List.of(2, 3, 4), List.of(10, 11, 12), List.of(-2, -1, 1, 2), List.of(4, 6, 7));

    void change(String id, List<String> hosts, ObjectNode containers) {
        if (dice.chance(40)) {
            List<Integer> priorities = dice.pick(NEIGHBOURS);
            containers.forEach(container -> rank(container.path("routers"), priorities));
        }
        if (installation.has(Trait.CATCH_ALLS_THAT_NAME_A_HOST) && dice.chance(35)) {
            containers.set(id + "-rest", catchAll(id, dice.pick(hosts)));
        }
    }

    /** A router's double for plain HTTP keeps that router's priority. */
    private void rank(JsonNode routers, List<Integer> priorities) {
        routers.forEachEntry((name, router) -> {
            if (!router.has("parentRefs")) {
                JsonNode original = routers.path(name.replace("-http", ""));
                int priority =
                        name.endsWith("-http") ? original.path("priority").asInt() : dice.pick(priorities);
                ((ObjectNode) router).put("priority", priority);
            }
        });
    }

    /**
     * On every node, as people write it for their bare domain. It takes all hosts but those of the fleet's other
     * set-ups. The catch-alls of several set-ups meet at alder, birch and cedar, where Traefik would break a tie by
     * chance. So only one service takes those.
     */
    private JsonNode catchAll(String id, String host) {
        int priority = dice.pick(List.of(1, 1, 1, 2, -1));
        String service = dice.pick("noop@internal", "fallback@file");
        return Yaml.read(
                "routers: {%s-r01: {rule: 'Host(`%s`) || HostRegexp(`^(%1$s|[^%s])`)', priority: %d, service: %s,"
                        + " entryPoints: [websecure], tls: {}%s}}",
                id,
                host,
                service.equals("fallback@file") ? "s" : "abcs",
                priority,
                service,
                installation.has(Trait.OLD_RULE_SYNTAX) ? ", ruleSyntax: v3" : "");
    }
}
