package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterOrder;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * The routers that a running Traefik has, Outrider's own included, and which of them gets a client's request. Pure.
 */
final class TraefikRouterMatcher {
    private static final String NO_SERVICE = "noop@internal";

    private final Map<String, List<Entry>> byHost = new HashMap<>();
    private final List<Entry> wide = new ArrayList<>();
    private final List<Router> tcpCatchAlls;
    private final Kept kept;

    /**
     * A router with what the index needs of it. It is equal only to itself, and lasts as long as the router is
     * unchanged.
     */
    private static final class Entry {
        final Router router;
        final Rule rule;
        final Set<String> hosts;
        final boolean own;
        final boolean root;
        final boolean wide;
        final int priority;
        final List<ClaimedHost> patterns;

        Entry(Router router) {
            this.router = router;
            rule = router.rule().orElseGet(() -> Rule.readOrGuess(router.ruleText()));
            hosts = Set.copyOf(rule.hosts());
            own = router.isOwn();
            root = router.parentRefs().isEmpty();
            wide = router.enabled() && router.rule().isPresent() && rule.takesUnnamedHosts();
            priority = router.priority();
            patterns = own ? List.of() : HostPatterns.in(rule);
        }
    }

    /**
     * The work of the last matcher, which spares the next one the routers and the names that have not changed. Not
     * thread-safe.
     */
    static final class Kept {
        private final KeyedMemoizer<String, Entry> entries = new KeyedMemoizer<>();
        private final KeyedMemoizer<ServedHostName, Outcome> outcomes = new KeyedMemoizer<>();
    }

    /** An entry point with or without TLS. Routers with TLS do not compete with those without. */
    record EntryPointMode(String entryPoint, boolean tls) {
        private boolean has(Router router) {
            return router.entryPoints().contains(entryPoint)
                    && router.tlsOptions().isPresent() == tls;
        }
    }

    /** What becomes of a client's request. */
    sealed interface Outcome {
        /**
         * A router for the request's host gets the request.
         *
         * @param version changes with the definitions of the host's routers
         * @param middlewares those of the user's that the routers name
         */
        record Routed(EntryPointMode mode, int version, List<String> middlewares) implements Outcome {

            private static Routed by(List<Router> routers, EntryPointMode mode) {
                List<Router> there = routers.stream().filter(mode::has).toList();
                return new Routed(
                        mode,
                        there.stream().map(Router::definition).toList().hashCode(),
                        there.stream()
                                .flatMap(router -> router.middlewares().stream())
                                .filter(name -> !name.contains(":"))
                                .distinct()
                                .toList());
            }
        }

        /** A router that does not name the request's host takes the request first. */
        record Taken(Router by) implements Outcome {}

        /** Traefik has disabled the host's router because of an error in it. */
        record Disabled(Router router) implements Outcome {}

        /** Traefik has no router for the host. */
        record Unknown() implements Outcome {}
    }

    /**
     * Indexes the HTTP routers by host. The TCP routers are taken from the configuration. The last matcher of that
     * memory must not be used again.
     */
    TraefikRouterMatcher(Collection<Router> routers, TraefikConfig traefik, Kept kept) {
        this.kept = kept;
        this.tcpCatchAlls = traefik.tcp().routers().values().stream()
                .filter(router -> router.enabled() && RouterOrder.takesAllConnections(router))
                .toList();
        kept.entries.begin(List.of());
        for (Router router : routers) {
            Entry entry = kept.entries.of(router.name(), router, () -> new Entry(router));
            if (entry.root) {
                entry.hosts.forEach(host ->
                        byHost.computeIfAbsent(host, _ -> new ArrayList<>()).add(entry));
                if (entry.wide) {
                    wide.add(entry);
                }
            }
        }
        kept.outcomes.begin(List.of(wide, tcpCatchAlls));
    }

    Outcome outcome(ServedHostName name) {
        List<Entry> ofHost = byHost.getOrDefault(name.host(), List.of());
        return kept.outcomes.of(name, ofHost, () -> outcome(name, ofHost));
    }

    private Outcome outcome(ServedHostName name, List<Entry> ofHost) {
        List<Entry> named = Stream.concat(ofHost.stream(), wide.stream().filter(entry -> hasByPattern(entry, name)))
                .distinct()
                .toList();
        List<Entry> fitting = named.stream()
                .filter(entry -> entry.rule.match(name.host(), name.path()) != Rule.Match.NO)
                .toList();
        // The path "/" may be a mere default, used when the host's rules name no path. So if no router matches "/",
        // consider all routers of the host.
        List<Router> own = (fitting.isEmpty() && name.path().equals("/") ? named : fitting)
                .stream().map(entry -> entry.router).toList();
        List<Router> working = own.stream().filter(Router::enabled).toList();
        List<Router> serving = working.stream()
                .filter(router -> !router.service().equals(NO_SERVICE))
                .toList();
        if (serving.isEmpty() && own.size() > working.size()) {
            return new Outcome.Disabled(
                    own.stream().filter(router -> !router.enabled()).findFirst().orElseThrow());
        }
        List<Router> routers = serving.isEmpty() ? working : serving;
        List<Outcome> outcomes = entryPoints(routers, name).stream()
                .map(mode -> outcomeAt(mode, routers, name))
                .toList();
        return outcomes.stream()
                .filter(Outcome.Routed.class::isInstance)
                .findFirst()
                .or(() -> outcomes.stream().findFirst())
                .orElseGet(() -> byPattern(name));
    }

