package org.bolabaden.outrider.oracle;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * What a node may do with a request for which it has an {@link Excuse}. No excuse allows a gateway error or an
 * unrelated container.
 */
enum Allowed {
    /**
     * It responds as for an unknown host: with 404, or with the catch-all's redirect to HTTPS or to the name without
     * www.
     */
    NO_ROUTE,
    /** It responds with 401, 403 or 421. */
    REFUSAL,
    /** It ends the connection without a response. */
    NO_HANDSHAKE,
    /** One of its own routers takes the request, as before Outrider started. */
    OWN_ROUTER,
    /** It passes the request to a node with another router for the host, and responds as that node does. */
    AS_ANOTHER_OWNER,
    /** The right container gets the right request, but other forwarded headers. */
    OTHER_CLIENT;

    boolean describes(Exchange exchange) {
        Outcome seen = exchange.seen();
        return switch (this) {
            case NO_ROUTE -> seen.equals(new Outcome(404, Map.of())) || isCatchAllsRedirect(exchange);
            case REFUSAL -> List.of(401, 403, 421).contains(seen.status());
            case NO_HANDSHAKE -> seen.status() == 0 && exchange.probe().visit().tls();
            case OWN_ROUTER -> seen.container().equals(SharedFile.CATCH_ALL) || mayComeFrom(exchange.node(), exchange);
            case AS_ANOTHER_OWNER ->
                IntStream.rangeClosed(1, exchange.responses().size())
                        .filter(node -> node != exchange.node() && mayComeFrom(node, exchange))
                        .mapToObj(node -> exchange.responses().get(node - 1).withoutClient())
                        .anyMatch(seen.withoutClient()::equals);
            case OTHER_CLIENT -> seen.withoutClient().equals(exchange.expected().withoutClient());
        };
    }

    /** A middleware's own response names no router, so it may come from any node with a container of the set-up. */
    private static boolean mayComeFrom(int node, Exchange exchange) {
        Outcome seen = exchange.seen();
        SetUp setUp = exchange.setUp();
        if (seen.isServed() && !seen.container().isEmpty()) {
            return setUp.owners(exchange.routerSeen()).contains(node);
        }
        return !List.of(0, 502, 503, 504).contains(seen.status())
                && setUp.containers()
                        .valueStream()
                        .anyMatch(one -> one.findValue("routers") != null && SetUp.runsOn(one, node));
    }

    private static boolean isCatchAllsRedirect(Exchange exchange) {
        String host = exchange.patterns().host();
        String location = exchange.seen().details().getOrDefault("location", "").toLowerCase(Locale.ROOT);
        return host.startsWith("www.")
                ? location.contains("://" + host.substring("www.".length()))
                : !exchange.probe().visit().tls() && location.startsWith("https://" + host);
    }
}
