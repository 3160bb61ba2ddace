package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;

/**
 * The Traefik routers that keep requests for a protected path from reaching a container's router. They rank just below
 * the path's own routers, and refuse what those do not take: other spellings of the path, requests at other entry
 * points, and all its requests while Traefik has dropped those routers.
 *
 * @param rule free text, quote it
 * @param entryPoints if empty, the default entry points, which then are all of them
 * @param secureEntryPoints those of the router with TLS; if empty, the default ones
 */
@RegisterForReflection
public record ProtectedPathDenyRouters(String rule, List<String> entryPoints, List<String> secureEntryPoints) {
    public int priority() {
        return RouterCoexistenceRules.ABOVE_LABELS - 1;
    }
}
