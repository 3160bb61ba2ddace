package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A middleware of Traefik with its definition. */
public record Middleware(Protocol protocol, String name, TraefikConfigTree definition) implements ConfigElement {
    /** The type of a middleware or service whose definition was not found. */
    public static final String UNKNOWN = "unknown";

    // The middleware types that only change or count requests, and so keep no client out.
    private static final Set<String> NO_ACCESS_CONTROL = Set.of(
            "addprefix",
            "buffering",
            "circuitbreaker",
            "compress",
            "contenttype",
            "encodedcharacters",
            "errors",
            "grpcweb",
            "headers",
            "inflightconn",
            "inflightreq",
            "ratelimit",
            "redirectregex",
            "redirectscheme",
            "replacepath",
            "replacepathregex",
            "retry",
            "stripprefix",
            "stripprefixregex");

    /** Stands for a middleware that is not defined, or for a chain that is nested too deep. */
    public static Middleware unknown(Protocol protocol, String name) {
        return new Middleware(protocol, name, TraefikConfigTree.MISSING);
    }

    /**
     * The definition's only key in lower case, such as {@code basicauth}; {@code plugin} for any plugin; else
     * {@link #UNKNOWN}.
     */
    public String type() {
        List<String> kinds = definition.beyond(UnknownConfigKeyFinder.STATUS_FIELDS);
        return kinds.size() == 1 ? kinds.getFirst().toLowerCase(Locale.ROOT) : UNKNOWN;
    }

    /** The middleware's settings: the keys below its type, such as {@code sourceRange}. */
    public TraefikConfigTree settings() {
        return definition.at(type());
    }

    /**
     * Returns true if the middleware may keep a client out: authentication, an address list, a plugin or anything
     * unknown.
     */
    public boolean controlsAccess() {
        return !NO_ACCESS_CONTROL.contains(type());
    }

    /** Returns true if the middleware answers with a redirect. */
    public boolean redirects() {
        return type().equals("redirectregex") || type().equals("redirectscheme");
    }

    /** Returns true if later middlewares and the service may see another path than the client sent. */
    public boolean rewritesPath() {
        return type().matches("addprefix|stripprefix(regex)?|replacepath(regex)?");
    }

    @Override
    public List<String> unknownKeys() {
        return UnknownConfigKeyFinder.of(definition, protocol.key(), "middlewares");
    }
}
