package org.bolabaden.outrider.report.frontdoor;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.report.frontdoor.RequestPath.Trait;
import org.bolabaden.outrider.support.names.Endpoint;

/** The reasons to ask on a route, from the weakest to the strongest. Each has its requests, which are sent until one fails. Pure. */
enum ProbeTrigger {
    /** The last probe is a minute old. */
    REST,
    /** An operator wants to know. */
    EXPLAIN,
    /** The route is new, or something on it has changed. */
    CHANGE,
    /** A bouncer or auth server refuses all visitors, or is not known to let the probe pass. */
    GUARD,
    /** Visitors fail. */
    DOUBT,
    /** Most visitors fail, so a health path that passes proves nothing. */
    SECOND_OPINION;

    boolean isOfVisitors() {
        return compareTo(DOUBT) >= 0;
    }

    /**
     * Returns the requests in their order.
     *
     * @param throughLogin whether a login may see a request that visitors' failures have brought on
     */
    List<FrontDoorProbe> requests(RequestPath way, Optional<FrontDoorProbe> atProxy, boolean throughLogin) {
        return Stream.of(
                        way.atContainer(),
                        atProxy.flatMap(visit -> atProxy(way, visit, throughLogin)),
                        way.application().frontPage().filter(_ -> this == SECOND_OPINION))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<FrontDoorProbe> withoutWaking(RequestPath way, FrontDoorProbe visit) {
        if (!way.is(Trait.SHIELDED) || !visit.terms().awake().isEmpty()) {
            return Optional.of(visit);
        }
        List<Endpoint> ports =
                way.application().containers().stream().map(FrontDoorProbe::address).toList();
        return ports.isEmpty() ? Optional.empty() : Optional.of(visit.ifOpen(ports));
    }

    private Optional<FrontDoorProbe> atProxy(RequestPath way, FrontDoorProbe visit, boolean throughLogin) {
        if (isOfVisitors() && throughLogin) {
            return Optional.of(visit.ifOpen(List.of()));
        }
        if (this == GUARD) {
            return withoutWaking(way, visit);
        }
        if (way.is(Trait.ONLY_IN_DOUBT)) {
            return Optional.empty();
        }
        if (this == CHANGE || !way.is(Trait.SHIELDED)) {
            return Optional.of(visit);
        }
        // A login server that is dead sees nothing either, and its site is gone.
        List<Endpoint> logins = way.application().logins();
        return logins.isEmpty() ? Optional.empty() : Optional.of(visit.ifOneIsDead(logins));
    }
}
