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
record StatusPage(boolean isWell, List<JsonNode> problems, boolean hasMore) {
    private static final List<String> OF_THE_WAY = List.of("hop", "proxy", "socket");

    static StatusPage of(FleetNode node) {
        JsonNode overview = Reports.overview(node);
        return new StatusPage(
                node.outrider().run("status").exit() == 0,
                overview.path("causes")
                        .valueStream()
                        .filter(cause -> !cause.path("condition").asText().equals("well"))
                        .toList(),
                overview.path("more").asInt() > 0);
    }

    /**
     * Among fifty sites, another one may be down by right. So a problem has to name this one.
     *
     * @param wayIsBroken whether a problem of the hop or of a proxy may stand for all sites behind it
     */
    boolean tellsOf(Site site, boolean wayIsBroken) {
        return !isWell
                && (hasMore
                        || problems.stream()
                                .anyMatch(one -> one.toString().contains(site.id())
                                        || (wayIsBroken
                                                && OF_THE_WAY.contains(
                                                        one.path("kind").asText()))));
    }
}
