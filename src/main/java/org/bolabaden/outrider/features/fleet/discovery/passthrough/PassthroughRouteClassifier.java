package org.bolabaden.outrider.features.fleet.discovery.passthrough;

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
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.Endpoint;

/** Sorts this node's TCP routers, and its hosts with client certificates, into claims and unshared routers. Pure. */
public final class PassthroughRouteClassifier {
    private static final int LOWEST_PRIORITY = Integer.MIN_VALUE / 2;

    private final Map<Integer, PassthroughEntryPoint> entryPoints;
    private final PassthroughSharingPolicy policy;
    private final RouterPassthroughEligibility eligibility;
    private final boolean oldRules;
    private final boolean checksTlsByRouter;
    private final Map<PassthroughName, PassthroughRoute> claims = new TreeMap<>();
    private final Map<PassthroughName, List<Endpoint>> containers = new HashMap<>();
    private final Set<LocalOnlyTcpRouter> kept = new LinkedHashSet<>();
    private final Set<String> judgedHttp = new HashSet<>();

    /**
     * Finds the TLS server names in this node's Traefik that other nodes may pass through to it. The time since which
     * it has had each name is added later.
     *
     * @param clients the entry point for HTTPS clients
     */
    public PassthroughRouteClassifier(
            TraefikConfig config,
            Optional<TraefikVersion> version,
            Optional<String> clients,
            PassthroughSharingPolicy policy) {
        this.entryPoints = PassthroughEntryPoint.all(config, clients);
        this.policy = policy;
        this.eligibility = new RouterPassthroughEligibility(config, new RouterChainResolver(config), clients);
        this.oldRules = config.oldRules().orElse(false);
        this.checksTlsByRouter =
                version.filter(TraefikVersion::checksTlsOptionsByRouter).isPresent();
        config.tcp()
                .routers()
                .values()
                .forEach(router -> eligibility
                        .unclaimed(router)
                        .forEach(why -> kept.add(
                                LocalOnlyTcpRouter.of(router, why, router.enabled() && !router.isCatchAll()))));
        // The entry point for clients is judged first, so that a name which it passes through is not reported for the
        // other entry points.
        entryPoints.values().stream()
                .sorted(Comparator.comparing(entryPoint -> entryPoint.port() != PassthroughName.CLIENTS))
                .forEach(this::judge);
        entryPoint(PassthroughName.CLIENTS)
                .ifPresent(entryPoint -> config.http()
                        .onlyBrokenAt(entryPoint.name())
                        .forEach((host, routers) -> routers.stream()
                                .filter(policy::needsOwnersTls)
                                .findFirst()
                                .ifPresent(router -> close(entryPoint, host, router))));
    }

    /**
     * Has the other nodes close a host whose broken router still demands a client certificate here. Their wildcard or
     * catch-all would serve it without one. The claim ranks last, so that a working copy gets the connections.
     */
    private void close(PassthroughEntryPoint entryPoint, String host, Router broken) {
        if (TcpRuleExtraMatchers.isHost(host) && policy.whyOwn(host).isEmpty()) {
            PassthroughName name = new PassthroughName(host, entryPoint.port());
            claims.put(
                    name,
                    new PassthroughRoute(
                            name,
                            PassthroughRoute.Kind.CLIENT_CERTIFICATE,
                            PassthroughRoute.State.KEPT,
                            broken.shortName(),
                            "",
                            LOWEST_PRIORITY,
                            entryPoint.name(),
                            entryPoint.isInternal(),
                            Instant.EPOCH,
                            List.of(),
                            policy.copyPolicy(host)));
        }
    }

    private void judge(PassthroughEntryPoint entryPoint) {
        hosts(entryPoint.https().all().stream().filter(policy::needsOwnersTls))
                .forEach(host -> claim(
                        entryPoint, host, PassthroughRoute.Kind.CLIENT_CERTIFICATE, entryPoint.httpsNaming(host)));
        hosts(entryPoint.tcp().all().stream()
                        .filter(router -> router.tlsOptions().isPresent()))
                .forEach(host -> entryPoint
                        .httpsTaking(host)
                        .ifPresentOrElse(
                                http -> keep(
                                        entryPoint.tcpNaming(host),
                                        "Traefik routes " + host + " to the HTTP router " + http.shortName()),
                                () -> claim(entryPoint, host, PassthroughRoute.Kind.TCP, entryPoint.tcpNaming(host))));
    }

