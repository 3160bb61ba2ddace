package org.bolabaden.outrider.damage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** One node's overview, as its status page gets it. */
record Said(JsonNode overview, Map<String, String> conditions) {
    static final Said NOTHING = new Said(MissingNode.getInstance(), Map.of());

    static Said by(FleetNode node) {
        JsonNode page = node.outrider().json("/api/v1/page");
        Map<String, String> conditions = new TreeMap<>();
        page.path("services")
                .forEach(row -> conditions.put(
                        row.path("name").asText(), row.path("condition").asText()));
        page.at("/overview/causes")
                .forEach(cause -> cause.path("down").forEach(name -> conditions.putIfAbsent(name.asText(), "down")));
        return new Said(page.path("overview"), conditions);
    }

    boolean isNothing() {
        return overview.isMissingNode();
    }

    /** Returns true if the node calls that name well, or everything. */
    boolean callsWell(String name) {
        return (of(name).equals("well") || overview.path("condition").asText().equals("well"))
                || overview.path("headline").asText().startsWith("All is well");
    }

    boolean callsDown(String name) {
        return of(name).equals("down");
    }

    boolean callsUnverified(String name) {
        return of(name).equals("unknown")
                && overview.path("causes").findValuesAsText("kind").contains("unverified");
    }

    boolean callsUnmanaged(String name) {
        return overview.path("causes").findValuesAsText("title").contains(name + " is not managed in HAProxy");
    }

    boolean lists(String name) {
        return !of(name).isEmpty();
    }

    /** Returns true if the node has no cause, and waits for no evidence. */
    boolean isCalm() {
        return overview.path("causes").findValuesAsText("condition").stream().allMatch("well"::equals)
                && conditions.keySet().stream().allMatch(name -> of(name).equals("well") || callsUnverified(name));
    }

    private String of(String name) {
        return conditions.getOrDefault(name, "");
    }

    @Override
    public String toString() {
        return isNothing()
                ? "nothing"
                : "«%s» %s %s"
                        .formatted(
                                overview.path("headline").asText(),
                                conditions,
                                overview.path("causes")
                                        .valueStream()
                                        .filter(cause -> !cause.path("condition")
                                                .asText()
                                                .equals("well"))
                                        .map(cause -> cause.path("title").asText() + ": "
                                                + cause.path("why").asText())
                                        .toList());
    }
}
