package org.bolabaden.outrider.features.fleet.traefik;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPointsForTlsRouters;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * Finds out how an HTTP-01 challenge gets through this node's Traefik to Outrider. Pure.
 *
 * <p>Traefik's own resolver has the highest priority of all, and the redirection of an entry point the next by default.
 * Both lie above what a router in a file may have. So the CA is redirected to HTTPS, where an address list,
 * authentication, TLS options or a TCP router may stop it. In that case a TCP router, which comes before every HTTP
 * router, hands the connections of the HTTP entry point to Outrider during the order. That entry point serves nothing
 * but its redirection, which Outrider then sends itself.
 *
 * <p>Traefik also puts the middlewares of an entry point in front of every HTTP router there. Its own resolver gets
 * past them by TLS-ALPN-01, which Outrider cannot answer: Traefik ignores such a certificate in a file, refuses
 * {@code ALPN(`acme-tls/1`)} in a rule, and prefers a host's HTTPS router to every TCP router. So the same TCP router
 * goes round such a {@link Barrier}. It exists only while the CA validates, because the entry point's clients have to
 * wait meanwhile.
 *
 * @param running Traefik's configuration without Outrider's routers, as far as its API has shown it
 * @param passesNames whether Outrider has TCP routers that pass names through to other nodes
 */
public record AcmeChallengeReachability(NodeSettings.Traefik traefik, TraefikConfig running, boolean passesNames) {
    // This is above any priority that a label is likely to set, and within what Traefik allows on every machine.
    private static final long USUAL_PRIORITY = 2_000_000_000;
    // Traefik refuses a router above this priority.
    private static final long HIGHEST_PRIORITY = Long.MAX_VALUE - 1_000;
    private static final String RESOLVER = "acme-http@internal";
    private static final Set<String> AUTH_AND_ALLOWLISTS =
            Set.of("basicauth", "digestauth", "ipallowlist", "ipwhitelist");
    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    /**
     * The redirection of an entry point.
     *
     * @param port the port with its colon; empty for the scheme's own
     */
    public record Redirect(String scheme, String port, boolean permanent) {}

    /** Whether the middlewares of the HTTP entry point stop the CA. */
    public enum Barrier {
        NONE,
        /** A plugin, an auth server, a redirection or a changed path may stop it, or let it pass. */
        POSSIBLE,
        /** A password or an address list stops it. */
        CERTAIN
    }

    /** Returns the name of the entry point for HTTPS clients. */
    String secure() {
        return traefik.httpsEntryPoint()
                .or(() -> EntryPointsForTlsRouters.forHttps(running))
                .orElse(EntryPointsForTlsRouters.USUAL);
    }

    private Optional<EntryPoint> plain() {
        return traefik.httpEntryPoint()
                .or(() -> EntryPoint.forClients(HTTP, "web", running.entryPoints()))
                .map(running.entryPoints()::get);
    }

    /** Returns the entry points of the router for plain HTTP; empty for Traefik's default ones. */
    List<String> plainEntryPoints() {
        return traefik.httpEntryPoint().or(() -> plain().map(EntryPoint::name)).stream()
                .toList();
    }

    /** Returns a priority above that of every router and redirection which a router in a file can outrank. */
    long priority() {
        return Stream.concat(
                        running.http().routers().values().stream()
                                .filter(Router::enabled)
                                .map(router -> router.definition()
                                        .at("priority")
                                        .node()
                                        .asLong()),
                        plain().stream()
                                .flatMap(entryPoint ->
                                        entryPoint.redirectPriority().stream().boxed()))
                .filter(rival -> rival < HIGHEST_PRIORITY)
                .map(rival -> rival + 1)
                .reduce(USUAL_PRIORITY, Math::max);
    }

    /** Returns the redirection of the HTTP entry point, if it takes every request before any router in a file. */
    public Optional<Redirect> redirectOfAll() {
        return plain().filter(AcmeChallengeReachability::redirectsAll).flatMap(this::redirect);
    }

    private static boolean redirectsAll(EntryPoint entryPoint) {
        OptionalLong priority = entryPoint.redirectPriority();
        return priority.isPresent()
                && priority.getAsLong() >= HIGHEST_PRIORITY
                && !entryPoint.definition().at("allowACMEByPass").exists();
    }

