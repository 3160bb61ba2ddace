package org.bolabaden.outrider.report.siteprobes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.fleet.traefik.model.Router;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.HostNameOrWildcard;

/**
 * The routers that a running Traefik has, Outrider's own included, and which of them gets a visitor's request. Pure.
 */
final class TraefikRouterMatcher {
    private static final String NO_SERVICE = "noop@internal";

    private final Map<String, List<Entry>> byHost = new HashMap<>();
    private final List<Entry> wide = new ArrayList<>();
    private final TraefikConfig traefik;

    private record Entry(Router router, Rule rule, List<HostNameOrWildcard> patterns) {

        Entry(Router router, Rule rule) {
            this(router, rule, router.isOwn() ? List.of() : HostPatterns.in(rule));
        }
    }

    /** An entry point with or without TLS. Routers with TLS do not compete with those without. */
    record Entrance(String entryPoint, boolean tls) {
        private boolean has(Router router) {
            return router.entryPoints().contains(entryPoint)
                    && router.tlsOptions().isPresent() == tls;
        }
    }

    /** What becomes of a visitor's request. */
    sealed interface Fate {
        /**
         * A router for the request's host gets the request.
         *
         * @param version changes with the definitions of the host's routers
         * @param middlewares those of the user's that the routers name
         */
        record Routed(Entrance entrance, int version, List<String> middlewares) implements Fate {

            private static Routed by(List<Router> routers, Entrance entrance) {
                List<Router> there = routers.stream().filter(entrance::has).toList();
                return new Routed(
                        entrance,
                        there.stream().map(Router::definition).toList().hashCode(),
                        there.stream()
                                .flatMap(router -> router.middlewares().stream())
                                .filter(name -> !name.contains(":"))
                                .distinct()
                                .toList());
            }
        }

        /** A router that does not name the request's host takes the request first. */
        record Taken(Router by) implements Fate {}

        /** Traefik has disabled the host's router because of a mistake in it. */
        record Disabled(Router router) implements Fate {}

        /** Traefik has no router for the host. */
        record Unknown() implements Fate {}
    }

    /** Indexes the HTTP routers by host. The TCP routers are taken from the configuration. */
    TraefikRouterMatcher(Collection<Router> routers, TraefikConfig traefik) {
        this.traefik = traefik;
        for (Router router : routers) {
            if (router.parentRefs().isEmpty()) {
                Entry entry = new Entry(router, router.rule().orElseGet(() -> Rule.readOrGuess(router.ruleText())));
                entry.rule
                        .hosts()
                        .forEach(host -> byHost.computeIfAbsent(host, _ -> new ArrayList<>())
                                .add(entry));
                if (router.enabled() && router.rule().isPresent() && entry.rule.takesUnnamedHosts()) {
                    wide.add(entry);
                }
            }
        }
    }

    Fate fate(ServedHostName name) {
        List<Entry> named = Stream.concat(
                        byHost.getOrDefault(name.host(), List.of()).stream(),
                        wide.stream().filter(entry -> hasByPattern(entry, name)))
                .distinct()
                .toList();
        List<Entry> fitting = named.stream()
                .filter(entry -> entry.rule.answer(name.host(), name.path()) != Rule.Answer.NO)
                .toList();
        // The path "/" may be a mere default, used when the host's rules name no path. So if no router matches "/",
        // consider all routers of the host.
        List<Router> own = (fitting.isEmpty() && name.path().equals("/") ? named : fitting)
                .stream().map(Entry::router).toList();
        List<Router> working = own.stream().filter(Router::enabled).toList();
        List<Router> serving = working.stream()
                .filter(router -> !router.service().equals(NO_SERVICE))
                .toList();
        if (serving.isEmpty() && own.size() > working.size()) {
            return new Fate.Disabled(
                    own.stream().filter(router -> !router.enabled()).findFirst().orElseThrow());
        }
        List<Router> routers = serving.isEmpty() ? working : serving;
        List<Fate> fates = entrances(routers, name).stream()
                .map(entrance -> fateAt(entrance, routers, name))
                .toList();
        return fates.stream()
                .filter(Fate.Routed.class::isInstance)
                .findFirst()
                .or(() -> fates.stream().findFirst())
                .orElseGet(() -> byPattern(name));
    }

