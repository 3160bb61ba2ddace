package org.bolabaden.outrider.features.fleet.traefik;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;

/**
 * Explains why Outrider's own router is refused although Traefik has loaded it. The API that would name the entry
 * point's middlewares is the one that cannot be read. So the names come from an earlier reading, or else from the
 * access middlewares in the user's files that no router lists.
 */
final class ApiRouterRemedies {
    private ApiRouterRemedies() {}

    /**
     * Returns a message with the cause of the refusal and its remedy.
     *
     * @param earlier the configuration that the API showed last; may be empty
     */
    static String explain(int status, TraefikConfig earlier, TraefikConfig files) {
        List<String> known = earlier.entryPoints().values().stream()
                .flatMap(entryPoint -> entryPoint.middlewares().stream())
                .distinct()
                .toList();
        List<String> names = known.isEmpty() ? unlistedAccessMiddlewares(files) : known;
        String which = names.isEmpty()
                ? "a middleware of the entry point (http.middlewares in Traefik's settings)"
                : "the entry point's middleware " + String.join(" or ", names)
                        + (known.isEmpty() ? " (judging by Traefik's files)" : "");
        return which + " blocks access to Traefik's API: it answers " + status
                + " to Outrider. Allow this machine's address in that middleware, or give Traefik's API an"
                + " entry point of its own (api.insecure: true, and entryPoints.traefik.address: 127.0.0.1:8080)";
    }

    private static List<String> unlistedAccessMiddlewares(TraefikConfig files) {
        TraefikConfig.Routing http = files.http();
        Set<String> listed = Stream.of(
                        http.routers().values().stream().map(Router::middlewares),
                        http.services().values().stream().map(TraefikService::middlewares),
                        http.middlewares().values().stream()
                                .map(chain -> chain.settings().at("middlewares").texts().stream()
                                        .map(chain::qualify)
                                        .toList()))
                .flatMap(lists -> lists.flatMap(List::stream))
                .collect(Collectors.toSet());
        return http.middlewares().keySet().stream()
                .filter(name -> !listed.contains(name))
                .filter(name -> RouterChainResolver.flatten(Protocol.HTTP, http.middlewares(), List.of(name)).stream()
                        .anyMatch(Middleware::controlsAccess))
                .toList();
    }
}
