package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Map;

/**
 * Gives templates what depends on the site settings (hosts, paths, access control and so on) of all services together,
 * such as the order of HAProxy's routing rules.
 */
@RegisterForReflection
public record CombinedSiteRoutingRules(List<ServiceModel> http, List<ServiceModel> tcp) {
    /**
     * HAProxy's routing rules for exact host names, of the HTTP services that have site settings such as paths or
     * access control. HAProxy tries them before the services without such settings.
     */
    public List<HaproxyRoute> namedRoutes() {
        return HaproxyRoute.of(http).filter(route -> !route.claim().wild()).toList();
    }

    /** HAProxy's routing rules for wildcard hosts, which it tries last. */
    public List<HaproxyRoute> wildRoutes() {
        return HaproxyRoute.of(http).filter(route -> route.claim().wild()).toList();
    }

    /** The hosts on which a service takes only certain paths, each written as the pattern of an HAProxy ACL. */
    public List<String> dividedHosts() {
        return HaproxyRoute.of(http)
                .map(HaproxyRoute::claim)
                .filter(claim -> !claim.path().isEmpty())
                .map(SiteModel.Claim::match)
                .distinct()
                .toList();
    }

    /**
     * The ACL conditions for requests that would bypass a path's access control by spelling the path in another case.
     */
    public List<String> disguisedPaths() {
        return HaproxyRoute.of(http)
                .map(HaproxyRoute::disguised)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** The ports of tcp services that are told apart by SNI. */
    public Map<Integer, SharedSniPort> sharedPorts() {
        return SharedSniPort.of(tcp);
    }

    /** Whether a service has {@code forward_auth}, for which HAProxy needs a script. */
    public boolean anyForwardAuth() {
        return http.stream()
                .flatMap(service -> service.site().haproxy().rules().stream())
                .anyMatch(rule -> rule.startsWith(HaproxySiteRules.FORWARD_AUTH));
    }

    /** Whether a service is served over plain HTTP too. */
    public boolean anyPlain() {
        return http.stream().anyMatch(service -> service.site().plain());
    }

    /** Whether the servers of any HTTP service speak HTTP/2. */
    public boolean anyHttp2() {
        return http.stream().anyMatch(service -> service.site().http2());
    }

    /**
     * Whether any HTTP service uses parent and child routers in Traefik, so that its rate limit is counted in one
     * place.
     */
    public boolean anyLayers() {
        return http.stream().anyMatch(service -> service.routers().layers() != null);
    }

    /** The longest {@code timeout} of the HTTP services; 0 if none has one. */
    public long longestTimeoutMillis() {
        return http.stream()
                .mapToLong(service -> service.site().haproxy().timeoutMillis())
                .max()
                .orElse(0);
    }
}
