package org.bolabaden.outrider.discovery;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bolabaden.outrider.traefik.model.Middleware;
import org.bolabaden.outrider.traefik.model.Router;
import org.bolabaden.outrider.traefik.model.Rule;

/**
 * A router that lets visitors in by their address, also those with a node's. Where it stays at home the others know nothing of its
 * list: whoever comes by another node would be let in as that node.
 *
 * @param rule as it is read; empty: it cannot be, and may take every host
 */
record AddressGuard(Router router, Optional<Rule> rule) {
    /**
     * What a router is, if it is one.
     *
     * @param passed the middlewares before it
     * @param nodes where requests of other nodes come from
     */
    static Optional<AddressGuard> of(Router router, List<Middleware> passed, NodeAddresses nodes) {
        Optional<Rule> rule = router.rule();
        boolean asks = rule.map(known -> known.matchers()
                        .filter(matcher -> matcher.name().equals("clientip"))
                        .anyMatch(matcher -> nodes.mayBeIn(matcher.arguments())))
                .orElseGet(() -> router.ruleText().toLowerCase(Locale.ROOT).contains("clientip"));
        boolean lists = AddressList.seeingNodes(passed, nodes).stream().anyMatch(list -> nodes.mayBeIn(list.ranges()));
        return asks || lists ? Optional.of(new AddressGuard(router, rule)) : Optional.empty();
    }

    /** Whether it may take a request for that host. */
    boolean mayTake(String host) {
        return rule.map(known -> known.mayTake(host)).orElse(true);
    }
}
