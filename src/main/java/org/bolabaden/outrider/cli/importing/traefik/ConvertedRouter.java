package org.bolabaden.outrider.cli.importing.traefik;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterOrder;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * A Traefik router, and the service that the import makes of it. A router that is not imported still matters, since
 * another service gets its requests.
 *
 * @param rule matches every request that the router may get, even if its own rule cannot be parsed
 * @param draft the service for services.yaml, built even if it is not imported
 * @param leftOut why the router is not imported; empty if it is
 */
record ConvertedRouter(
        Router router,
        Rule rule,
        List<RouterEntryPoint> entryPoints,
        ImportedServiceDraft draft,
        Optional<String> leftOut) {
    /** The keys by which a service refuses or redirects a request. */
    private static final List<String> ACCESS_KEYS = List.of(
            "/allow", "/basic_auth", "/forward_auth", "/rate_limit", "/max_body", "/redirects", "/https/options");

    ConvertedRouter leave(String reason) {
        return new ConvertedRouter(router, rule, entryPoints, draft, leftOut.or(() -> Optional.of(reason)));
    }

    boolean isImported() {
        return leftOut.isEmpty();
    }

    boolean isTcp() {
        return router.protocol() == Protocol.TCP;
    }

    /** Returns the router's priority. A TCP router for every name comes last unless it sets one. */
    long priority() {
        boolean set = router.definition().at("priority").node().asLong() != 0;
        if (!set && RouterOrder.takesAllConnections(router)) {
            return -1;
        }
        return set ? router.definition().at("priority").node().asLong() : router.priority();
    }

    String name() {
        String own = router.shortName().replaceFirst("@[^@]*$", "");
        return draft.from().startsWith(own + " (") || draft.from().startsWith(own + "@")
                ? draft.from()
                : "the router " + own + " of " + draft.from();
    }

    /**
     * Returns true if this router has a protection that the service imported from {@code other} lacks: it refuses or
     * redirects more requests, or overwrites a request header for the same servers.
     */
    boolean isStricterThan(ConvertedRouter other) {
        Predicate<String> differs = key ->
                !draft.keys.at(key).isMissingNode() && !draft.keys.at(key).equals(other.draft.keys.at(key));
        return draft.isClosed()
                || ACCESS_KEYS.stream().anyMatch(differs)
                || (sharesServers(other) && differs.test("/request_headers"));
    }

    /** Returns true if both routers lead to the same servers. */
    boolean sharesServers(ConvertedRouter other) {
        return !draft.backends.isEmpty() && draft.backends.equals(other.draft.backends);
    }
}
