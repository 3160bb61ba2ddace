package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Draws the service of a router, and puts its definition into the container's labels. */
record Services(Dice dice, Installation installation, Middlewares middlewares) {
    /**
     * Returns the service's name. Its server is a container of that name too, so a response tells which service was
     * asked.
     */
    String next(String name, ObjectNode container) {
        if (!dice.chance(12)) {
            return define(name, loadBalancer(name), container);
        }
        String inner = define(name + "-inner", loadBalancer(name), container);
        String form = dice.pick(
                "weighted: {services: [{name: %s, weight: 3}]}",
                "weighted: {services: [{name: %s, weight: 1}, {name: %1$s, weight: 2}]}", "mirroring: {service: %s}");
        return define(name, Yaml.read(form, inner), container);
    }

    private JsonNode loadBalancer(String name) {
        String more = dice.chance(15) ? dice.pick("sticky: {cookie: {name: seat}}, ", "passHostHeader: false, ") : "";
        return Yaml.read("loadBalancer: {%sservers: [{url: 'container://%s'}]}", more, name);
    }

    private String define(String name, JsonNode service, ObjectNode container) {
        if (installation.isAtLeast("3.7") && dice.chance(15)) {
            middlewares.addTo((ObjectNode) service, name + "-s", container);
        }
        container.withObjectProperty("services").set(name, service);
        return name;
    }
}
