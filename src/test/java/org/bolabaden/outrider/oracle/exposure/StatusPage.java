package org.bolabaden.outrider.oracle.exposure;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;

/**
 * What a node's owner is told.
 *
 * @param isWell whether {@code outrider status} exits with 0
 * @param problems the causes that are more than a note
 * @param hasMore whether there are more causes than the API lists
 */
record StatusPage(boolean isWell, List<String> problems, boolean hasMore) {
    static StatusPage of(FleetNode node) {
        JsonNode overview = Reports.overview(node);
        return new StatusPage(
                node.outrider().run("status").exit() == 0,
                overview.path("causes")
                        .valueStream()
                        .filter(cause -> !cause.path("condition").asText().equals("well"))
                        .map(JsonNode::toString)
                        .toList(),
                overview.path("more").asInt() > 0);
    }

    /** Among fifty sites, another one may be down by right. So a problem has to name this one, or a proxy that is dead. */
    boolean tellsOf(Site site, boolean haproxyIsDead) {
        return !isWell
                && (hasMore
                        || problems.stream()
                                .anyMatch(
                                        one -> one.contains(site.id()) || (haproxyIsDead && one.contains("HAProxy"))));
    }
}
