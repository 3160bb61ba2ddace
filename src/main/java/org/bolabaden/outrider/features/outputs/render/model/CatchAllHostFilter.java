package org.bolabaden.outrider.features.outputs.render.model;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPointTls;
import org.bolabaden.outrider.features.fleet.traefik.model.HostToRegexpRewriter;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The hosts for which Outrider's catch-all answers. A newer Traefik answers 421 for a router whose TLS options are not
 * those of the connection, so there the catch-all leaves such requests to Traefik's own 404. Pure.
 *
 * @param any false if there is no catch-all
 * @param except the matcher for the hosts that it leaves out; empty if there are none
 */
record CatchAllHostFilter(boolean any, String except) {
    static CatchAllHostFilter of(NodeSettings.Traefik traefik, RouterCoexistenceRules routers, Plan plan) {
        Optional<EntryPointTls> secure = traefik.httpsEntryPoint()
                .or(traefik::httpEntryPoint)
                .or(() -> plan.hopConfig().here().of(EntryPointScheme.HTTPS))
                .flatMap(routers.syntax()::tlsAt);
        if (secure.isEmpty() || !routers.catchAll() || !routers.checksTlsOptionsByRouter(traefik)) {
            return new CatchAllHostFilter(routers.catchAll(), "");
        }
        EntryPointTls at = secure.get();
        if (traefik.httpsEntryPoint().isEmpty() && !at.options().equals(TlsOptions.DEFAULT)) {
            // It would inherit these options, and the connections of unknown hosts have the default ones.
            return new CatchAllHostFilter(false, "");
        }
        String hosts = Stream.concat(at.hosts().keySet().stream(), discoveredWithOptions(plan, at))
                .filter(HostName::isValid)
                .distinct()
                .sorted()
                .collect(Collectors.joining("|"));
        return new CatchAllHostFilter(true, hosts.isEmpty() ? "" : HostToRegexpRewriter.pattern("(?:" + hosts + ")"));
    }

    private static Stream<String> discoveredWithOptions(Plan plan, EntryPointTls at) {
        return Stream.concat(
                        plan.services().values().stream()
                                .flatMap(one -> one.service().route().stream())
                                .filter(route -> route.routers().stream()
                                        .anyMatch(router -> router.scheme() == EntryPointScheme.HTTPS
                                                && !router.tlsOptions()
                                                        .orElse(at.options())
                                                        .equals(TlsOptions.DEFAULT)))
                                .map(DiscoveredRoute::host),
                        plan.hopConfig().closed().stream()
                                .filter(one -> one.tlsOptions().isPresent())
                                .map(HopConfig.Closed::host))
                .map(ClaimedHost::text);
    }
}
