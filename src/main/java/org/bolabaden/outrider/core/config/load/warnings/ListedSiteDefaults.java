package org.bolabaden.outrider.core.config.load.warnings;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.services.OwnTemplate;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.ClosedByDefault;

/** What the defaults close for the HTTP services of services.yaml, as far as the files show it. */
public final class ListedSiteDefaults {
    private static final String HAPROXY = "builtin:haproxy-http";

    private ListedSiteDefaults() {}

    public static List<ClosedByDefault> closedIn(NodeSettings settings, Registry registry) {
        return Stream.of(
                        ofForwardedHeaders(settings),
                        ofMiddlewares(settings, registry),
                        ofOwnTemplates(settings, registry),
                        ofUnreadLabels(settings, registry))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the sites that the user's own templates do not see because a router of Traefik protects them. */
    public static List<ClosedByDefault> ofRouters(NodeSettings settings, Set<ServiceName> protectedSites) {
        return protectedSites.isEmpty()
                ? List.of()
                : ownTemplates(settings)
                        .flatMap(own -> protectedSites.stream()
                                .sorted()
                                .map(site -> hidden(
                                        own,
                                        site,
                                        "a router of yours has access control for it, which that template would bypass",
                                        "If it is public, give it 'middlewares: []' in services.yaml.")))
                        .toList();
    }

    private static List<ClosedByDefault> ofOwnTemplates(NodeSettings settings, Registry registry) {
        return ownTemplates(settings)
                .flatMap(
                        own -> registry.services().values().stream()
                                .filter(own::wouldOpen)
                                .map(
                                        service -> hidden(
                                                own,
                                                service.name(),
                                                "that template does not write the middlewares or the access control of services.yaml",
                                                ProxyKind.of(own.template()) == ProxyKind.HAPROXY
                                                        ? "Write service.site.haproxy.rules in it, and use no middlewares."
                                                        : "Write service.routers.middlewares and service.site.traefik.middlewares in it.")))
                .toList();
    }

    private static Stream<OwnTemplate> ownTemplates(NodeSettings settings) {
        return settings.templates().stream()
                .flatMap(template -> OwnTemplate.read(template).stream())
                .filter(OwnTemplate::listsSites);
    }

    private static ClosedByDefault hidden(OwnTemplate own, ServiceName site, String why, String fix) {
        String output = own.template().output().toString();
        return new ClosedByDefault(site + " in " + output, site + " is left out of " + output, why, fix);
    }

    private static List<ClosedByDefault> ofForwardedHeaders(NodeSettings settings) {
        return uses(settings, HAPROXY) && settings.haproxy().trustedProxies().isEmpty()
                ? List.of(new ClosedByDefault(
                        "haproxy.trusted_proxies",
                        "HAProxy removes X-Forwarded-For and the like from all requests",
                        "haproxy.trusted_proxies names no proxy",
                        "If a CDN or another proxy stands in front of HAProxy, write 'trusted_proxies: [ITS_ADDRESSES]'"
                                + " below 'haproxy:' in watcher.yaml. Otherwise write 'trusted_proxies: []'."))
                : List.of();
    }

    /** Returns the sites that HAProxy refuses because it cannot apply their middlewares. */
    private static List<ClosedByDefault> ofMiddlewares(NodeSettings settings, Registry registry) {
        return registry.services().values().stream()
                .filter(service -> uses(settings, HAPROXY) && service.needsTraefik())
                .map(service -> new ClosedByDefault(
                        service.name() + ".middlewares",
                        "HAProxy answers 503 for " + service.name(),
                        "its middlewares " + service.middlewares().orElseThrow() + " work only in Traefik",
                        "In services.yaml, replace them with keys that both proxies support, such as basic_auth,"
                                + " compress or response_headers."))
                .toList();
    }

    /** Returns what a node withholds that has no address for Traefik's API. */
    private static List<ClosedByDefault> ofUnreadLabels(NodeSettings settings, Registry registry) {
        boolean unread = uses(settings, "builtin:traefik-http")
                && settings.discovery().isEmpty()
                && settings.traefik().api().or(settings.traefik()::metrics).isEmpty();
        return unread && registry.services().values().stream().anyMatch(ListedSiteDefaults::mayHaveLoginByLabel)
                ? List.of(new ClosedByDefault(
                        "traefik.api",
                        "The sites of services.yaml rank below all labels, and have no per-node names",
                        "without Traefik's API, Outrider cannot see which labels have access control",
                        "Write 'traefik: {api: \"http://127.0.0.1:8080\"}' in watcher.yaml, with the address of that"
                                + " API, or give each public site 'middlewares: []' in services.yaml."))
                : List.of();
    }

    private static boolean mayHaveLoginByLabel(Service service) {
        return service.isListedSite() && !service.isDeclaredOpen() && !service.hasAuthentication();
    }

    private static boolean uses(NodeSettings settings, String kind) {
        return settings.templates().stream()
                .anyMatch(template -> template.kind().equals(kind));
    }
}
