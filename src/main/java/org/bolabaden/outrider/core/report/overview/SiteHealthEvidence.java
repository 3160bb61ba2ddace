package org.bolabaden.outrider.core.report.overview;

import java.util.Map;
import java.util.Set;

/**
 * What is known of the names beyond their checks.
 *
 * @param observations the deciding evidence of each name; one that has none is judged by its checks alone
 * @param contradicted the services against which a handshake or Docker speaks
 * @param updating the names whose containers are being replaced, and whose time for that has not run out
 * @param drained the services that only drained nodes carry
 * @param containers the services that come from containers' labels
 */
record SiteHealthEvidence(
        Map<String, PathObservation> observations,
        Set<String> contradicted,
        Set<String> updating,
        Set<String> drained,
        Set<String> containers) {
    static final SiteHealthEvidence NONE = new SiteHealthEvidence(Map.of(), Set.of(), Set.of(), Set.of(), Set.of());
}
