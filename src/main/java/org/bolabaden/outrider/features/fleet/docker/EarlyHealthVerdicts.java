package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The containers whose health check has passed in a redeploy, while Docker still calls them starting. Docker's own first
 * check comes after a whole interval, which is 30 s by default. Its first verdict, or the container's end, ends the early
 * one. Safe for use by several threads.
 */
final class EarlyHealthVerdicts {

    private final Set<String> ids = ConcurrentHashMap.newKeySet();

    void passed(String id) {
        ids.add(id);
    }

    void died(String id) {
        ids.remove(id);
    }

    Set<String> ids() {
        return Set.copyOf(ids);
    }

    /** Makes Docker's list call these containers healthy, and forgets those that are no longer starting. */
    void correct(JsonNode list) {
        for (String id : ids()) {
            list.valueStream()
                    .filter(one -> one.path("Id").asText().equals(id))
                    .filter(one -> ContainerListParser.container(one).health() == Container.Health.STARTING)
                    .findFirst()
                    .ifPresentOrElse(
                            one -> ((ObjectNode) one)
                                    .put("Status", "Up (healthy)")
                                    .remove("Health"),
                            () -> ids.remove(id));
        }
    }
}
