package org.bolabaden.outrider.features.outputs.render.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPointTls;
import org.bolabaden.outrider.features.fleet.traefik.model.HostToRegexpRewriter;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the {@link TlsHostMatcherSyntax} of Outrider's routers. Pure.
 *
 * <p>A router that names a host would cancel the TLS options that a label gives this host later, perhaps while Outrider
 * is stopped. So a router names its host only where nothing else works: to give it TLS options, or to get its
 * connections before a rival. It then adds a final dot, which closes such a label's router instead. The plain name
 * remains for a Traefik that does not check options by router, or whose API has never shown the user's routers.
 */
public final class HostMatcherSyntaxSelector {
    /** The forms for a Traefik whose API has never answered. */
    public static final HostMatcherSyntaxSelector UNKNOWN = new HostMatcherSyntaxSelector(List.of(), Optional.empty());

    private static final String INHERITED = HostToRegexpRewriter.placeholder("inherited");

    private final Map<String, EntryPoint> entryPoints = new HashMap<>();
    private final boolean checksByRouter;

    private record EntryPoint(EntryPointTls tls, List<Rule> rivals) {
        boolean hasRival(String host) {
            return rivals.stream().anyMatch(rule -> rule.mayTake(host));
        }

        Optional<String> optionsOf(String host) {
            return Optional.ofNullable(tls.hosts().get(host));
        }

        /** Returns true if a router of the user's gives the host the default options, and not these. */
        boolean hasDefaultInsteadOf(String options, String host) {
            return !options.equals(TlsOptions.DEFAULT) && tls.defaultHosts().contains(host);
        }

        boolean handsDownNothing() {
            return tls.understood() && tls.resolver().isEmpty() && tls.options().equals(TlsOptions.DEFAULT);
        }
    }

    /**
     * The TLS of the routers for a discovered route.
     *
     * @param own false if they have no {@code tls}, or only the entry point's
     * @param options the TLS options that they name; empty for none
     */
    record OfRoute(boolean own, String options, TlsHostMatcherSyntax form) {}

    public HostMatcherSyntaxSelector(List<EntryPointTls> known, Optional<TraefikVersion> version) {
        checksByRouter =
                version.filter(TraefikVersion::checksTlsOptionsByRouter).isPresent();
        known.forEach(one -> entryPoints.put(
                one.name(),
                new EntryPoint(one, one.rivals().stream().map(Rule::readOrGuess).toList())));
    }

    /**
     * Chooses for a discovered route. The options that a router of the user's gives the host go before the owner's.
     *
     * @param onlyHere true if this node runs the only container, whose label names the host
     * @param resolver that of watcher.yaml
     */
    OfRoute ofRoute(
            ClaimedHost host,
            HopRouterSettings router,
            HopEntryPoint entryPoint,
            boolean onlyHere,
            Optional<String> resolver) {
        return host.isPattern() && router.scheme() == EntryPointScheme.HTTPS
                ? ofPattern(host, router, entryPoint, resolver)
                : ofName(host.text(), router, entryPoint, onlyHere, resolver);
    }

    /** A resolver is told the pattern's wildcard, or it would order the placeholder. */
    private OfRoute ofPattern(
            ClaimedHost pattern, HopRouterSettings router, HopEntryPoint entryPoint, Optional<String> resolver) {
        boolean own = entryPoint.tls() || router.tlsOptions().isPresent();
        Optional<EntryPointTls> inherited = tlsAt(entryPoint.entryPoint()).filter(_ -> !own);
        String orders =
                inherited.map(tls -> tls.understood() ? tls.resolver() : "").orElse(own ? resolver.orElse("") : "");
        if (!own && orders.isEmpty()) {
            return new OfRoute(false, "", TlsHostMatcherSyntax.ofWildcard(pattern, INHERITED, ""));
        }
        String options = router.tlsOptions()
                .or(() -> inherited.map(EntryPointTls::options))
                .orElse(TlsOptions.DEFAULT);
        return new OfRoute(
                own, written(options), TlsHostMatcherSyntax.ofWildcard(pattern, placeholder(options), orders));
    }

