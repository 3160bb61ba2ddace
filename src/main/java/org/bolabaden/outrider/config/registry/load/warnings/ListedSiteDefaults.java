package org.bolabaden.outrider.config.registry.load.warnings;

import java.util.List;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.support.cause.ClosedByDefault;

/** What the defaults close for the HTTP services of services.yaml, as far as the files show it. Pure. */
public final class ListedSiteDefaults {
    private static final String HAPROXY = "builtin:haproxy-http";

    private ListedSiteDefaults() {}

    public static List<ClosedByDefault> ofForwardedHeaders(NodeSettings settings) {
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
    public static List<ClosedByDefault> ofMiddlewares(NodeSettings settings, Registry registry) {
        return registry.services().values().stream()
                .filter(service -> uses(settings, HAPROXY) && service.needsTraefik(registry.discovery()))
                .map(service -> new ClosedByDefault(
                        service.name() + ".middlewares",
                        "HAProxy answers 503 for " + service.name(),
                        "its middlewares " + service.middlewares().orElseThrow() + " work only in Traefik",
                        "Use keys that both proxies support, such as basic_auth. If a middleware keeps no client"
                                + " out, add 'discovery: {harmless: [NAME]}' to services.yaml."))
                .toList();
    }

    /** Returns what a node withholds that has no address for Traefik's API. */
    public static List<ClosedByDefault> ofUnreadLabels(NodeSettings settings, Registry registry) {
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
