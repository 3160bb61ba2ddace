package org.bolabaden.outrider.fleet.routing.reports;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.gone.GoneReport;
import org.bolabaden.outrider.fleet.holder.HolderReport;

/**
 * What this node tells its peers about the names that it has.
 *
 * @param offers its routes and passed names; empty if discovery is off, or its Traefik was never read
 * @param containers its containers with Outrider's own labels
 */
public record LocalRoutingReport(
        Optional<NodeOffers> offers,
        List<PublishedService> containers,
        ClaimAgeReport ages,
        GoneReport gone,
        HolderReport holders) {

    public static final LocalRoutingReport NONE =
            new LocalRoutingReport(Optional.empty(), List.of(), ClaimAgeReport.NONE);

    /** Creates the report of a node that knows of no gone name. */
    public LocalRoutingReport(Optional<NodeOffers> offers, List<PublishedService> containers, ClaimAgeReport ages) {
        this(offers, containers, ages, GoneReport.NONE, HolderReport.EMPTY);
    }
}
