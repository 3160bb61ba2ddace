package org.bolabaden.outrider.cli.importing.traefik;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.RuleScope;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterOrder;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule.Match;

/**
 * Compares which router or service gets a request before and after the import. Traefik asks its routers by priority;
 * Outrider takes the closest host and the longest path, by whole segments, and lacks the routers that were left out.
 * Where a service would get a request that another router refused, or that no router took, the service is made to
 * refuse all clients. Any other difference is a comment.
 */
final class RoutePrecedenceCheck {
    private record Claim(ConvertedRouter router, HostPattern host, String path) {}

    private static final Comparator<Claim> CLOSEST_FIRST = Comparator.comparing(Claim::host, HostPattern.CLOSEST_FIRST)
            .thenComparingInt(claim -> -claim.path.length());

    /**
     * The pending changes to the imported services. They are applied at the end, so that making one service refuse all
     * clients does not do the same to the next.
     */
    private final List<Runnable> remarks = new ArrayList<>();

    private final Set<List<Object>> remarked = new HashSet<>();

    private RoutePrecedenceCheck() {}

    /**
     * Finds the requests that would go elsewhere after the import. The services concerned get a comment, or are made to
     * refuse all clients.
     */
    static void compare(List<ConvertedRouter> routers) {
        RoutePrecedenceCheck check = new RoutePrecedenceCheck();
        List<ConvertedRouter> byPriority = routers.stream()
                .sorted(RouterOrder.byPriority(ConvertedRouter::priority))
                .toList();
        for (String host : TraefikSampleRequests.hosts(routers)) {
            List<Claim> claims = routers.stream()
                    .flatMap(router -> claims(router, host))
                    .sorted(CLOSEST_FIRST)
                    .toList();
            List<ConvertedRouter> near = byPriority.stream()
                    .filter(router -> router.rule().mayTake(host)
                            || router.rule().takesUnnamedHosts()
                            || claims.stream().anyMatch(claim -> claim.router.equals(router)))
                    .toList();
            TraefikSampleRequests.paths(near).forEach(path -> check.compare(near, claims, host, path));
        }
        check.remarks.forEach(Runnable::run);
    }

    private static Stream<Claim> claims(ConvertedRouter router, String host) {
        RuleScope scope = router.draft().scope;
        return scope.hosts().stream()
                .map(HostPattern::new)
                .filter(pattern -> router.isImported() && pattern.takes(host))
                .flatMap(pattern -> (scope.paths().isEmpty() ? Stream.of("") : scope.paths().stream())
                        .map(path -> new Claim(router, pattern, path)));
    }

    private void compare(List<ConvertedRouter> near, List<Claim> claims, String host, String path) {
        Optional<ConvertedRouter> ours = claims.stream()
                .filter(claim -> !claim.router.isTcp() && (path + "/").startsWith(claim.path + "/"))
                .map(Claim::router)
                .findFirst();
        // Check the routing before and after the import for the closest http service and for every matching tcp
        // service, since each tcp service gets a port of its own.
        Stream.concat(ours.stream(), claims.stream().map(Claim::router).filter(ConvertedRouter::isTcp))
                .forEach(service -> served(service, near, host, path));
        for (ConvertedRouter router : near) {
            if (router.isImported()
                    && !router.isTcp()
                    && !ours.equals(Optional.of(router))
                    && takers(near, router.entryPoints().getFirst(), router, host, path)
                            .contains(router)) {
                String place = place(host, path);
                once(
                        router,
                        "lost",
                        () -> router.draft()
                                .notes
                                .add("its Traefik router also matched requests such as " + place + ", which "
                                        + ours.map(other -> "now go to " + other.name())
                                                .orElse("now match no service")));
            }
        }
    }

