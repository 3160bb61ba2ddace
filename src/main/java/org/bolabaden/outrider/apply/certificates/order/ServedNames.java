package org.bolabaden.outrider.apply.certificates.order;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.fleet.certificates.NameSet;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.support.names.Endpoint;

/** Lists the host names for which this node's proxy needs a certificate. */
final class ServedNames {
    private ServedNames() {}

    /**
     * Returns the names and wildcards from the registry, from discovery and from {@code dns:}.
     *
     * @param own the routes of this node's Traefik; empty without discovery
     */
    static Set<String> of(Configuration running, Optional<NodeOffers> own) {
        Registry registry = running.registry();
        Set<String> names = new TreeSet<>();
        for (Service service : registry.services().values()) {
            if (service.section() == Section.HTTP) {
                hosts(service).forEach(names::add);
            }
        }
        own.stream()
                .flatMap(offers -> offers.home().stream())
                .filter(router -> router.schemes().contains(EdgeScheme.HTTPS))
                .forEach(router -> names.add(router.host()));
        edgesOfThisNode(running).forEach(names::add);
        running.settings().dns().ifPresent(dns -> names.addAll(dns.names()));
        return names;
    }

    private static Stream<String> hosts(Service service) {
        return service.route()
                .map(route -> route.variants().stream()
                        .filter(variant -> variant.scheme() == EdgeScheme.HTTPS)
                        .map(variant -> route.host()))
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
                .filter(host -> NameSet.isName(host) && host.contains("."))
                .filter(host -> self.couldBe(new NodeName(host.substring(host.indexOf('.') + 1))));
    }
}