    private OfRoute ofName(
            String host,
            HopRouterSettings router,
            HopEntryPoint entryPoint,
            boolean onlyHere,
            Optional<String> resolver) {
        boolean own = entryPoint.tls() || router.tlsOptions().isPresent();
        OfRoute byName = new OfRoute(own, router.tlsOptions().orElse(""), TlsHostMatcherSyntax.BY_NAME);
        EntryPoint at = entryPoints.get(entryPoint.entryPoint());
        if (router.scheme() != EntryPointScheme.HTTPS || (!own && at == null)) {
            return byName;
        }
        if (at == null) {
            return router.tlsOptions().isPresent() ? byName : withOwnTls(TlsOptions.DEFAULT, resolver);
        }
        String options = router.tlsOptions().orElse(own ? TlsOptions.DEFAULT : at.tls.options());
        if (!own && !at.tls.understood()) {
            if (!at.optionsOf(host).orElse(options).equals(options)) {
                // The name would cancel the user's options, and a tls of its own would drop the unknown key.
                return new OfRoute(false, "", TlsHostMatcherSyntax.byPattern(INHERITED, ""));
            }
            return mayHaveDot(host, options, at) && isOrderedWithDot(host, at)
                    ? new OfRoute(false, "", TlsHostMatcherSyntax.withFinalDots(""))
                    : byName;
        }
        Optional<OfRoute> following = followingTheUser(host, options, at, resolver);
        if (following.isPresent()) {
            return following.get();
        }
        boolean named = !onlyHere && (!options.equals(TlsOptions.DEFAULT) || at.hasRival(host));
        if (named && !checksByRouter) {
            return byName;
        }
        String orders = own ? resolver.orElse("") : at.tls.resolver();
        boolean inherits = !own && orders.isEmpty();
        return new OfRoute(
                own,
                inherits ? "" : written(options),
                named
                        ? TlsHostMatcherSyntax.withFinalDots(orders)
                        : TlsHostMatcherSyntax.byPattern(inherits ? INHERITED : placeholder(options), orders));
    }

    /**
     * Chooses for a router that refuses a host, and gives it its owner's TLS options unless a router of the user's has
     * others.
     */
    OfRoute ofRefusal(String host, String options, HopEntryPoint entryPoint) {
        return Optional.ofNullable(entryPoints.get(entryPoint.entryPoint()))
                .flatMap(at -> followingTheUser(host, options, at, Optional.empty()))
                .orElseGet(() -> new OfRoute(
                        true,
                        options,
                        checksByRouter ? TlsHostMatcherSyntax.withFinalDots("") : TlsHostMatcherSyntax.BY_NAME));
    }

    /**
     * Returns the TLS beside a router of the user's that gives the host other options; empty if there is no such
     * router.
     */
    private Optional<OfRoute> followingTheUser(String host, String options, EntryPoint at, Optional<String> resolver) {
        if (checksByRouter && at.hasDefaultInsteadOf(options, host)) {
            return Optional.of(withOwnTls(TlsOptions.DEFAULT, resolver));
        }
        return at.optionsOf(host)
                .filter(ofUser -> !ofUser.equals(options))
                .map(ofUser -> withOwnTls(at.tls.harmless().contains(ofUser) ? ofUser : options, resolver));
    }

    /**
     * Beside a router with the default options, the dot closes that router. Only a demand for client certificates is
     * worth that.
     */
    private boolean mayHaveDot(String host, String options, EntryPoint at) {
        return checksByRouter
                && !(at.hasDefaultInsteadOf(options, host) && at.tls.harmless().contains(options));
    }

    /**
     * An inherited resolver takes its names from the rule. ACME removes the dot, but Tailscale's resolver refuses it.
     */
    private static boolean isOrderedWithDot(String host, EntryPoint at) {
        return at.tls.resolver().isEmpty() || !host.endsWith(".ts.net");
    }

    private static OfRoute withOwnTls(String options, Optional<String> resolver) {
        return new OfRoute(
                true, written(options), TlsHostMatcherSyntax.byPattern(placeholder(options), resolver.orElse("")));
    }

    private static String written(String options) {
        return options.equals(TlsOptions.DEFAULT) ? "" : options;
    }

    private static String placeholder(String options) {
        return HostToRegexpRewriter.placeholder(
                options.equals(TlsOptions.DEFAULT) ? options : "options-" + Integer.toHexString(options.hashCode()));
    }

