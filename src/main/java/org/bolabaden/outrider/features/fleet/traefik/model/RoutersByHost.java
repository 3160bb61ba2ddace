package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Routers with an index by host name, so that a request about one host meets only the routers that can concern it.
 * Immutable.
 */
public final class RoutersByHost {
    private final List<Router> all;
    // Both hold positions in that list.
    private final Map<String, List<Integer>> naming = new HashMap<>();
    private final List<Integer> wildcards = new ArrayList<>();

    public RoutersByHost(List<Router> routers) {
        all = List.copyOf(routers);
        for (int position = 0; position < all.size(); position++) {
            index(position, all.get(position).rule());
        }
    }

    private void index(int position, Optional<Rule> rule) {
        if (rule.isEmpty() || rule.get().takesUnnamedHosts() || HostPatterns.hasWildcard(rule.get())) {
            wildcards.add(position);
            return;
        }
        rule.get()
                .matchers()
                .flatMap(matcher -> RuleMatcherEvaluator.namedHost(matcher).stream())
                .distinct()
                .forEach(host ->
                        naming.computeIfAbsent(host, _ -> new ArrayList<>()).add(position));
    }

    public List<Router> all() {
        return all;
    }

    /**
     * Returns, in their order, the routers whose rule names the host, may take hosts that it does not name, or cannot
     * be read.
     */
    public Stream<Router> concerning(String host) {
        return Stream.concat(
                        naming.getOrDefault(RuleMatcherEvaluator.canonical(host), List.of()).stream(),
                        wildcards.stream())
                .sorted()
                .map(all::get);
    }
}