    private void served(ConvertedRouter ours, List<ConvertedRouter> near, String host, String path) {
        List<ConvertedRouter> takers = takers(near, ours.entryPoints().getFirst(), ours, host, path);
        boolean taken = takers.stream().anyMatch(one -> TraefikSampleRequests.answer(one, host, path) == Match.YES);
        String place = place(host, path);
        if (!taken) {
            untaken(ours, host, path);
        }
        for (ConvertedRouter other : takers) {
            boolean copy = other.router().name().equals(ours.router().name());
            if (other.equals(ours) || (copy && other.rule().equals(ours.rule()) && !other.isStricterThan(ours))) {
                continue;
            }
            if (other.isStricterThan(ours) || (!other.isImported() && !other.sharesServers(ours))) {
                if (!redirectSlash(ours, host, path)) {
                    once(
                            ours,
                            other,
                            () -> ours.draft()
                                    .close("the access control that " + other.name() + " applies to " + place));
                }
            } else if (!other.sharesServers(ours) || !other.draft().keys.equals(ours.draft().keys)) {
                once(
                        ours,
                        List.of(other),
                        () -> ours.draft()
                                .notes
                                .add("it now gets requests such as " + place + ", which went to " + other.name()));
            }
        }
    }

    private void untaken(ConvertedRouter ours, String host, String path) {
        if (!redirectSlash(ours, host, path)) {
            once(
                    ours,
                    "wider",
                    () -> ours.draft()
                            .close("its exact rule; the service would get requests that the rule did not match,"
                                    + " such as " + place(host, path)));
        }
    }

    /**
     * Adds a redirect from /docs to /docs/ for a rule such as PathPrefix(`/docs/`), and returns true if one is needed.
     * The imported {@code paths: [/docs]} would otherwise pass /docs to the backend, which Traefik did not.
     */
    private boolean redirectSlash(ConvertedRouter ours, String host, String path) {
        boolean fits = ours.draft().scope.paths().contains(path)
                && TraefikSampleRequests.answer(ours, host, path) == Match.NO
                && TraefikSampleRequests.answer(ours, host, path + "/") == Match.YES;
        if (fits) {
            once(ours, path, () -> {
                ours.draft().mapping("redirects").put(path, path + "/");
                ours.draft()
                        .notes
                        .add("its Traefik rule did not match " + path + ", which is now redirected to " + path + "/");
            });
        }
        return fits;
    }

    /**
     * Returns the routers that may get the request at that entry point, by falling priority. The list ends at the
     * priority of the first router that certainly takes it.
     */
    private static List<ConvertedRouter> takers(
            List<ConvertedRouter> byPriority,
            RouterEntryPoint entryPoint,
            ConvertedRouter like,
            String host,
            String path) {
        List<ConvertedRouter> takers = new ArrayList<>();
        long lowest = Long.MIN_VALUE;
        for (ConvertedRouter router : byPriority) {
            Match answer = router.entryPoints().stream().anyMatch(entryPoint::isSame)
                    ? TraefikSampleRequests.answer(router, host, path)
                    : Match.NO;
            if (answer == Match.NO) {
                continue;
            }
            if (router.isTcp() != like.isTcp()) {
                if (router.isTcp()
                        && RouterOrder.tcpComesFirst(
                                router.rule(),
                                entryPoint.tls(),
                                like.rule().hosts().contains(host))) {
                    takers.add(router);
                }
            } else if (router.priority() >= lowest) {
                takers.add(router);
                // Rule out routers of lower priority only if this one was fully converted. Otherwise it may be invalid,
                // and Traefik may have used the next one.
                boolean works = router.isImported() && !router.draft().isClosed();
                lowest = answer == Match.YES && works ? router.priority() : lowest;
            }
        }
        return takers;
    }

    private void once(ConvertedRouter router, Object about, Runnable remark) {
        if (remarked.add(List.of(router.draft(), about))) {
            remarks.add(remark);
        }
    }

    private static String place(String host, String path) {
        return TraefikSampleRequests.shown(host)
                + path.replaceFirst("/~$", "/x").replaceFirst("~$", ".x");
    }
}