    /** Returns true for a router that serves a discovered route by a pattern: the label's, or Outrider's in its place. */
    private static boolean hasByPattern(Entry entry, ServedHostName name) {
        return name.route()
                .filter(route -> entry.router.isOwn()
                        ? route.host().isPattern()
                                && entry.router.service().matches(Pattern.quote(name.service()) + "[:@].*")
                        : entry.patterns.contains(
                                        HostNameOrWildcard.below(route.host().domain()))
                                && HostPatterns.restricted(entry.rule, route.host())
                                        .map(Rule::text)
                                        .equals(Optional.of(route.rule())))
                .isPresent();
    }

    /**
     * Returns the routers' entry points, with or without TLS, at which to check the host name. Entry points for
     * visitors are preferred, and among them HTTPS.
     */
    private static List<Entrance> entrances(List<Router> routers, ServedHostName name) {
        List<Entrance> all = routers.stream()
                .flatMap(router -> router.entryPoints().stream()
                        .map(entryPoint ->
                                new Entrance(entryPoint, router.tlsOptions().isPresent())))
                .distinct()
                .toList();
        return preferring(
                preferring(all, entrance -> name.entryPoints().contains(entrance.entryPoint())), Entrance::tls);
    }

    private static List<Entrance> preferring(List<Entrance> all, Predicate<Entrance> better) {
        return all.stream().anyMatch(better) ? all.stream().filter(better).toList() : all;
    }

    private Fate fateAt(Entrance entrance, List<Router> routers, ServedHostName name) {
        Router best = routers.stream()
                .filter(entrance::has)
                .max(Comparator.comparingInt(Router::priority))
                .orElseThrow();
        return tcpCatchAll(entrance)
                .or(() -> wideOnes(name)
                        .filter(router -> entrance.has(router) && router.priority() > best.priority())
                        .max(Comparator.comparingInt(Router::priority))
                        .filter(router -> (!router.isOwn() || passesOn(router)) && !leadsTo(router, routers, name)))
                .<Fate>map(Fate.Taken::new)
                .orElse(Fate.Routed.by(routers, entrance));
    }

    /**
     * Returns the catch-all TCP router at an entry point without TLS, if any. Traefik gives it the connections before
     * any HTTP router sees them.
     */
    private Optional<Router> tcpCatchAll(Entrance entrance) {
        return traefik.tcp().routers().values().stream()
                .filter(router -> !entrance.tls() && router.enabled() && entrance.has(router))
                .filter(router -> router.ruleText().strip().equals("HostSNI(`*`)"))
                .findFirst();
    }

    /**
     * Looks for a user's router that matches the host by a pattern and leads to Outrider's service. Outrider writes no
     * router of its own for such a host.
     */
    private Fate byPattern(ServedHostName name) {
        List<Router> routers = wideOnes(name)
                .filter(router -> leadsTo(router, List.of(), name))
                .toList();
        return entrances(routers, name).stream()
                .<Fate>map(entrance -> Fate.Routed.by(routers, entrance))
                .findFirst()
                .orElse(new Fate.Unknown());
    }

    private Stream<Router> wideOnes(ServedHostName name) {
        return wide.stream()
                .filter(entry -> switch (entry.rule.answer(name.host(), name.path())) {
                    case YES -> true;
                    case PERHAPS -> passesOn(entry.router);
                    case NO -> false;
                })
                .filter(entry -> !entry.rule.hosts().contains(name.host()))
                .map(Entry::router);
    }

    /** Returns true for Outrider's router that gives visitors to another node. Its conditions on headers hold for every visitor. */
    private static boolean passesOn(Router router) {
        return router.middlewares().stream().anyMatch(name -> name.startsWith(":hop1:"));
    }

    private static boolean leadsTo(Router router, List<Router> own, ServedHostName name) {
        return router.service().equals(name.service() + "@file")
                || own.stream().anyMatch(other -> other.service().equals(router.service()));
    }
}
