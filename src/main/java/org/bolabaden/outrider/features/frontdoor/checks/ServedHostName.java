package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.FrontDoorSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.features.certificates.served.CertificateComparison;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * A host name that the plan serves.
 *
 * @param path a path that its service accepts
 * @param written false if the name comes from labels, so that only Traefik serves it
 * @param entryPoints the entry points for clients; empty if they are unknown
 * @param route what the labels claim; empty for a name of services.yaml
 */
record ServedHostName(
        String service, String host, String path, boolean written, Set<String> entryPoints, Optional<Claimed> route) {

    /** The requests that labels claim. */
    record Claimed(ClaimedHost host, String rule) {}

    /** Creates a name of services.yaml. */
    ServedHostName(String service, String host, String path, boolean written, Set<String> entryPoints) {
        this(service, host, path, written, entryPoints, Optional.empty());
    }

    /** Returns the host under which a fault is told: the pattern, if this name stands for one. */
    String shown() {
        return route.map(own -> own.host().text()).orElse(host);
    }

    /**
     * Returns the plan's host names. Wildcards cannot be asked for, and a service without a serving backend is down
     * anyway, so both are left out.
     */
    static List<ServedHostName> of(Plan plan, NodeSettings.Traefik traefik) {
        return plan.services().values().stream()
                .filter(planned -> planned.service().section() == RegistrySection.HTTP)
                .filter(planned -> planned.servers().stream().anyMatch(ServerPlan::serving))
                .flatMap(planned -> of(planned.service(), traefik))
                .toList();
    }

    /**
     * Returns the names whose DNS records are to be tested. Only a node with {@code certificates:} is known to have
     * names that its own resolver should find. The records that {@code dns:} keeps are tested at their provider.
     */
    static Set<String> toLookUp(Plan plan, NodeSettings settings) {
        if (settings.certificates().isEmpty()
                || settings.healthChecks()
                        .frontDoor()
                        .filter(FrontDoorSettings::dns)
                        .isEmpty()) {
            return Set.of();
        }
        List<String> kept = settings.dns().map(DnsSettings::names).orElse(List.of());
        return plan.services().values().stream()
                .filter(planned -> planned.service().section() == RegistrySection.HTTP)
                .flatMap(planned -> of(planned.service(), settings.traefik()))
                .filter(name -> name.shown().equals(name.host()))
                .map(ServedHostName::host)
                .filter(host -> CertificateNames.isName(host) && host.contains("."))
                .filter(host -> kept.stream().noneMatch(record -> CertificateComparison.leadsHere(record, host)))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Stream<ServedHostName> of(Service service, NodeSettings.Traefik traefik) {
        String name = service.name().value();
        if (service.route().isPresent()) {
            DiscoveredRoute route = service.route().get();
            return Stream.of(new ServedHostName(
                    name,
                    route.askedName(),
                    route.path(),
                    false,
                    both(route.here().secure(), route.here().plain()),
                    Optional.of(new Claimed(route.host(), route.rule()))));
        }
        String path = service.site().reach().paths().stream().findFirst().orElse("/");
        return service.hosts().stream()
                .filter(host -> !host.isWild())
                .map(host -> new ServedHostName(
                        name,
                        host.text().toLowerCase(Locale.ROOT),
                        path,
                        true,
                        both(traefik.httpsEntryPoint(), traefik.httpEntryPoint())));
    }

    private static Set<String> both(Optional<String> one, Optional<String> other) {
        return Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
    }
}
