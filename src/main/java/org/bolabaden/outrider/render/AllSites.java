package org.bolabaden.outrider.render;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Map;

/** The facts about the sites of all services together that a template needs. */
@RegisterForReflection
public record AllSites(List<ServiceModel> http, List<ServiceModel> tcp) {
    /**
     * The routes by exact host name of the HTTP services with a site. HAProxy tries them before the services without a
     * site.
     */
    public List<HaproxyRoute> namedRoutes() {
        return HaproxyRoute.of(http).filter(route -> !route.claim().wild()).toList();
    }

    /** The routes by host pattern, which HAProxy tries last. */
    public List<HaproxyRoute> wildRoutes() {
        return HaproxyRoute.of(http).filter(route -> route.claim().wild()).toList();
    }

    /** The hosts that are divided among services by path, each as the match of an ACL. */
    public List<String> dividedHosts() {
        return HaproxyRoute.of(http)
                .map(HaproxyRoute::claim)
                .filter(claim -> !claim.path().isEmpty())
                .map(SiteModel.Claim::match)
                .distinct()
                .toList();
    }

    /** The ACL conditions for requests that would bypass a path's login by spelling the path in another case. */
    public List<String> disguisedPaths() {
        return HaproxyRoute.of(http)
                .map(HaproxyRoute::disguised)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** The ports of tcp services that are told apart by SNI. */
    public Map<Integer, SharedPort> sharedPorts() {
        return SharedPort.of(tcp);
    }

    /** Whether a service has {@code forward_auth}, for which HAProxy needs a script. */
    public boolean anyForwardAuth() {
        return http.stream()
                .flatMap(service -> service.site().haproxy().rules().stream())
                .anyMatch(rule -> rule.startsWith(HaproxySite.ASK));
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
