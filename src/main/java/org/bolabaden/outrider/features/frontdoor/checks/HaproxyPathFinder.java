package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Site;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.core.health.replicas.LikelyRedisPoolDetector;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.features.certificates.served.ProxyListenAddresses;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Finds the request paths of services through HAProxy: by the settings where a built-in template makes them, and else
 * by its files. Pure.
 */
record HaproxyPathFinder(NodeSettings settings, HaproxyFrontends.Reading haproxy) {

    /** Returns no request path if HAProxy has no backend for the service. */
    Stream<RequestPath> of(ProbedService probed) {
        Service service = probed.service();
        String backend = haproxy.backends().get(service.name());
        if (!service.ownBinds().isEmpty() && isRendered(service)) {
            // The clients reach the local server itself, which has the port.
            return Stream.of(RequestPath.spared(OverviewInput.HAPROXY, probed.name(), ""));
        }
        if (service.isFollowed() && !mayBeProbed(service)) {
            // A request would have to guess the host, and a bare connection would reach a database.
            return Stream.of(RequestPath.spared(OverviewInput.HAPROXY, probed.name(), ""));
        }
        if (backend == null) {
            return Stream.empty();
        }
        List<String> hosts = probed.hosts().toList();
        if (isRendered(service) && backend.equals(probed.name())) {
            return (hosts.isEmpty() ? Stream.of("") : hosts.stream())
                    .map(host -> rendered(probed, host).countedAs(backend));
        }
        String host = service.section() == RegistrySection.TCP
                ? ""
                : service.isFollowed()
                        ? service.backends().getFirst().check().askedHost().orElse(probed.name())
                        : HostPattern.sample(service.hosts().getFirst().text());
        return Stream.of(handWritten(probed, host, backend)
                .countedAs(backend)
                .dependingOn(haproxy.worker())
                .with(RequestPath.Trait.HAND_WRITTEN, true)
                .with(RequestPath.Trait.UNSURE, true));
    }

    /** Returns true if services.yaml tells that the followed backend has a page to ask for, or is a Redis. */
    private static boolean mayBeProbed(Service service) {
        Backend first = service.backends().getFirst();
        boolean asWritten = first.followed()
                .filter(server -> server.checking() == FollowedServer.Checking.AS_WRITTEN)
                .isPresent();
        return asWritten
                && (service.section() == RegistrySection.HTTP
                        || service.primary().isPresent());
    }

    private boolean isRendered(Service service) {
        return settings.templates().stream()
                .anyMatch(template -> template.kind()
                        .equals("builtin:haproxy-" + service.section().key()));
    }

    private static RequestPath withProbe(ProbedService probed, FrontDoorProbe probe) {
        return probed.withProbe(RequestPath.pending(OverviewInput.HAPROXY, probed.name(), probe.host()), probe)
                .passing(RequestPathText.of(List.of(), probed.addresses()));
    }

    private RequestPath rendered(ProbedService probed, String host) {
        boolean edited = settings.templates().stream()
                .anyMatch(template -> ProxyKind.of(template) == ProxyKind.HAPROXY && !template.isBuiltin());
        return (probed.service().section() == RegistrySection.TCP
                        ? connection(probed.service())
                        : request(host, probed.path()))
                .map(probe -> withProbe(probed, probe).dependingOn(edited ? haproxy.worker() : 0))
                .map(path -> isProbedAtRest(probed.service())
                        ? path.endingAt(new PathApplication(probed.name(), List.of(), List.of(), Optional.empty()))
                        : path)
                .orElseGet(() -> RequestPath.spared(OverviewInput.HAPROXY, probed.name(), host));
    }

    /**
     * A Redis at its limit of clients passes a check of its port. With Sentinels, the primary's {@code INFO} shows
     * that.
     */
    private static boolean isProbedAtRest(Service service) {
        return LikelyRedisPoolDetector.mayBeRedis(service) && service.sentinel().isEmpty();
    }

    /**
     * HAProxy would close a bare connection to a port that is for certain clients, or that chooses its service by TLS.
     */
    private Optional<FrontDoorProbe> connection(Service service) {
        Site site = service.site();
        if (site.isProtected()
                || !service.hosts().isEmpty()
                || site.entryPoint().certificate().isPresent()
                || !site.entryPoint().proxies().isEmpty()) {
            return Optional.empty();
        }
        return service.port().stream()
                .mapToObj(port -> settings.haproxy().tcpBind().beforePort().getFirst() + ":" + port)
                .findFirst()
                .map(bind -> FrontDoorProbe.connection(ProxyListenAddresses.ofBind(bind)));
    }

    private Optional<FrontDoorProbe> request(String host, String path) {
        if (host.isEmpty() || !settings.haproxy().proxies().isEmpty()) {
            return Optional.empty();
        }
        Optional<Endpoint> secure = ProxyListenAddresses.ofHaproxy(settings);
        return Optional.of(FrontDoorProbe.request(
                secure.orElseGet(
                        () -> ProxyListenAddresses.ofBind(settings.haproxy().httpBind())),
                secure.isPresent(),
                host,
                path));
    }

    private RequestPath handWritten(ProbedService probed, String host, String backend) {
        if (probed.serving().isEmpty()) {
            return RequestPath.pending(OverviewInput.HAPROXY, probed.name(), host);
        }
        int port = probed.service().port().orElse(0);
        return haproxy.leadingTo(backend).stream()
                .max(Comparator.comparing(
                                (HaproxyFrontends.Bind bind) -> bind.address().port() == port)
                        .thenComparing(bind -> bind.tls() != host.isEmpty()))
                .map(bind -> withProbe(
                        probed,
                        host.isEmpty()
                                ? FrontDoorProbe.connection(bind.address())
                                : FrontDoorProbe.request(bind.address(), bind.tls(), host, probed.path())))
                .orElseGet(
                        () -> haproxy.binds().isEmpty()
                                ? RequestPath.of(
                                        OverviewInput.HAPROXY,
                                        probed.name(),
                                        host,
                                        Result.UNVERIFIED,
                                        "no client request was seen yet, and Outrider does not know where HAProxy listens",
                                        "Let Outrider read haproxy.cfg, and set its path in watcher.yaml, as in"
                                                + " 'haproxy: {config: /etc/haproxy/haproxy.cfg}'.")
                                : RequestPath.of(
                                        OverviewInput.HAPROXY,
                                        probed.name(),
                                        host,
                                        Result.UNVERIFIED,
                                        "no client request was seen yet, and Outrider finds no port that leads to the backend",
                                        "If the backend has no frontend, add one with 'default_backend' or 'use_backend' to haproxy.cfg. The next client request verifies the route."));
    }
}
