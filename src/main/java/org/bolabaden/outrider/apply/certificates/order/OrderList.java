package org.bolabaden.outrider.apply.certificates.order;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.certificates.CertificateOrderer;
import org.bolabaden.outrider.fleet.certificates.NameSet;

/** Lists the state of the orders for the operator. */
final class OrderList {
    private OrderList() {}

    static List<CertificateOrderer.Order> of(OrderBook book, Instant now) {
        OrderReport own = book.report();
        List<OrderReport> peers = book.input().peers();
        Map<WantedSet, OrderTurn> turns = book.turns(now);
        return book.needed().stream()
                .map(set -> Optional.ofNullable(turns.get(set))
                        .map(turn -> new CertificateOrderer.Order(
                                set.names(),
                                own.claimOf(set.names(), now).isPresent()
                                        ? own.node() + " is ordering it"
                                        : turn.state(),
                                Optional.of(turn.at()),
                                lastFailure(set.names(), own, peers)))
                        .orElseGet(() -> new CertificateOrderer.Order(
                                set.names(),
                                "a wildcard needs DNS-01: put its zone into dns:, or a certificate into certificates.import_dir",
                                Optional.empty(),
                                Optional.empty())))
                .toList();
    }

    private static Optional<CertificateOrderer.Failure> lastFailure(
            NameSet names, OrderReport own, List<OrderReport> peers) {
        return Stream.concat(
                        own.historyOf(names).refusal().stream(),
                        Stream.concat(Stream.of(own), peers.stream())
                                .flatMap(node -> Stream.ofNullable(node.stuck().get(names))))
                .max(FailedOrder.BY_TIME)
                .map(failure -> new CertificateOrderer.Failure(
                        failure.node().value(), failure.at(), failure.reason(), failure.remedy()));
    }
}