    private static Stream<String> hosts(Stream<Router> routers) {
        return routers.flatMap(router -> PassthroughEntryPoint.hosts(router).stream())
                .distinct();
    }

    private void claim(
            PassthroughEntryPoint entryPoint, String host, PassthroughRoute.Kind kind, List<Router> routers) {
        if (routers.isEmpty() || !TcpRuleExtraMatchers.isHost(host)) {
            keep(routers, host + " is not a fully qualified host name");
            return;
        }
        PassthroughName name = new PassthroughName(host, entryPoint.port());
        String condition = kind == PassthroughRoute.Kind.TCP ? TcpRuleExtraMatchers.of(routers, host) : "";
        Router highest = Collections.max(routers, Comparator.comparingInt(Router::priority));
        claims.put(
                name,
                new PassthroughRoute(
                        name,
                        kind,
                        state(entryPoint, host, routers, condition),
                        highest.shortName(),
                        TcpRuleExtraMatchers.canBe(condition) ? condition : "",
                        highest.priority(),
                        entryPoint.name(),
                        entryPoint.isInternal(),
                        Instant.EPOCH,
                        routers.stream()
                                .flatMap(eligibility::accessControl)
                                .distinct()
                                .sorted()
                                .toList(),
                        policy.copyPolicy(host),
                        checksTlsByRouter && kind == PassthroughRoute.Kind.CLIENT_CERTIFICATE
                                ? MisdirectedRequestMatcher.of(routers, host)
                                : MisdirectedRequestMatcher.WHOLE_HOST));
        containers.put(
                name,
                routers.stream().flatMap(eligibility::containers).distinct().toList());
        routers.stream()
                .filter(router -> kind == PassthroughRoute.Kind.CLIENT_CERTIFICATE
                        && router.rule().filter(Rule::takesUnnamedHosts).isEmpty())
                .forEach(router -> judgedHttp.add(router.shortName()));
    }

    private PassthroughRoute.State state(
            PassthroughEntryPoint entryPoint, String host, List<Router> routers, String condition) {
        Optional<String> own = policy.whyOwn(host);
        if (own.isPresent()) {
            keep(routers, own.get());
            return PassthroughRoute.State.OWN;
        }
        EntryPoint.Trust trust = entryPoint.settings().proxyProtocol();
        boolean trustsNone = !trust.insecure() && trust.trustedIps().isEmpty();
        if (trustsNone && entryPoint.port() != PassthroughName.CLIENTS) {
            // This entry point trusts no sender of PROXY headers and may be internal, so do not share the name
            // here. Report that only if the clients' entry point lacks the name, since routers without entryPoints
            // listen everywhere.
            if (!claims.containsKey(new PassthroughName(host, PassthroughName.CLIENTS))) {
                policy.whyUntrusted(entryPoint.settings()).ifPresent(why -> keepUnasked(routers, why));
            }
            return PassthroughRoute.State.OWN;
        }
        Optional<String> fault = fault(host, routers, condition);
        fault.or(() -> policy.whyUntrusted(entryPoint.settings())).ifPresent(why -> keepUnasked(routers, why));
        if (fault.isPresent() || trustsNone) {
            return PassthroughRoute.State.KEPT;
        }
        return routers.stream().allMatch(eligibility::isDown)
                ? PassthroughRoute.State.DOWN
                : PassthroughRoute.State.SERVING;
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
        return routers.stream()
                .flatMap(router -> eligibility.kept(router).stream())
                .findFirst();
    }

    private void keep(List<Router> routers, String why) {
        routers.forEach(router -> kept.add(LocalOnlyTcpRouter.of(router, why, false)));
    }

    private void keepUnasked(List<Router> routers, String why) {
        routers.forEach(router -> kept.add(LocalOnlyTcpRouter.of(router, why, true)));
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
                .flatMap(entryPoint -> entryPoint.tcpTaking(name.host()))
                .filter(eligibility::usesClientAddress)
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
