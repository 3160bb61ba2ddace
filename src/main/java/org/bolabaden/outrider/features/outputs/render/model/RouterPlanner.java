package org.bolabaden.outrider.features.outputs.render.model;

import java.util.Collection;
import java.util.List;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.ClosedByDefault;

/** The Traefik on this node, as far as Outrider's files for it depend on its routers from other sources. */
public interface RouterPlanner {
    /** A Traefik that has no routers from other sources. */
    RouterPlanner EMPTY = new RouterPlanner() {
        @Override
        public RouterCoexistenceRules routers(NodeSettings configured, String registry, Collection<Service> services) {
            return RouterCoexistenceRules.ALONE;
        }

        @Override
        public List<String> notes() {
            return List.of();
        }
    };

    /**
     * Plans Outrider's routers for these services.
     *
     * @param registry the registry's version, which tells the services apart from earlier ones
     */
    RouterCoexistenceRules routers(NodeSettings configured, String registry, Collection<Service> services);

    /** Returns the notes for the operator on the routers that were last planned, one line each. */
    List<String> notes();

    /** Returns a cause for each catch-all that takes sites from the outputs as they are on the disk. */
    default List<Cause> catchAlls(NodeSettings configured, Collection<Service> services) {
        return List.of();
    }

    /** Returns the sites that were last closed for the access control on another node. */
    default List<ClosedByDefault> closed() {
        return List.of();
    }
}
