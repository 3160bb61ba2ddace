package org.bolabaden.outrider.fleet.discovery.services;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.Forwarding;
import org.bolabaden.outrider.config.registry.HostPattern;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers.HomeRouter;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;
import org.bolabaden.outrider.fleet.discovery.passthrough.NameClaim;
import org.bolabaden.outrider.fleet.discovery.passthrough.SniName;
import org.bolabaden.outrider.fleet.discovery.passthrough.StoppedName;
import org.bolabaden.outrider.fleet.ownership.Claim;
import org.bolabaden.outrider.fleet.ownership.Refusal;
import org.bolabaden.outrider.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.bolabaden.outrider.fleet.traefik.model.UnnamedHosts;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Finds the requests below a pattern of hosts that this node must not give to the pattern. Pure.
 *
 * <p>Those are the requests of the routers that outrank it, and at any priority those of a name that is guarded, local only, refused,
 * stopped, passed through or written in services.yaml. They then fare as they would if the pattern were not shared.
 *
 * @param files the registry of services.yaml, with the services of Outrider's own labels
 */
record PatternExceptions(NodeName self, Map<NodeName, NodeOffers> offers, Registry files, List<Refusal> refused) {

    // Traefik compiles each matcher anew at every change, so names share one.
    private static final int NAMES_IN_A_MATCHER = 50;

    /** The router of a pattern at one entry point. */
    record Ranked(ClaimedHost pattern, String rule, EdgeScheme scheme, int priority) {}

    /** Returns the rules of these requests, sorted; none for a named host. */
    List<String> of(Ranked router) {
        ClaimedHost pattern = router.pattern();
        if (!pattern.isPattern()) {
            return List.of();
        }
        Set<String> names = new TreeSet<>();
        Set<String> rules = new TreeSet<>();
        Stream.concat(offers.keySet().stream().flatMap(node -> ofNode(node, router)), written(pattern))
                .forEach(rule -> {
                    if (rule instanceof Rule.Matcher && rule.hosts().size() == 1) {
                        names.addAll(rule.hosts());
                    } else {
                        HostPatterns.within(rule, pattern).map(Rule::text).ifPresent(rules::add);
                    }
                });
        return Stream.concat(
                        names.stream()
                                .filter(name -> pattern.covers(name) && HostName.isValid(name))
                                .gather(Gatherers.windowFixed(NAMES_IN_A_MATCHER))
                                .map(some -> UnnamedHosts.pattern("(?:" + String.join("|", some) + ")")),
                        rules.stream().filter(rule -> !rule.isEmpty()))
                .toList();
    }

    /** Narrows a router that refuses a pattern's requests in the same way. */
    Forwarding.Closed narrow(Forwarding.Closed closed) {
        String others = of(new Ranked(closed.host(), closed.rule(), closed.scheme(), closed.priority())).stream()
                .map(rule -> " && !(" + rule + ")")
                .collect(Collectors.joining());
        return new Forwarding.Closed(
                closed.host(), closed.rule() + others, closed.scheme(), closed.priority(), closed.tlsOptions());
    }

    private Stream<Rule> ofNode(NodeName node, Ranked router) {
        NodeOffers said = Objects.requireNonNull(offers.get(node));
        ClaimedHost pattern = router.pattern();
        return Stream.of(
                        said.routes().stream()
                                .filter(route -> !route.host().equals(pattern)
                                        && pattern.covers(route.host().text()))
                                .filter(route -> goesFirst(node, route, router))
                                .map(route -> Rule.asWritten(route.rule())),
                        said.home().stream()
                                .filter(home -> pattern.covers(home.host().text())
                                        && home.schemes().contains(router.scheme()))
                                .map(PatternExceptions::ruleOf),
                        said.patterns().disabled().stream().map(HostPatterns::matcher),
                        router.scheme() == EdgeScheme.HTTPS ? withoutOurTls(said) : Stream.<Rule>empty(),
                        said.wide().stream()
                                .filter(wide -> wide.scheme() == router.scheme())
                                .flatMap(wide -> wide.rule().filter(rule -> staysAtHome(node, rule, wide.priority(), router)).stream()))
                .flatMap(Function.identity());
    }

