package org.bolabaden.outrider.render;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;

/**
 * The routers that stand between a guarded path's own routers and all labels. They refuse what the path's own routers
 * leave: other spellings of the path, other entry points, and all of it while Traefik has dropped these routers.
 *
 * @param rule free text, quote it
 * @param entryPoints if empty, the default entry points, which then are all of them
 */
@RegisterForReflection
public record PathRefusal(String rule, List<String> entryPoints) {
    public int priority() {
        return TraefikRouters.ABOVE_LABELS - 1;
    }
}
