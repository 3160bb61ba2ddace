package org.bolabaden.outrider.oracle;

import static org.bolabaden.outrider.oracle.Allowed.AS_ANOTHER_OWNER;
import static org.bolabaden.outrider.oracle.Allowed.NO_HANDSHAKE;
import static org.bolabaden.outrider.oracle.Allowed.NO_ROUTE;
import static org.bolabaden.outrider.oracle.Allowed.OTHER_CLIENT;
import static org.bolabaden.outrider.oracle.Allowed.OWN_ROUTER;
import static org.bolabaden.outrider.oracle.Allowed.REFUSAL;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;

/**
 * Why a node may answer a request otherwise than the one Traefik. Each excuse follows from the generated installation
 * and set-up, and from the router that the one Traefik chose. Outrider is not asked. Each lists the outcomes that it
 * allows.
 */
enum Excuse {
    DASHBOARD("it leads to Traefik's dashboard", NO_ROUTE, OWN_ROUTER, AS_ANOTHER_OWNER, REFUSAL),
    NAME_OF_A_NODE("its host has the name of its node", NO_ROUTE, OWN_ROUTER, AS_ANOTHER_OWNER, REFUSAL, NO_HANDSHAKE),
    LOCAL_ONLY("a label or discovery.names makes its host local only", NO_ROUTE, OWN_ROUTER, AS_ANOTHER_OWNER, REFUSAL),
    PATTERN_WITHOUT_ENTRY(
            "it has a pattern, and no entry of services.yaml names the host's domain",
            NO_ROUTE,
            OWN_ROUTER,
            AS_ANOTHER_OWNER,
            REFUSAL,
            NO_HANDSHAKE),
    PATTERN_WITH_TLS_OPTIONS(
            "it has a pattern and TLS options", NO_ROUTE, OWN_ROUTER, AS_ANOTHER_OWNER, REFUSAL, NO_HANDSHAKE),
    /** Such a request fares as it would without the pattern's entry. */
    KEPT_FROM_THE_PATTERN(
            "it has a pattern, and the request is for a guarded, disabled or passed router, or an unshared deeper pattern",
            NO_ROUTE,
            OWN_ROUTER,
            AS_ANOTHER_OWNER,
            REFUSAL,
            NO_HANDSHAKE),
    PLAIN_HTTP_AT_443("it takes plain HTTP at the port of HTTPS", NO_ROUTE, OWN_ROUTER),
    HOP_BY_HEADERS(
            "a node is not set up for the PROXY hop to its owner, or its HAProxy is dead",
            NO_ROUTE,
            OWN_ROUTER,
            AS_ANOTHER_OWNER,
            REFUSAL,
            NO_HANDSHAKE,
            OTHER_CLIENT),
    /**
     * A limit of Traefik 3.7: it gives a connection to any HTTP router for its name before it looks at TCP routers. So
     * a node with a wildcard router cannot pass the connection through, and cannot show the client's certificate to the
     * owner either.
     */
    CERTIFICATE_UNDER_A_WILDCARD(
            "it asks for a client certificate, and each node has a wildcard router for its host",
            NO_ROUTE,
            REFUSAL,
            NO_HANDSHAKE);

    private final String text;
    private final List<Allowed> allowed;

    Excuse(String text, Allowed... allowed) {
        this.text = text;
        this.allowed = List.of(allowed);
    }

    /** Empty if the node has to answer as the one Traefik does. */
    static Optional<Excuse> of(Installation installation, Exchange exchange) {
        return exchange.isAtOwner()
                ? Optional.empty()
                : Stream.of(values())
                        .filter(excuse -> excuse.holds(installation, exchange))
                        .findFirst();
    }

    /** Returns true if an excuse holds for the request, and allows what the node did. */
    static boolean anyAllows(Installation installation, Exchange exchange) {
        return Stream.of(values())
                .filter(excuse -> excuse.holds(installation, exchange))
                .flatMap(excuse -> excuse.allowed.stream())
                .anyMatch(outcome -> outcome.describes(exchange));
    }

    boolean holds(Installation installation, Exchange exchange) {
        ClientRequest visit = exchange.probe().visit();
        SetUp setUp = exchange.setUp();
        List<Integer> others = exchange.owners().stream()
                .filter(owner -> owner != exchange.node())
                .toList();
        Patterns patterns = exchange.patterns();
        String router = exchange.router();
        return switch (this) {
            case DASHBOARD ->
                setUp.router(exchange.router()).path("service").asText().equals("api@internal");
            case NAME_OF_A_NODE ->
                others.stream()
                        .anyMatch(owner -> visit.host().endsWith(ComparedFleet.domainOf(owner))
                                || ComparedFleet.namesOf(owner).contains(visit.host()));
            case LOCAL_ONLY -> !router.isEmpty() && patterns.isLocalOnly();
            case PATTERN_WITHOUT_ENTRY -> patterns.lacksAnEntry(router);
            case PATTERN_WITH_TLS_OPTIONS -> patterns.hasTlsOptions(router);
            case KEPT_FROM_THE_PATTERN ->
                patterns.isPattern(router)
                        && (patterns.isKeptByANamedRouter()
                                || (visit.tls()
                                        && installation.protectsHttpsEntryPoint()
                                        && patterns.mayGoToANamedRouter())
                                || patterns.isKeptByADeeperPattern(router));
            case PLAIN_HTTP_AT_443 -> !exchange.router().isEmpty() && !visit.tls() && visit.port() == 443;
            case HOP_BY_HEADERS ->
                others.stream().anyMatch(owner -> !installation.hasProxyHop(exchange.node(), owner, visit.tls()));
            case CERTIFICATE_UNDER_A_WILDCARD ->
                installation.has(Trait.WILDCARD_HOST) && !others.isEmpty() && setUp.asksForCertificate(visit.host());
        };
    }

    String text() {
        return text;
    }
}
