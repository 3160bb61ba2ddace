package org.bolabaden.outrider.discovery;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.ServiceName;

/**
 * Finds out what all nodes serve from what each says of itself. Pure, and the same on every node that heard the same words.
 *
 * <p>The same rule for the same host on two nodes is a pool, if its router, service and port have the same names there too, and
 * the same addresses are let in: nobody is to get round a node's list by another one. Else two people may have taken one name for
 * two things: then the one who had it first keeps it, and the others stay apart.
 */
final class SharedRoutes {
    private static final int LONGEST_NAME = 253;
    private static final Comparator<Claim> FIRST = Comparator.comparing(
                    (Claim claim) -> claim.route().since())
            .thenComparing(Claim::node)
            .thenComparing(claim -> claim.route().router());

    private SharedRoutes() {}

    private record Claim(NodeName node, OfferedRoute route) {}

    /**
     * All of them, by the names of their services.
     *
     * @param words of every node
     * @param takes whether a host may be served by all
     * @param chosen the nodes whose containers a host's are, where services.yaml says so
     */
    static List<SharedRoute> of(
            Map<NodeName, NodeOffers> words,
            Predicate<String> takes,
            Function<String, List<NodeName>> chosen,
            Instant now) {
        Set<String> closed = new HashSet<>();
        words.values().forEach(word -> closed.addAll(word.closed()));
        SortedMap<String, List<Claim>> byRule = new TreeMap<>();
        words.forEach((node, word) -> word.routes().stream()
                .filter(route -> !closed.contains(route.host()) && takes.test(route.host()))
                .filter(route -> route.gone()
                        .filter(gone -> OfferHistory.isOver(gone, now))
                        .isEmpty())
                .forEach(route -> byRule.computeIfAbsent(route.host() + " " + route.rule(), rule -> new ArrayList<>())
                        .add(new Claim(node, route))));
        Set<String> served = new HashSet<>();
        byRule.values().stream().filter(SharedRoutes::isServed).forEach(claims -> served.add(host(claims)));
        // Of a name that somebody serves, no earlier rule is kept: it would take requests that are his.
        List<List<Claim>> groups = new ArrayList<>();
        byRule.values()
                .forEach(claims ->
                        groups.addAll(chosen.apply(host(claims)).isEmpty() ? byRank(claims) : List.of(claims)));
        groups.removeIf(claims -> !isServed(claims) && served.contains(host(claims)));
        groups.forEach(claims -> claims.sort(FIRST));
        groups.sort(Comparator.comparing(List::getFirst, FIRST));
        SortedMap<ServiceName, SharedRoute> shared = new TreeMap<>();
        groups.forEach(claims -> {
            ServiceName name = name(claims.getFirst().route(), shared.keySet());
            shared.put(name, shared(name, claims, chosen.apply(host(claims))));
        });
        return List.copyOf(shared.values());
    }

    /** Different applications under one rule are no contest where their priorities differ: as on one host, the higher one gets the requests. */
    private static List<List<Claim>> byRank(List<Claim> claims) {
        List<List<Claim>> ranks = new ArrayList<>();
        for (Claim claim : claims.stream().sorted(FIRST).toList()) {
            Stream.<Predicate<OfferedRoute>>of(claim.route()::isOfTheSame, claim.route()::ranksLike)
                    .flatMap(fits -> ranks.stream()
                            .filter(rank -> fits.test(rank.getFirst().route())))
                    .findFirst()
                    .ifPresentOrElse(rank -> rank.add(claim), () -> ranks.add(new ArrayList<>(List.of(claim))));
        }
        return ranks;
    }

    private static boolean isServed(List<Claim> claims) {
        return claims.stream().anyMatch(claim -> claim.route().gone().isEmpty());
    }

    private static String host(List<Claim> claims) {
        return claims.getFirst().route().host();
    }

    private static SharedRoute shared(ServiceName name, List<Claim> claims, List<NodeName> chosen) {
        SortedMap<NodeName, OfferedRoute> owners = new TreeMap<>();
        SortedMap<NodeName, OfferedRoute> apart = new TreeMap<>();
        List<Claim> present =
                claims.stream().filter(claim -> claim.route().gone().isEmpty()).toList();
        List<Claim> counting = present.isEmpty() ? claims : present;
        List<Claim> meant =
                counting.stream().filter(claim -> chosen.contains(claim.node())).toList();
        boolean settled = !meant.isEmpty();
        OfferedRoute first = (settled ? meant : counting).getFirst().route();
        counting.forEach(claim -> {
            // Nobody gets round a list of addresses, whoever says that two are one application.
            boolean owner = settled
                    ? meant.contains(claim) && claim.route().allowed().equals(first.allowed())
                    : claim.route().isOfTheSame(first);
            (owner ? owners : apart).putIfAbsent(claim.node(), claim.route());
        });
        return new SharedRoute(name, owners, apart, settled);
    }

    /** The host's own, for what takes all of it; else with the router's behind it. */
    private static ServiceName name(OfferedRoute route, Set<ServiceName> taken) {
        String router = route.router().replaceFirst("@[^@]*$", "").replaceAll("[^A-Za-z0-9.-]", "-");
        return Optional.of(route.host())
                .filter(host -> route.whole())
                .map(ServiceName::new)
                .filter(name -> !taken.contains(name))
                .or(() -> Optional.of(shortened(route.host() + "_" + router)).filter(name -> !taken.contains(name)))
                .orElseGet(() -> shortened(
                        route.host() + "_" + Integer.toHexString(route.rule().hashCode()) + "-" + router));
    }

    private static ServiceName shortened(String name) {
        return new ServiceName(name.substring(0, Math.min(name.length(), LONGEST_NAME)));
    }
}
