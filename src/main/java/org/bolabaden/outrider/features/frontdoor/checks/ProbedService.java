package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.overview.ServiceHostNameIndex;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * A service as a request through a proxy meets it. Pure.
 *
 * @param serving the backends that pass their checks and get requests
 * @param path the page to ask for
 * @param scope the rule for the paths that no other service of its host takes; empty if they are not known
 */
record ProbedService(Service service, List<Backend> serving, String path, Optional<String> scope) {

    /**
     * Chooses the page of the check, which the application is known to serve and to bear, unless another service could
     * get it.
     */
    static ProbedService of(ServicePlan plan, Map<String, List<Service>> byHost) {
        Service service = plan.service();
        List<ServerPlan> serving = plan.servers().stream()
                .filter(server -> server.serving() && !server.is(Order.SERVE_AS_IF_UP))
                .toList();
        List<String> paths = service.site().reach().paths();
        boolean alone = paths.isEmpty()
                && ServiceHostNameIndex.of(service)
                        .allMatch(host -> byHost.getOrDefault(host, List.of()).size() < 2);
        String path = serving.stream()
                .findFirst()
                .filter(server -> (alone || service.route().isPresent()) && !server.is(Order.SERVE_UNVERIFIED))
                .flatMap(server -> pageOf(server.backend().check()))
                .or(() -> service.route().map(DiscoveredRoute::path))
                .or(() -> paths.stream().findFirst().map(HostPathRoute::stem))
                .filter(page -> page.startsWith("/"))
                .orElse("/");
        return new ProbedService(
                service,
                serving.stream().map(ServerPlan::backend).toList(),
                path,
                alone
                        ? Optional.of(service.route().map(DiscoveredRoute::rule).orElse(FrontDoorProbe.ANY_PATH))
                        : service.route().map(route -> scope(route, byHost)));
    }

    private static String scope(DiscoveredRoute own, Map<String, List<Service>> byHost) {
        return RouterMiddlewareChain.scope(
                own.rule(),
                byHost.getOrDefault(own.host().text(), List.of()).stream()
                        .flatMap(other -> other.route().stream())
                        .map(DiscoveredRoute::rule),
                own.askedName(),
                own.path());
    }

    /** Returns true if a check of the user's asks for a page every few seconds, so that the evidence does not age. */
    boolean hasWrittenPage() {
        return serving.stream()
                .map(Backend::check)
                .anyMatch(check ->
                        pageOf(check).isPresent() && check.schedule().maxWait().isEmpty());
    }

    /** Returns true for a route that its checks spare too: it has an exact path, or its label forbids requests. */
    boolean isNeverProbed() {
        return service.route().isPresent()
                && serving.stream().anyMatch(backend -> pageOf(backend.check()).isEmpty());
    }

    /** Returns the application of a service in services.yaml. Its own check says what it is asked at rest. */
    PathApplication written() {
        return new PathApplication(
                "",
                service.backends().stream()
                        .filter(own -> own.local()
                                && service.section() == RegistrySection.HTTP
                                && !own.tls()
                                && pageOf(own.check()).isEmpty())
                        .flatMap(own -> frontPage(own).stream())
                        .toList(),
                List.of(),
                serving.stream()
                        .findFirst()
                        .filter(_ -> service.section() == RegistrySection.HTTP)
                        .flatMap(this::frontPage));
    }

    private Optional<FrontDoorProbe> frontPage(Backend backend) {
        String page = service.site().changes().stripPath()
                ? "/"
                : service.site().reach().paths().stream()
                        .findFirst()
                        .map(HostPathRoute::stem)
                        .filter(stem -> stem.matches("/[!-~]*"))
                        .orElse("/");
        boolean tls =
                backend.url().filter(url -> "https".equals(url.getScheme())).isPresent();
        return backend.protocol()
                .host()
                .or(() -> backend.url().map(url -> Endpoint.of(url).host()))
                .or(() -> service.hosts().stream().findFirst().map(host -> HostPattern.sample(host.text())))
                .filter(_ -> !backend.protocol().http2())
                .map(host -> FrontDoorProbe.request(backend.address(), tls, host, page)
                        .direct(true));
    }

    private static Optional<String> pageOf(HealthCheckDefinition check) {
        if (check instanceof HealthCheckDefinition.Several several) {
            return several.parts().stream()
                    .flatMap(part -> pageOf(part).stream())
                    .findFirst();
        }
        return check instanceof HealthCheckDefinition.Http http
                        && http.common().port().isEmpty()
                        && http.common().address().isEmpty()
                ? Optional.of(http.request().path())
                : Optional.empty();
    }

    /** Returns true if Outrider's requests have a made-up name, which the application may refuse. */
    boolean isPattern() {
        return service.route().filter(route -> route.host().isPattern()).isPresent();
    }

    String name() {
        return service.name().value();
    }

    /** Returns the service's hosts, without those that only redirect. */
    Stream<String> hosts() {
        return service.route()
                .map(route -> Stream.of(route.askedName()))
                .orElseGet(() -> ServiceHostNameIndex.of(service))
                .filter(host -> service.site().changes().formerHosts().noneMatch(host::equalsIgnoreCase));
    }

    /**
     * Returns the request path with its request. Where no check asks for a page, a healthy application may refuse that
     * request.
     */
    RequestPath withProbe(RequestPath requestPath, FrontDoorProbe base) {
        if (serving.isEmpty()) {
            return requestPath;
        }
        Backend first = serving.getFirst();
        boolean http2 = service.protocol().http2()
                || service.route().filter(DiscoveredRoute::http2).isPresent();
        FrontDoorProbe probe = base.following(hasWrittenPage() ? Optional.empty() : scope);
        Optional<FrontDoorProbe> frontPage = service.route()
                .filter(route -> !route.path().equals(path) && route.auth() == AuthMiddlewarePresence.NONE)
                .filter(route -> !Rule.readOrGuess(route.rule()).isExactPath(route.askedName(), route.path()))
                .map(route -> base.following(scope).at(route.path()));
        return requestPath
                .withProbe(probe)
                .endingAt(new PathApplication("", List.of(), List.of(), frontPage))
                .servedBy(first)
                .with(
                        RequestPath.Trait.UNSURE,
                        http2 || isPattern() || pageOf(first.check()).isEmpty())

                // Clients who come by a tunnel have the same address as this request, and so share its rate limit.
                .with(
                        RequestPath.Trait.ONLY_IN_DOUBT,
                        service.site().access().rate().isPresent())
                .dependingOn(
                        service.site(),
                        service.middlewares(),
                        serving.stream().map(Backend::address).toList());
    }

    /** Names the backends that get the requests. */
    List<String> addresses() {
        return serving.stream()
                .map(backend -> service.route().isPresent()
                        ? "Traefik on " + backend.node()
                        : backend.address().toString())
                .toList();
    }
}