    /**
     * Returns true for a router that serves a discovered route by a pattern: the label's, or Outrider's in its place.
     */
    private static boolean hasByPattern(Entry entry, ServedHostName name) {
        return name.route()
                .filter(route -> entry.own
                        ? route.host().isPattern()
                                && entry.router.service().matches(Pattern.quote(name.service()) + "[:@].*")
                        : entry.patterns.contains(ClaimedHost.below(route.host().domain()))
                                && HostPatterns.restricted(entry.rule, route.host())
                                        .map(Rule::text)
                                        .equals(Optional.of(route.rule())))
                .isPresent();
    }

    /**
     * Returns the routers' entry points, with or without TLS, at which to check the host name. Entry points for
     * clients are preferred, and among them HTTPS.
     */
    private static List<EntryPointMode> entryPoints(List<Router> routers, ServedHostName name) {
        List<EntryPointMode> all = routers.stream()
                .flatMap(router -> router.entryPoints().stream()
                        .map(entryPoint -> new EntryPointMode(
                                entryPoint, router.tlsOptions().isPresent())))
                .distinct()
                .toList();
        return preferring(preferring(all, mode -> name.entryPoints().contains(mode.entryPoint())), EntryPointMode::tls);
    }

    private static List<EntryPointMode> preferring(List<EntryPointMode> all, Predicate<EntryPointMode> better) {
        return all.stream().anyMatch(better) ? all.stream().filter(better).toList() : all;
    }

    private Outcome outcomeAt(EntryPointMode mode, List<Router> routers, ServedHostName name) {
        Router best = routers.stream()
                .filter(mode::has)
                .min(RouterOrder.byPriority(Router::priority))
                .orElseThrow();
        return tcpCatchAll(mode)
                .or(() -> wideOnes(name, best.priority())
                        .filter(mode::has)
                        .min(RouterOrder.byPriority(Router::priority))
                        .filter(router -> (!router.isOwn() || passesOn(router)) && !leadsTo(router, routers, name)))
                .<Outcome>map(Outcome.Taken::new)
                .orElse(Outcome.Routed.by(routers, mode));
    }

    /**
     * Returns the catch-all TCP router at an entry point without TLS, if any. Traefik gives it the connections before
     * any HTTP router sees them.
     */
    private Optional<Router> tcpCatchAll(EntryPointMode mode) {
        return tcpCatchAlls.stream()
                .filter(mode::has)
                .filter(router -> RouterOrder.tcpComesFirst(Rule.readOrGuess(router.ruleText()), mode.tls(), true))
                .findFirst();
    }

    /**
     * Looks for a user's router that matches the host by a pattern and leads to Outrider's service. Outrider writes no
     * router of its own for such a host.
     */
    private Outcome byPattern(ServedHostName name) {
        List<Router> routers = wideOnes(name, Integer.MIN_VALUE)
                .filter(router -> leadsTo(router, List.of(), name))
                .toList();
        return entryPoints(routers, name).stream()
                .<Outcome>map(mode -> Outcome.Routed.by(routers, mode))
                .findFirst()
                .orElse(new Outcome.Unknown());
    }

    private Stream<Router> wideOnes(ServedHostName name, int abovePriority) {
        return wide.stream()
                .filter(entry -> entry.priority > abovePriority)
                .filter(entry -> switch (entry.rule.match(name.host(), name.path())) {
                    case YES -> true;
                    case PERHAPS -> passesOn(entry.router);
                    case NO -> false;
                })
                .filter(entry -> !entry.hosts.contains(name.host()))
                .map(entry -> entry.router);
    }

    /**
     * Returns true for Outrider's router that gives clients to another node. Its conditions on headers hold for every
     * client.
     */
    private static boolean passesOn(Router router) {
        return router.middlewares().stream().anyMatch(name -> name.startsWith(":hop1:"));
    }

    private static boolean leadsTo(Router router, List<Router> own, ServedHostName name) {
        return router.service().equals(name.service() + "@file")
                || own.stream().anyMatch(other -> other.service().equals(router.service()));
    }
}