    private Optional<Redirect> redirect(EntryPoint from) {
        TraefikConfigTree settings = from.definition().at("http", "redirections", "entryPoint");
        String to = settings.at("to").text();
        String scheme = settings.at("scheme").text().equals("http") ? "http" : "https";
        Optional<Integer> port = to.matches(":[0-9]{1,5}")
                ? Optional.of(Integer.parseInt(to.substring(1)))
                : Optional.ofNullable(running.entryPoints().get(to)).map(EntryPoint::port);
        return port.map(number -> new Redirect(
                scheme,
                number == (scheme.equals("http") ? HTTP : HTTPS) ? "" : ":" + number,
                settings.at("permanent").exists()));
    }

    /**
     * Returns the entry point whose connections Outrider has to take, because no HTTP router would get the challenge.
     */
    Optional<String> takenEntryPoint() {
        return redirectOfAll().filter(redirect -> !isFollowed(redirect)).isPresent()
                ? freeEntryPoint()
                : Optional.empty();
    }

    /** Returns the HTTP entry point, unless a resolver or a TCP router without TLS would lose its connections there. */
    Optional<String> freeEntryPoint() {
        return hasResolver()
                ? Optional.empty()
                : plain().map(EntryPoint::name)
                        .filter(name -> tcpRoutersAt(name)
                                .allMatch(router -> router.tlsOptions().isPresent()));
    }

    /**
     * Returns the barrier that Outrider can go round by taking the connections of an entry point which serves clients.
     */
    public Barrier barrier() {
        return redirectOfAll().isEmpty() && freeEntryPoint().isPresent() ? ofMiddlewares() : Barrier.NONE;
    }

    private Barrier ofMiddlewares() {
        List<Middleware> all = RouterChainResolver.flatten(
                Protocol.HTTP,
                running.http().middlewares(),
                plain().map(EntryPoint::middlewares).orElse(List.of()));
        if (all.stream().anyMatch(one -> AUTH_AND_ALLOWLISTS.contains(one.type()))) {
            return Barrier.CERTAIN;
        }
        return all.stream().anyMatch(one -> one.controlsAccess() || one.redirects() || one.rewritesPath())
                ? Barrier.POSSIBLE
                : Barrier.NONE;
    }

    /** Returns true if nothing is known that could stop the CA after the redirection. */
    private boolean isFollowed(Redirect redirect) {
        Optional<EntryPoint> secure = Optional.ofNullable(running.entryPoints().get(secure()));
        return redirect.port().isEmpty()
                && !passesNames
                && tcpRoutersAt(secure()).findAny().isEmpty()
                && Stream.concat(plain().stream(), secure.stream())
                        .allMatch(one -> one.middlewares().isEmpty())
                && secure.flatMap(EntryPoint::tlsOptions).stream().allMatch(TlsOptions.DEFAULT::equals)
                && running.http().routers().values().stream().noneMatch(Router::hasOwnTlsOptions)
                && running.tlsOptions().isEmpty()
                && running.unreadableFiles().isEmpty();
    }

    private Stream<Router> tcpRoutersAt(String entryPoint) {
        return running.tcp().routers().values().stream()
                .filter(router -> router.entryPoints().contains(entryPoint));
    }

    private boolean hasResolver() {
        return running.http().routers().containsKey(RESOLVER);
    }

    /** Returns what in this Traefik keeps challenges from Outrider, with the remedy; empty if nothing is known to. */
    public Optional<String> obstacle() {
        if (hasResolver()) {
            return Optional.of(
                    "a Traefik certificate resolver intercepts every ACME challenge: remove its httpChallenge, or set"
                            + " allowACMEByPass: true at its entry point");
        }
        return freeEntryPoint().isPresent() || ofMiddlewares() == Barrier.NONE
                ? Optional.empty()
                : plain().map(one -> "ACME challenges can be blocked by the middleware "
                        + String.join(", ", one.middlewares())
                        + " at the entry point " + one.name()
                        + ": move that middleware to the HTTPS entry point, or to the routers");
    }
}