    private boolean goesFirst(NodeName node, OfferedRoute route, Ranked router) {
        return route.variant(router.scheme())
                .filter(variant -> variant.priority() >= router.priority()
                        || route.gone().isPresent()
                        || !route.protection().equals(Claim.Guard.NONE)
                        || isRefused(node, route))
                .isPresent();
    }

    private boolean isRefused(NodeName node, OfferedRoute route) {
        return refused.stream()
                .map(Refusal::claim)
                .anyMatch(claim -> claim.node().equals(node)
                        && claim.requests().rule().equals(route.rule()));
    }

    private static Rule ruleOf(HomeRouter home) {
        return home.rule().isEmpty() ? HostPatterns.matcher(home.host()) : Rule.asWritten(home.rule());
    }

    private static Stream<Rule> withoutOurTls(NodeOffers said) {
        Stream<String> passed = Stream.concat(
                        said.passed().claims().stream().map(NameClaim::name),
                        said.passed().stopped().stream().map(StoppedName::name))
                .filter(name -> name.port() == SniName.VISITORS)
                .map(SniName::host);
        return Stream.concat(said.closed().stream(), passed)
                .map(ClaimedHost::new)
                .filter(host -> !host.isPattern())
                .map(HostPatterns::matcher);
    }

    /**
     * Returns true for a router that takes a part of the pattern's names without naming them, and is not shared. A catch-all is no such
     * router: each node's ranks by its priority there, as it does beside a named host.
     */
    private boolean staysAtHome(NodeName node, Rule rule, int priority, Ranked router) {
        ClaimedHost pattern = router.pattern();
        List<ClaimedHost> own = HostPatterns.in(rule);
        List<ClaimedHost> unshared =
                own.stream().filter(one -> !isOffered(node, rule, one)).toList();
        if (unshared.contains(pattern)) {
            boolean sameRule = isUnder(rule, pattern, router.rule());
            return priority > router.priority()
                    || (sameRule ? node.equals(self) : priority == router.priority());
        }
        if (unshared.stream().anyMatch(one -> pattern.covers(one.text()))) {
            return true;
        }
        boolean takesUsualNames = HostPatterns.example(Rule.asWritten(router.rule()), pattern)
                .filter(rule::mayTake)
                .isPresent();
        return own.size() == unshared.size() && !takesUsualNames && priority >= router.priority();
    }

    private boolean isOffered(NodeName node, Rule rule, ClaimedHost pattern) {
        return Objects.requireNonNull(offers.get(node)).routes().stream()
                .anyMatch(route -> route.host().equals(pattern) && isUnder(rule, pattern, route.rule()));
    }

    private static boolean isUnder(Rule rule, ClaimedHost pattern, String restricted) {
        return HostPatterns.restricted(rule, pattern).map(Rule::text).equals(Optional.of(restricted));
    }

    private Stream<Rule> written(ClaimedHost pattern) {
        Stream<Rule> services = files.services().values().stream()
                .filter(service -> service.section() == Section.HTTP)
                .flatMap(service -> service.hosts().stream())
                .map(HostPattern::text)
                .filter(pattern::covers)
                .map(host -> ofGlob(host, "[^.]+"));
        Stream<Rule> excluded = files.discovery()
                .excluded()
                .filter(glob -> glob.contains("*") || pattern.covers(glob))
                .map(glob -> ofGlob(glob, ".*"));
        return Stream.concat(services, excluded);
    }

    private static Rule ofGlob(String glob, String star) {
        return glob.contains("*")
                ? Rule.Matcher.of(
                        "hostregexp", List.of("^" + glob.replace(".", "[.]").replace("*", star) + "[.]?$"))
                : HostPatterns.matcher(new ClaimedHost(glob));
    }
}