    /**
     * Chooses for the routers of a service in services.yaml.
     *
     * @param named the TLS options that they name; empty for none
     */
    TlsHostMatcherSyntax ofService(
            List<String> hosts, String named, NodeSettings.Traefik traefik, Optional<String> resolver) {
        List<EntryPoint> matching = entryPointsNamed(traefik.httpsEntryPoint().or(traefik::httpEntryPoint));
        if (matching.isEmpty()) {
            return TlsHostMatcherSyntax.BY_NAME;
        }
        boolean needsName = !named.isEmpty()
                || matching.stream().anyMatch(at -> hosts.stream().anyMatch(at::hasRival));
        if (traefik.httpsEntryPoint().isEmpty()) {
            return needsName || !matching.stream().allMatch(EntryPoint::handsDownNothing)
                    ? inheritingByName(hosts, matching)
                    : TlsHostMatcherSyntax.byPattern(INHERITED, "");
        }
        if (!needsName) {
            return TlsHostMatcherSyntax.byPattern(placeholder(TlsOptions.DEFAULT), resolver.orElse(""));
        }
        return hosts.stream().allMatch(host -> mayHaveDot(host, fullName(named), matching.getFirst()))
                ? TlsHostMatcherSyntax.withFinalDots(resolver.orElse(""))
                : TlsHostMatcherSyntax.BY_NAME;
    }

    private TlsHostMatcherSyntax inheritingByName(List<String> hosts, List<EntryPoint> matching) {
        boolean dotted = matching.stream()
                .allMatch(at -> hosts.stream()
                        .allMatch(host -> mayHaveDot(host, at.tls.options(), at) && isOrderedWithDot(host, at)));
        return dotted ? TlsHostMatcherSyntax.withFinalDots("") : TlsHostMatcherSyntax.BY_NAME;
    }

    private static String fullName(String named) {
        return named.isEmpty() ? TlsOptions.DEFAULT : TlsOptions.inFile(named);
    }

    /**
     * Returns the TLS options of a service's routers, if a router of the user's gives the host the default ones
     * instead.
     *
     * @param named the TLS options that the service's routers name; empty for none
     */
    public Optional<String> lackedByTheUser(String host, String named, NodeSettings.Traefik traefik) {
        return entryPointsNamed(traefik.httpsEntryPoint().or(traefik::httpEntryPoint)).stream()
                .flatMap(at -> Stream.of(traefik.httpsEntryPoint().isPresent() ? fullName(named) : at.tls.options())
                        .filter(options -> at.hasDefaultInsteadOf(options, host)))
                .findFirst();
    }

    /** Returns true if Traefik would serve a service's host with the default options of such a router. */
    public boolean losesOptions(String host, String named, NodeSettings.Traefik traefik) {
        return lackedByTheUser(host, named, traefik).isPresent()
                && !ofService(List.of(host), named, traefik, Optional.empty()).dotted();
    }

    /**
     * Returns true if a router of the user's gives the host other TLS options than a service's routers have, which name
     * those or none.
     */
    boolean hasOtherOptions(String host, String named, NodeSettings.Traefik traefik) {
        String own = fullName(named);
        return entryPointsNamed(traefik.httpsEntryPoint()).stream()
                .anyMatch(at -> at.optionsOf(host)
                        .filter(options ->
                                !options.equals(traefik.httpsEntryPoint().isPresent() ? own : at.tls.options()))
                        .isPresent());
    }

    /**
     * Returns the placeholder that the catch-all without {@code tls} names, so that it leaves {@code HostSNI(`*`)} its
     * connections. It is empty if there is no such rival, and an inherited resolver would order a certificate for it.
     */
    String ofCatchAll(NodeSettings.Traefik traefik) {
        List<EntryPoint> matching = entryPointsNamed(traefik.httpEntryPoint());
        boolean orders = matching.stream().anyMatch(at -> !at.tls.resolver().isEmpty());
        return orders && matching.stream().noneMatch(at -> at.hasRival(INHERITED)) ? "" : INHERITED;
    }

    /** Returns what decides the TLS at that entry point; empty if Traefik's API has not shown it. */
    Optional<EntryPointTls> tlsAt(String entryPoint) {
        return Optional.ofNullable(entryPoints.get(entryPoint)).map(EntryPoint::tls);
    }

    private List<EntryPoint> entryPointsNamed(Optional<String> named) {
        return entryPoints.values().stream()
                .filter(at -> named.map(at.tls.name()::equals).orElse(true))
                .toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof HostMatcherSyntaxSelector that
                && checksByRouter == that.checksByRouter
                && entryPoints.equals(that.entryPoints);
    }

    @Override
    public int hashCode() {
        return Objects.hash(checksByRouter, entryPoints);
    }
}
