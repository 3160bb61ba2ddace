package org.bolabaden.outrider.features.fleet.docker;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.CopySettingKeys;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * Finds what of Traefik's a container's setting for copies holds for. Pure.
 *
 * <p>A label holds for the container's hosts. The default concerns only its own routers and services, so that other
 * containers at those hosts keep their copies.
 */
final class CopySettingScope {
    private CopySettingScope() {}

    /** Returns host names, names of routers whose hosts only Traefik knows, and {@link CopySettingKeys}. */
    static Set<String> of(Container container, CopyPolicy setting) {
        TraefikConfig labelled = LabelConfigParser.read(container.labels());
        Collection<Router> http = labelled.http().routers().values();
        List<Router> routers = Stream.concat(http.stream(), labelled.tcp().routers().values().stream())
                .toList();
        List<String> implied = http.isEmpty() ? List.of(OutriderLabels.defaultRouter(container)) : List.of();
        Set<String> keys = new HashSet<>();

        routers.stream().flatMap(OutriderLabels::hostsOf).forEach(keys::add);
        http.stream().filter(router -> router.ruleText().isEmpty()).forEach(router -> keys.add(router.shortName()));
        keys.addAll(implied);
        if (!setting.staysAtHome()
                && !container.label("traefik.enable").orElse("").equalsIgnoreCase("false")) {
            Collection<String> services = labelled.http().services().keySet();
            Stream.concat(routers.stream().map(Router::shortName), implied.stream())
                    .forEach(name -> keys.add(CopySettingKeys.ofRouter(name)));
            (services.isEmpty() ? List.of(OutriderLabels.defaultRouter(container)) : services)
                    .forEach(name -> keys.add(CopySettingKeys.ofService(name)));
        }
        return Collections.unmodifiableSet(keys);
    }
}
