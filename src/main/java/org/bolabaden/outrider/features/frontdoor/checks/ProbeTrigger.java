package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.frontdoor.checks.RequestPath.Trait;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The reasons to probe a request path, from the weakest to the strongest. Each has its requests, which are sent until
 * one fails. Pure.
 */
enum ProbeTrigger {
    /** The last probe is a minute old. */
    REST,
    /** An operator wants to know. */
    EXPLAIN,
    /** The request path is new, or something on it has changed. */
    CHANGE,
    /** A bouncer or auth server refuses all clients, or is not known to let the probe pass. */
    GUARD,
    /** Clients fail. */
    DOUBT,
    /** Most clients fail, so a health path that passes proves nothing. */
    SECOND_OPINION;

    boolean isOfClients() {
        return compareTo(DOUBT) >= 0;
    }

    /**
     * Returns the requests in their order.
     *
     * @param throughAuth whether access control may see a request that clients' failures have brought on
     */
    List<FrontDoorProbe> probes(RequestPath path, Optional<FrontDoorProbe> atProxy, boolean throughAuth) {
        return Stream.of(
                        path.atContainer(),
                        atProxy.flatMap(probe -> atProxy(path, probe, throughAuth)),
                        path.application().frontPage().filter(_ -> this == SECOND_OPINION))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<FrontDoorProbe> withoutWaking(RequestPath path, FrontDoorProbe probe) {
        if (!path.is(Trait.SHIELDED) || !probe.terms().awake().isEmpty()) {
            return Optional.of(probe);
        }
        List<Endpoint> ports = path.application().containers().stream()
                .map(FrontDoorProbe::address)
                .toList();
        return ports.isEmpty() ? Optional.empty() : Optional.of(probe.ifOpen(ports));
    }

    private Optional<FrontDoorProbe> atProxy(RequestPath path, FrontDoorProbe probe, boolean throughAuth) {
        if (isOfClients() && throughAuth) {
            return Optional.of(probe.ifOpen(List.of()));
        }
        if (this == GUARD) {
            return withoutWaking(path, probe);
        }
        if (path.is(Trait.ONLY_IN_DOUBT)) {
            return Optional.empty();
        }
        if (this == CHANGE || !path.is(Trait.SHIELDED)) {
            return Optional.of(probe);
        }
        // An auth server that is dead sees nothing either, and its site is gone.
        List<Endpoint> authServers = path.application().authServers();
        return authServers.isEmpty() ? Optional.empty() : Optional.of(probe.ifOneIsDead(authServers));
    }
}
