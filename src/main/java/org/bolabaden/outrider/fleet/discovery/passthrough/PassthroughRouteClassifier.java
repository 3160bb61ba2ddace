package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.settings.TraefikVersion;
import org.bolabaden.outrider.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.fleet.traefik.model.Router;
import org.bolabaden.outrider.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.Endpoint;

/** Sorts this node's TCP routers, and its hosts with client certificates, into claims and unshared routers. Pure. */
public final class PassthroughRouteClassifier {
    private static final int LOWEST_PRIORITY = Integer.MIN_VALUE / 2;

    private final Map<Integer, PassthroughEntryPoint> entryPoints;
    private final PassthroughSharingPolicy policy;
    private final RouterPassthroughEligibility faults;
    private final boolean oldRules;
    private final boolean guardsByRouter;
    private final Map<PassthroughName, PassthroughRoute> claims = new TreeMap<>();
    private final Map<PassthroughName, List<Endpoint>> containers = new HashMap<>();
    private final Set<LocalOnlyTcpRouter> kept = new LinkedHashSet<>();
    private final Set<String> judgedHttp = new HashSet<>();

    /**
     * Finds the TLS server names in this node's Traefik that other nodes may pass through to it. The time since which
     * it has had each name is added later.
     *
     * @param visitors the entry point for HTTPS visitors
     */
    public PassthroughRouteClassifier(
            TraefikConfig config,
            Optional<TraefikVersion> version,
            Optional<String> visitors,
            PassthroughSharingPolicy policy) {
        this.entryPoints = PassthroughEntryPoint.all(config, visitors);
        this.policy = policy;
        this.faults = new RouterPassthroughEligibility(config, new RouterChainResolver(config), visitors);
        this.oldRules = config.oldRules().orElse(false);
        this.guardsByRouter =
                version.filter(TraefikVersion::checksTlsOptionsByRouter).isPresent();
        config.tcp()
                .routers()
                .values()
                .forEach(router ->
                        faults.unclaimed(router).forEach(why -> kept.add(LocalOnlyTcpRouter.of(router, why))));
        // The entry point for visitors is judged first, so that a name which it passes through is not reported for the
        // other entry points.
        entryPoints.values().stream()
                .sorted(Comparator.comparing(at -> at.port() != PassthroughName.VISITORS))
                .forEach(this::judge);
        entryPoint(PassthroughName.VISITORS)
                .ifPresent(at -> config.http()
                        .onlyBrokenAt(at.name())
                        .forEach((host, routers) -> routers.stream()
                                .filter(policy::needsOwnersTls)
                                .findFirst()
                                .ifPresent(router -> close(at, host, router))));
    }

    /**
     * Has the other nodes close a host whose broken router still demands a client certificate here. Their wildcard or catch-all would
     * serve it without one. The claim ranks last, so that a working twin gets the connections.
     */
    private void close(PassthroughEntryPoint at, String host, Router broken) {
        if (TcpRuleExtraMatchers.isHost(host) && policy.whyOwn(host).isEmpty()) {
            PassthroughName name = new PassthroughName(host, at.port());
            claims.put(
                    name,
                    new PassthroughRoute(
                            name,
                            PassthroughRoute.Kind.CLIENT_CERTIFICATE,
                            PassthroughRoute.Standing.KEPT,
                            broken.shortName(),
                            "",
                            LOWEST_PRIORITY,
                            at.name(),
                            at.isInternal(),
                            Instant.EPOCH,
                            List.of(),
                            policy.copies(host)));
        }
    }

    private void judge(PassthroughEntryPoint at) {
        hosts(at.https().all().stream().filter(policy::needsOwnersTls))
                .forEach(host -> claim(at, host, PassthroughRoute.Kind.CLIENT_CERTIFICATE, at.httpsNaming(host)));
        hosts(at.tcp().all().stream().filter(router -> router.tlsOptions().isPresent()))
                .forEach(host -> at.httpsTaking(host)
                        .ifPresentOrElse(
                                http -> keep(
                                        at.tcpNaming(host),
                                        "Traefik routes " + host + " to the HTTP router " + http.shortName()),
                                () -> claim(at, host, PassthroughRoute.Kind.TCP, at.tcpNaming(host))));
    }

    private static Stream<String> hosts(Stream<Router> routers) {
        return routers.flatMap(router -> PassthroughEntryPoint.hosts(router).stream())
                .distinct();
    }

