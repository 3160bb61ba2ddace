package org.bolabaden.outrider.features.certificates.order.required;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedName;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedNames;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.Endpoint;

/** Lists the host names for which this node's proxy needs a certificate. */
public final class HostNamesNeedingCertificates {
    private static final int HTTPS = 443;

    private HostNamesNeedingCertificates() {}

    /**
     * Returns the names and wildcards from the registry, from this node's routers and from {@code dns:}. A name that
     * only a peer's Traefik serves is ordered by that peer.
     *
     * @param traefik the configuration of this node's Traefik, as far as it is known
     */
    public static Set<String> of(Configuration running, RequestedNames requested, TraefikConfig traefik) {
        Registry registry = running.registry();
        Set<String> names = new TreeSet<>();
        for (Service service : registry.services().values()) {
            if (service.section() == RegistrySection.HTTP) {
                hosts(service).forEach(names::add);
            }
        }
        NodeName self = registry.nameOf(running.settings().node());
        Map<String, List<Router>> routers = Stream.of(traefik.http(), traefik.tcp())
                .flatMap(routing -> routing.routers().values().stream())
                .collect(Collectors.groupingBy(Router::shortName));
        requested.rows().stream()
                .filter(row -> row.node().map(registry::nameOf).equals(Optional.of(self)))
                .filter(row -> needsCertificate(row, routers.getOrDefault(row.requester(), List.of())))
                .forEach(row -> names.add(row.host().replaceFirst("\\.$", "")));
        edgesOfThisNode(running).forEach(names::add);
        running.settings().dns().ifPresent(dns -> names.addAll(dns.names()));
        return names;
    }

    /**
     * Returns true if Traefik ends TLS for the row's host. Beside the entry point for clients, an HTTP router must also
     * name a resolver, since an inner entry point often has certificates of its own.
     *
     * @param routers the routers of the row's name; empty until Traefik has been read
     */
    private static boolean needsCertificate(RequestedName row, List<Router> routers) {
        Stream<Router> ending = routers.stream()
                .filter(router -> router.tlsOptions().isPresent()
                        && !router.definition().at("tls", "passthrough").exists());
        return switch (row.source()) {
            case TLS_DOMAINS -> true;
            case TCP_ROUTER -> ending.anyMatch(router -> router.protocol() == Protocol.TCP);
            case HTTP_ROUTER ->
                row.port() == HTTPS
                        || ending.anyMatch(router -> !router.definition()
                                .at("tls", "certResolver")
                                .text()
                                .isEmpty());
            case SERVICES_YAML, OWN_LABEL -> false;
        };
    }

    private static Stream<String> hosts(Service service) {
        return service.route()
                .map(route -> route.routers().stream()
                        .filter(router -> router.scheme() == EntryPointScheme.HTTPS)
                        .map(router -> route.host().text()))
                // A star for part of the first label is widened to the whole label, which covers it.
                .orElseGet(
                        () -> service.hosts().stream().map(host -> host.text().replaceFirst("^[^.]*\\*[^.]*", "*")));
    }

    /**
     * Returns the host names of the form {@code SERVICE.NODE} in the registry's HTTPS backends, where NODE is this
     * node. Peers connect to these names, so they need a certificate.
     */
    private static Stream<String> edgesOfThisNode(Configuration running) {
        NodeName self = running.registry().nameOf(running.settings().node());
        return running.registry().services().values().stream()
                .filter(service -> service.route().isEmpty())
                .flatMap(service -> service.backends().stream())
                .flatMap(backend -> backend.url().stream())
                .filter(url -> "https".equals(url.getScheme()))
                .map(url -> Endpoint.of(url).host().toLowerCase(Locale.ROOT))
                .filter(host -> CertificateNames.isName(host) && host.contains("."))
                .filter(host -> self.couldBe(new NodeName(host.substring(host.indexOf('.') + 1))));
    }
}
