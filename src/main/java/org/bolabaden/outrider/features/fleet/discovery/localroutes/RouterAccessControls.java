package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.ownership.AccessMiddleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain;

/**
 * The access control in front of a router's container, in the form in which the nodes compare their copies. Pure.
 *
 * @param chains all paths that the router's requests can take
 */
record RouterAccessControls(List<RouterChain> chains) {
    /** Returns the access middlewares other than address lists, which the nodes compare by their ranges. */
    List<AccessMiddleware> named() {
        return accessMiddlewares()
                .filter(one -> !HeaderHopPolicy.isList(one))
                .map(one -> new AccessMiddleware(kind(one), one.name().replaceFirst("@[^@]*$", ""), fingerprint(one)))
                .toList();
    }

    /**
     * Returns true if that router of plain HTTP lets a client through to the container without a kind of access control
     * that this one has.
     */
    boolean isBypassedBy(RouterAccessControls plain) {
        List<String> lacking = new ArrayList<>(
                accessMiddlewares().map(RouterAccessControls::kind).toList());
        plain.accessMiddlewares().map(RouterAccessControls::kind).forEach(lacking::remove);
        return !lacking.isEmpty() && plain.middlewares().noneMatch(Middleware::redirects);
    }

    private Stream<Middleware> middlewares() {
        return chains.stream().flatMap(chain -> chain.middlewares().stream()).distinct();
    }

    private Stream<Middleware> accessMiddlewares() {
        return middlewares().filter(Middleware::controlsAccess);
    }

    private static String fingerprint(Middleware middleware) {
        return switch (middleware.type()) {
            case "forwardauth" ->
                HeaderHopPolicy.fingerprint(middleware.settings().at("address").text());
            case "plugin" ->
                HeaderHopPolicy.fingerprint(middleware.settings().node().toString());
            default -> "";
        };
    }

    private static String kind(Middleware middleware) {
        if (HeaderHopPolicy.isList(middleware)) {
            return "ipallowlist";
        }
        return middleware.type().equals("plugin")
                ? "plugin " + String.join(" ", middleware.settings().keys())
                : middleware.type();
    }
}
