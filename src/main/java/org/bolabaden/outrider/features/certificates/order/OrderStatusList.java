package org.bolabaden.outrider.features.certificates.order;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.certificates.store.CertificateOrderService.Failure;
import org.bolabaden.outrider.features.certificates.store.CertificateOrderService.Order;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/** Lists the state of the orders for the operator: those that this node needs, and those that only a peer does. */
record OrderStatusList(NodeCertificateOrderStatus own, OrderPlannerInput input, Instant now) {
    private static final String NEEDS_DNS =
            "a wildcard needs DNS-01: put its zone under 'dns:' in watcher.yaml, or a certificate into"
                    + " certificates.import_dir";

    static List<Order> of(OrderPlanner planner, Instant now) {
        OrderStatusList list = new OrderStatusList(planner.report(), planner.input(), now);
        Map<RequiredCertificate, EarliestOrderTime> turns = planner.turns(now);
        return Stream.concat(
                        planner.needed().stream().map(set -> list.ofThisNode(set, Optional.ofNullable(turns.get(set)))),
                        list.ofPeers())
                .toList();
    }

    /** Returns the sets that this node needs and whose last order failed. */
    static Set<CertificateNames> failing(OrderPlanner planner, Instant now) {
        OrderStatusList list = new OrderStatusList(planner.report(), planner.input(), now);
        return list.own().able().stream()
                .filter(names -> list.lastFailure(names).isPresent())
                .collect(Collectors.toSet());
    }

    private Order ofThisNode(RequiredCertificate set, Optional<EarliestOrderTime> turn) {
        CertificateNames names = set.names();
        if (turn.isEmpty()) {
            return new Order(
                    names,
                    set.unsignable().orElse(NEEDS_DNS),
                    Optional.empty(),
                    Optional.empty(),
                    set.unsignable().isPresent());
        }
        Optional<Failure> failure = lastFailure(names);
        if (failure.isPresent() && isSuperfluous(set)) {
            String state = "no action is needed: this wildcard is optional, and each host name has another"
                    + " certificate. Outrider keeps trying to get it; its last request failed: "
                    + failure.get().reason();
            return new Order(names, state, Optional.of(turn.get().at()), Optional.empty(), true);
        }
        String state = own.activity(names, now).orElse(turn.get().state());
        return new Order(names, state, Optional.of(turn.get().at()), failure);
    }

    private boolean isSuperfluous(RequiredCertificate wildcard) {
        return wildcard.optional()
                && input.heldFor(wildcard.names())
                        .filter(held -> !held.isExpired(now))
                        .isEmpty()
                && input.required().stream()
                        .filter(set -> !set.byDns())
                        .map(set -> set.names().names().getFirst())
                        .allMatch(host -> !wildcard.names().covers(host) || input.isCovered(host, now));
    }

    /** A peer's wildcard is left out, because only that peer knows whether a name needs it. */
    private Stream<Order> ofPeers() {
        Set<CertificateNames> listed = input.required().stream()
                .map(RequiredCertificate::names)
                .collect(Collectors.toCollection(HashSet::new));
        List<Order> orders = new ArrayList<>();
        for (NodeCertificateOrderStatus peer : input.peers()) {
            for (CertificateNames names : new TreeSet<>(peer.able())) {
                Optional<Failure> failure = lastFailure(names);
                if (!RequiredCertificate.hasWildcard(names)
                        && (failure.isPresent() || input.heldFor(names).isEmpty())
                        && listed.add(names)) {
                    orders.add(new Order(names, stateAt(peer, names), Optional.empty(), failure));
                }
            }
        }
        return orders.stream();
    }

    private String stateAt(NodeCertificateOrderStatus peer, CertificateNames names) {

        EarliestOrderTime limit =
                OrderRateLimits.earliest(names, own, input.heldFor(names), OrderRateLimits.Occasion.DUE);
        return peer.activity(names, now)
                .orElse(peer.node() + " will request it" + (limit.at().isAfter(now) ? ", but " + limit.state() : ""));
    }

    private Optional<Failure> lastFailure(CertificateNames names) {
        return Stream.concat(
                        own.historyOf(names).refusal().stream(),
                        Stream.concat(Stream.of(own), input.peers().stream())
                                .flatMap(node -> Stream.ofNullable(node.stuck().get(names))))
                .max(FailedOrder.BY_TIME)
                .map(failure -> new Failure(failure.node().value(), failure.at(), failure.reason(), failure.remedy()));
    }
}
