package org.bolabaden.outrider.certificates.order;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bolabaden.outrider.certificates.NameSet;
import org.bolabaden.outrider.discovery.NodeOffers;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.EdgeScheme;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.registry.Section;
import org.bolabaden.outrider.registry.Service;

/** The host names for which this node's edge needs a certificate. Pure. */
final class ServedNames {
    private ServedNames() {}

    /**
     * Names and wildcards, from the registry, from discovery and from {@code dns:}.
     *
     * @param own what this node's Traefik has; empty without discovery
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
                .map(route -> route.legs().stream()
                        .filter(leg -> leg.scheme() == EdgeScheme.HTTPS)
                        .map(leg -> route.host()))
                // A star that stands for a part of the first label is covered by one that stands for all of it.
                .orElseGet(
                        () -> service.hosts().stream().map(host -> host.text().replaceFirst("^[^.]*\\*[^.]*", "*")));
    }

    /** Peers ask for this node's own backends by {@code https://SERVICE.NODE}. */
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
