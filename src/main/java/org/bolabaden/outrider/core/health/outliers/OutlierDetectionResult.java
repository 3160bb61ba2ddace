package org.bolabaden.outrider.core.health.outliers;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.weights.PoolWeightAdjustments;
import org.bolabaden.outrider.support.events.Event;

/**
 * What outlier detection has found in clients' results, and asks of the next plan.
 *
 * @param ejected why each backend is out
 * @param shares what the controller of weights asks of each pool in which something is wrong
 * @param countedApart services whose servers each get a service of their own in Traefik, which counts by service alone
 * @param byLoad services whose local backend shares its clients, and whose requests Traefik shall give to the least
 *     busy server
 * @param sharedLately services whose container with Traefik's labels on this node shares its clients, or did so in the
 *     last hours
 */
public record OutlierDetectionResult(
        Map<BackendId, String> ejected,
        Map<ServiceName, PoolWeightAdjustments> shares,
        Set<ServiceName> countedApart,
        Set<ServiceName> byLoad,
        Set<ServiceName> sharedLately) {
    public static final OutlierDetectionResult NONE =
            new OutlierDetectionResult(Map.of(), Map.of(), Set.of(), Set.of(), Set.of());

    public OutlierDetectionResult {
        ejected = Map.copyOf(ejected);
        shares = Map.copyOf(shares);
        countedApart = Set.copyOf(countedApart);
        byLoad = Set.copyOf(byLoad);
        sharedLately = Set.copyOf(sharedLately);
    }

    /** Returns an event for each spillover that has started or ended since the earlier result. */
    Stream<Event> spilloverSince(OutlierDetectionResult before) {
        return Stream.concat(shares.keySet().stream(), before.shares.keySet().stream())
                .distinct()
                .filter(service -> spillover(service).isPresent()
                        != before.spillover(service).isPresent())
                .map(service -> spillover(service)
                        .map(why -> Event.info("spillover_started").reason("the local backend cannot keep up: " + why))
                        .orElseGet(() -> Event.info("spillover_ended")
                                .reason("the local backend is preferred again while it is up"))
                        .service(service));
    }

    /** Returns the service's backends that must keep their load, because the others have refused it. */
    Set<BackendId> kept(ServiceName service) {
        return shares.getOrDefault(service, PoolWeightAdjustments.NONE).kept().keySet();
    }

    private Optional<String> spillover(ServiceName service) {
        return shares.getOrDefault(service, PoolWeightAdjustments.NONE).localShares();
    }
}