    private void claim(PassthroughEntryPoint at, String host, PassthroughRoute.Kind kind, List<Router> routers) {
        if (routers.isEmpty() || !TcpRuleExtraMatchers.isHost(host)) {
            keep(routers, host + " is not a fully qualified host name");
            return;
        }
        PassthroughName name = new PassthroughName(host, at.port());
        String condition = kind == PassthroughRoute.Kind.TCP ? TcpRuleExtraMatchers.of(routers, host) : "";
        Router highest = Collections.max(routers, Comparator.comparingInt(Router::priority));
        claims.put(
                name,
                new PassthroughRoute(
                        name,
                        kind,
                        standing(at, host, routers, condition),
                        highest.shortName(),
                        TcpRuleExtraMatchers.canBe(condition) ? condition : "",
                        highest.priority(),
                        at.name(),
                        at.isInternal(),
                        Instant.EPOCH,
                        routers.stream()
                                .flatMap(faults::guards)
                                .distinct()
                                .sorted()
                                .toList(),
                        policy.copies(host),
                        guardsByRouter && kind == PassthroughRoute.Kind.CLIENT_CERTIFICATE
                                ? MisdirectedRequestMatcher.of(routers, host)
                                : MisdirectedRequestMatcher.WHOLE_HOST));
        containers.put(
                name, routers.stream().flatMap(faults::containers).distinct().toList());
        routers.stream()
                .filter(router -> kind == PassthroughRoute.Kind.CLIENT_CERTIFICATE
                        && router.rule().filter(Rule::takesUnnamedHosts).isEmpty())
                .forEach(router -> judgedHttp.add(router.shortName()));
    }

    private PassthroughRoute.Standing standing(
            PassthroughEntryPoint at, String host, List<Router> routers, String condition) {
        Optional<String> own = policy.whyOwn(host);
        if (own.isPresent()) {
            keep(routers, own.get());
            return PassthroughRoute.Standing.OWN;
        }
        EntryPoint.Trust trust = at.settings().proxyProtocol();
        boolean trustsNone = !trust.insecure() && trust.trustedIps().isEmpty();
        if (trustsNone && at.port() != PassthroughName.VISITORS) {
            // This entry point trusts no sender of PROXY headers and may be internal, so do not share the name
            // here. Report that only if the visitors' entry point lacks the name, since routers without entryPoints
            // listen everywhere.
            if (!claims.containsKey(new PassthroughName(host, PassthroughName.VISITORS))) {
                policy.whyUntrusted(at.settings()).ifPresent(why -> keep(routers, why));
            }
            return PassthroughRoute.Standing.OWN;
        }
        Optional<String> fault = fault(host, routers, condition);
        fault.or(() -> policy.whyUntrusted(at.settings())).ifPresent(why -> keep(routers, why));
        if (fault.isPresent() || trustsNone) {
            return PassthroughRoute.Standing.KEPT;
        }
        return routers.stream().allMatch(faults::isDown)
                ? PassthroughRoute.Standing.DOWN
                : PassthroughRoute.Standing.SERVING;
    }

    private Optional<String> fault(String host, List<Router> routers, String condition) {
        if (!policy.writesRouters()) {
            return Optional.of("it needs TLS passthrough; add builtin:traefik-http under 'templates' in this node's"
                    + " watcher.yaml");
        }
        if (!TcpRuleExtraMatchers.canBe(condition)) {
            return Optional.of("other nodes cannot use its rule, expected HostSNI, optionally combined with ClientIP"
                    + " or ALPN");
        }
        boolean conflict = routers.getFirst().protocol() == Protocol.HTTP
                && routers.stream().map(Router::tlsOptions).distinct().count() > 1;
        if (conflict) {
            return Optional.of(
                    "the routers for " + host + " have different TLS options, so Traefik applies none of them");
        }
        return routers.stream().flatMap(router -> faults.kept(router).stream()).findFirst();
    }

    private void keep(List<Router> routers, String why) {
        routers.forEach(router -> kept.add(LocalOnlyTcpRouter.of(router, why)));
    }

    Collection<PassthroughRoute> claims() {
        return claims.values();
    }

    List<Endpoint> containers(PassthroughName name) {
        return containers.getOrDefault(name, List.of());
    }

    /** Returns a TCP router that may get the name's connections, and uses the client's address. */
    Optional<Router> usingClientAddress(PassthroughName name) {
        return entryPoint(name.port()).stream()
                .flatMap(at -> at.tcpTaking(name.host()))
                .filter(faults::usesClientAddress)
                .findFirst();
    }

    List<LocalOnlyTcpRouter> kept() {
        return List.copyOf(kept);
    }

    /** Returns true if that HTTP router is passed through, or else is listed in {@link #kept} with the reason. */
    boolean hasJudged(String httpRouter) {
        return judgedHttp.contains(httpRouter);
    }

    Optional<PassthroughEntryPoint> entryPoint(int port) {
        return Optional.ofNullable(entryPoints.get(port));
    }

    boolean writesRouters() {
        return policy.writesRouters();
    }

    boolean oldRules() {
        return oldRules;
    }
}
