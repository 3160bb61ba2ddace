package org.bolabaden.outrider.features.outputs.traefik;

import java.util.Collection;
import java.util.List;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.features.outputs.render.model.RouterPlanner;

/** Plans Outrider's routers as {@link LiveRouterPlanner} does, from snapshots that the simulation hands over. */
public final class SimulatedTraefikBeside implements RouterPlanner {

    private UserTraefikConfiguration userConfig = UserTraefikConfiguration.UNKNOWN;
    private List<UserDefinedRouter> protectingRouters = List.of();

    /** Takes a reading of Traefik. */
    public void take(TraefikSnapshot snapshot, NodeSettings settings) {
        userConfig = UserTraefikConfiguration.of(snapshot, settings.traefik());
    }

    @Override
    public RouterCoexistenceRules routers(NodeSettings configured, String registry, Collection<Service> services) {
        RouterCoexistencePlanner.Decision decision =
                RouterCoexistencePlanner.decide(services, configured.traefik(), userConfig, protectingRouters);
        protectingRouters = decision.remembered();
        return decision.routers();
    }

    @Override
    public List<String> notes() {
        return List.of();
    }
}
