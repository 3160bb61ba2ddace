package org.bolabaden.outrider.features.outputs.render.model;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointDetour;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopConfig;

/** Says which requests take the {@link EntryPointDetour}, and how HAProxy is told their way. Pure. */
record DetourRules(HopConfig hopConfig) {
    // Below the routers of a closed or held site, which pass no request to a container.
    private static final int PRIORITY = MaintenancePagesModel.NONE.holdPriority() - 1;

    /** A request that a node has passed on has entered the fleet already. */
    Stream<HopConfig.Closed> requests() {
        String ofClients = hopConfig.secrets().byNode().values().stream()
                .map(mark -> " && !" + HopCountRouterRules.sentBy(mark, hopConfig.peers()))
                .collect(Collectors.joining());
        return hopConfig.detour().stream()
                .flatMap(detour -> detour.requests().stream())
                .map(site -> new HopConfig.Closed(
                        site.host(), site.rule() + ofClients, EntryPointScheme.HTTPS, PRIORITY, site.tlsOptions()));
    }

    /** Returns the value of X-Outrider-To; empty without the PROXY hop, as the other node would not see the client. */
    String to() {
        return hopConfig
                .detour()
                .flatMap(detour -> hopConfig
                        .listener()
                        .flatMap(listener -> listener.targets().stream()
                                .filter(target ->
                                        target.node().equals(detour.via()) && target.scheme() == EntryPointScheme.HTTPS)
                                .map(target -> HopBackendNames.ofNode(target.node(), target.scheme(), true))
                                .map(backend -> HopBackendNames.request(listener.key(), backend, backend))
                                .findFirst()))
                .orElse("");
    }
}
