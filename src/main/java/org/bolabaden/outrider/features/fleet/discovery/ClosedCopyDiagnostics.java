package org.bolabaden.outrider.features.fleet.discovery;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.services.FleetWideRoute;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;

/** Reports the copies and the entry point that are closed because another node's has stricter access control. Pure. */
record ClosedCopyDiagnostics(ConfigWithDiscoveredServices discovered) {

    Stream<Cause> causes() {
        return Stream.concat(closed().map(refusal -> cause(refusal)), detour().stream());
    }

    private Optional<Cause> detour() {
        NodeName self = discovered.self();
        return discovered
                .shared()
                .registry()
                .hopConfig()
                .detour()
                .map(detour -> Cause.of(
                        CauseKind.GUARDS,
                        "entry point " + self,
                        "the clients of " + self + " must enter at " + detour.via(),
                        detour.reason(self),
                        detour.remedy()));
    }

    /** Returns a warning for each copy that was not closed before. */
    Stream<Event> eventsSince(ClosedCopyDiagnostics before) {
        List<String> known = before.closed().map(ClosedCopyDiagnostics::subject).toList();
        return closed().filter(refusal -> !known.contains(subject(refusal)))
                .map(refusal -> Event.warn("route_guards_differ")
                        .service(service(refusal.claim()))
                        .reason(title(refusal.claim()) + ": " + refusal.reason()));
    }

    private Stream<RejectedHostNameClaim> closed() {
        return discovered.shared().refused().stream()
                .filter(refusal -> refusal.isLessProtected()
                        && !discovered.input().nodes().isDead(refusal.claim().node()));
    }

    private Cause cause(RejectedHostNameClaim refusal) {
        RouteClaim claim = refusal.claim();
        boolean down = refusal.kind() == RejectedHostNameClaim.Kind.GUARDED
                && route(claim).isEmpty()
                && !claim.isPassthrough()
                && refusal.holder().filter(RouteClaim::isPassthrough).isEmpty();
        return Cause.of(CauseKind.GUARDS, subject(refusal), title(claim), refusal.reason(), refusal.howToKeepOpen())
                .as(down ? Condition.DOWN : Condition.TROUBLE, down ? List.of(service(claim)) : List.of())
                .effect(down ? "no other copy may serve" : "")
                .aboutService(service(claim));
    }

    private static String subject(RejectedHostNameClaim refusal) {
        return refusal.claim().id() + " " + refusal.claim().node();
    }

    private static String title(RouteClaim claim) {
        return "the copy of " + claim.host() + " on " + claim.node() + " is closed";
    }

    private String service(RouteClaim claim) {
        return route(claim)
                .map(route -> route.name().value())
                .orElse(claim.host().sample());
    }

    /** Returns the route that gets the copy's requests. */
    private Optional<FleetWideRoute> route(RouteClaim claim) {
        List<FleetWideRoute> ofHost = discovered.shared().routes().stream()
                .filter(route -> route.route().host().equals(claim.host()))
                .toList();
        return ofHost.stream()
                .filter(route -> route.route().rule().equals(claim.requests().rule()))
                .findFirst()
                .or(() -> ofHost.stream().findFirst());
    }
}
