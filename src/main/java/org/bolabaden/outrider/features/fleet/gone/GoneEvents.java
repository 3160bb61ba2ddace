package org.bolabaden.outrider.features.fleet.gone;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Event;

/**
 * Reports that a name is lost, and how that ends. Only a name that is served again is back; one that was removed or
 * forgotten has events of its own. Immutable and pure.
 *
 * @param outages the services that are down
 * @param ended the services whose removal or forgetting was reported
 * @param events the events of the last step
 */
public record GoneEvents(Map<ServiceName, Outage> outages, Set<ServiceName> ended, List<Event> events) {

    /** The state before the first decision. */
    public static final GoneEvents NONE = new GoneEvents(Map.of(), Set.of(), List.of());

    /**
     * Compose stops a container before it removes or replaces it, so a name is reported as lost only after this time.
     */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /**
     * A service that is down.
     *
     * @param since since when its loss has been worth a report
     * @param reported whether it was reported
     */
    record Outage(GoneService first, Instant since, boolean reported) {}

    /** Returns the state in which the ends of these names were reported. */
    public static GoneEvents knowing(GoneServices goneServices) {
        return new GoneEvents(Map.of(), Set.copyOf(goneServices.ended().keySet()), List.of());
    }

    /**
     * Returns the state after a decision.
     *
     * @param isInFleet the nodes of the fleet
     */
    public GoneEvents after(GoneServicesResult result, Predicate<NodeName> isInFleet, Instant now) {
        GoneServices goneServices = result.goneServices();
        if (goneServices.all().isEmpty() && equals(NONE)) {
            return this;
        }
        List<Event> events = new ArrayList<>();
        Map<ServiceName, Outage> next = new HashMap<>();
        goneServices.down().forEach((service, copies) -> next.put(service, goesOn(service, copies, now, events)));
        Map<ServiceName, GoneService> over = goneServices.ended();
        over.forEach((service, gone) -> {
            if (!ended.contains(service)) {
                events.add(end(gone));
            }
        });
        outages.forEach((service, outage) -> {
            if (next.containsKey(service) || over.containsKey(service)) {
                return;
            }
            if (!result.served().contains(service) && !isReplaced(outage.first(), goneServices)) {
                events.add(lapse(outage.first(), isInFleet));
            } else if (outage.reported()) {
                events.add(Event.info("route_back").service(service).reason("a container serves it again"));
            }
        });
        return new GoneEvents(next, Set.copyOf(over.keySet()), events);
    }

    private static boolean isReplaced(GoneService gone, GoneServices goneServices) {
        return goneServices.all().stream()
                .anyMatch(now -> now.replaced() && now.copy().equals(gone.copy()));
    }

    private Outage goesOn(ServiceName service, List<GoneService> copies, Instant now, List<Event> events) {
        Outage known = outages.getOrDefault(service, new Outage(copies.getFirst(), now, false));
        boolean worthIt = copies.stream().anyMatch(GoneEvents::isWorthAReport);
        boolean due = worthIt
                && !known.reported()
                && Duration.between(known.since(), now).abs().compareTo(GRACE) >= 0;
        if (due) {
            events.add(Event.warn("route_lost")
                    .service(service)
                    .reason(copies.stream()
                            .map(GoneService::sentence)
                            .distinct()
                            .collect(Collectors.joining("; "))));
        }
        return new Outage(copies.getFirst(), worthIt ? known.since() : now, known.reported() || due);
    }

    /** The checks report the backends of a dead node. A passthrough name has no checks. */
    private static boolean isWorthAReport(GoneService gone) {
        GoneReason reason = gone.note().reason();
        return !gone.drained()
                && reason != GoneReason.STOPPING
                && (reason != GoneReason.NODE_DEAD || gone.name().kind() == RouteClaimKey.Kind.PASSED);
    }

    private static Event end(GoneService gone) {
        return gone.forgotten()
                ? Event.info("route_forgotten")
                        .service(gone.service())
                        .reason("it is still down, and 'outrider forget' has cleared the alert")
                : Event.info("route_removed").service(gone.service()).reason(gone.sentence());
    }

    private static Event lapse(GoneService gone, Predicate<NodeName> isInFleet) {
        String why = isInFleet.test(gone.node())
                ? gone.node() + " no longer reports it as missing; last known state: " + gone.sentence()
                : gone.node() + " has left the fleet";
        return Event.info("route_forgotten")
                .service(gone.service())
                .reason("the service has not come back, and " + why);
    }
}
