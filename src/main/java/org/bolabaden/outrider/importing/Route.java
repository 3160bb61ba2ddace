package org.bolabaden.outrider.importing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.traefik.model.Protocol;
import org.bolabaden.outrider.traefik.model.Router;
import org.bolabaden.outrider.traefik.model.Rule;

/**
 * A router of the imported Traefik, and what becomes of it. A router that is left out still matters: another service
 * gets its requests.
 *
 * @param rule the requests that it may take, even if its text cannot be read
 * @param draft its service, even if that is left out
 * @param leftOut why services.yaml does not get the draft
 */
record Route(Router router, Rule rule, List<TraefikEntrance> entrances, ServiceDraft draft, Optional<String> leftOut) {
    /** The keys by which a service refuses or redirects a request. */
    private static final List<String> GUARDS = List.of(
            "/allow", "/basic_auth", "/forward_auth", "/rate_limit", "/max_body", "/redirects", "/https/options");

    Route leave(String reason) {
        return new Route(router, rule, entrances, draft, leftOut.or(() -> Optional.of(reason)));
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
        if (isTcp() && !set && router.ruleText().strip().equals("HostSNI(`*`)")) {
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
     * Returns true if this router refuses a request that the other route's service would serve, or overwrites a header
     * for the same server.
     */
    boolean asksMoreThan(Route other) {
        return draft.isClosed()
                || Stream.concat(GUARDS.stream(), Stream.of("/request_headers").filter(key -> sharesServers(other)))
                        .anyMatch(key -> !draft.keys.at(key).isMissingNode()
                                && !draft.keys.at(key).equals(other.draft.keys.at(key)));
    }

    /** Returns true if both routers lead to the same servers. */
    boolean sharesServers(Route other) {
        return !draft.backends.isEmpty() && draft.backends.equals(other.draft.backends);
    }
}
