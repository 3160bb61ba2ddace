package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeErrorTranslator;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeOrder;
import org.bolabaden.outrider.features.certificates.order.acme.ChallengeSolver;
import org.bolabaden.outrider.features.certificates.order.acme.Http01Solver;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.features.certificates.order.acme.RenewalInfoCertificateId;
import org.bolabaden.outrider.features.certificates.store.CertificateWithKey;
import org.bolabaden.outrider.features.certificates.store.FleetCertificateRepository;
import org.bolabaden.outrider.features.dns.update.TxtPropagationWait;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;

/**
 * One attempt to get a certificate: it chooses the kind of challenge, asks the CA, and records the result.
 *
 * <p>A wildcard is proven by DNS-01. A single name is proven by HTTP-01, unless its self-test or its last order failed
 * and the provider of {@code dns:} has its zone. After each refusal the other kind is tried.
 */
record OrderAttempt(
        CertificateNames names, OrderCoordinator coordinator, FleetCertificateRepository fleet, OrderEvents events) {

    /**
     * Places the order, and returns its validation, which has not started. Returns empty if the attempt has already
     * failed.
     *
     * @param http the responses to HTTP-01; empty for a wildcard
     * @param texts the TXT records at the provider; empty without {@code dns:}
     */
    Optional<PendingCaValidation> begin(
            Optional<Http01Solver> http, Optional<ChallengeTxtRecords> texts, TxtPropagationWait propagation)
            throws InterruptedException {
        Optional<FailedOrder> refusal =
                coordinator.planner().report().historyOf(names).refusal();
        boolean refusedByDns = refusal.filter(FailedOrder::isByDns).isPresent();
        boolean dnsFirst = http.map(solver ->
                        !refusedByDns && (refusal.isPresent() || !solver.test().passed()))
                .orElse(true);
        List<ChallengeSolver> solvers = new ArrayList<>();
        if (dnsFirst && texts.isPresent()) {
            boolean missing = held().filter(certificate -> !certificate
                            .metadata()
                            .isExpired(coordinator.poller().now()))
                    .isEmpty();
            int refusals = refusal.map(last -> refusedByDns ? last.count() : last.count() - 1)
                    .orElse(0);
            Dns01Solver.Waiting waiting = new Dns01Solver.Waiting(propagation, missing && refusals <= 0, refusals);
            solvers.add(new Dns01Solver(names, texts.get(), waiting, http.map(Http01Solver::test)));
        }
        http.ifPresent(solvers::add);
        return tryInOrder(solvers);
    }

    /** Goes on to the next kind only after a failure that the CA has not counted. */
    private Optional<PendingCaValidation> tryInOrder(List<ChallengeSolver> solvers) throws InterruptedException {
        OrderException last = OrderException.local(
                "'dns:' was removed from watcher.yaml during the certificate request", AcmeErrorTranslator.TRIED_AGAIN);
        for (ChallengeSolver solver : solvers) {
            try {
                return Optional.of(place(solver));
            } catch (OrderException failure) {
                last = explained(failure, solver);
            }
            if (last.kind() != OrderException.Kind.LOCAL) {
                break;
            }
        }
        end(last);
        return Optional.empty();
    }

    private PendingCaValidation place(ChallengeSolver solver) throws OrderException, InterruptedException {
        boolean placed = false;
        try {
            solver.prepare();
            coordinator.planner().placing(names, coordinator.poller().now());
            AcmeOrder order = coordinator
                    .account()
                    .registered()
                    .order(names, solver, replaced(), coordinator.unfinished().of(names));
            placed = true;
            return new PendingCaValidation(order, solver);
        } finally {
            if (!placed) {
                solver.close();
            }
        }
    }

    /** Has the certificate issued if the validation has passed, and records the result. */
    void finish(PendingCaValidation ended) throws InterruptedException {
        try (ChallengeSolver solver = ended.solver()) {
            try {
                issue(ended);
            } catch (OrderException failure) {
                if (AcmeErrorTranslator.isUndecided(failure)) {
                    keep(ended);
                } else {
                    coordinator.unfinished().drop(names);
                }
                end(explained(failure, solver));
            }
        }
    }

    private static OrderException explained(OrderException failure, ChallengeSolver solver)
            throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return solver.explain(failure);
    }

    private void end(OrderException failure) {
        if (AcmeErrorTranslator.isAccountClosed(failure) && coordinator.replaceAccount()) {
            events.accountReplaced(failure);
        } else {
            failed(failure);
        }
    }

    private void issue(PendingCaValidation ended) throws OrderException, InterruptedException {
        ended.requirePassed();
        keep(ended);
        coordinator.planner().issuing(names);
        coordinator.refresh();
        take(
                ended.order().finish(coordinator.planner().report().node()),
                ended.solver().type(),
                ended.age());
    }

    private void keep(PendingCaValidation ended) {
        coordinator
                .unfinished()
                .keep(new UnfinishedOrder(
                        ended.order().handle(),
                        coordinator.account().id(),
                        ended.solver().type(),
                        held().map(certificate -> certificate.metadata().fingerprint())
                                .orElse(""),
                        coordinator.poller().now()));
    }

    /**
     * Asks once whether the CA has completed an order of an earlier attempt, and records the result if there is one.
     */
    void collect(UnfinishedOrder order) {
        try {
            Optional<AcmeOrder.Issued> issued = coordinator
                    .account()
                    .registered()
                    .collect(order.handle(), coordinator.planner().report().node());
            if (issued.isPresent()) {
                take(
                        issued.get(),
                        order.challenge(),
                        Duration.between(order.since(), coordinator.poller().now()));
            } else {
                coordinator.unfinished().polled(names, Duration.ZERO);
            }
        } catch (OrderException failure) {
            if (AcmeErrorTranslator.isTemporary(failure)) {
                coordinator.unfinished().polled(names, failure.retryAfter());
            } else {
                coordinator.unfinished().drop(names);
                failed(failure);
            }
        }
    }

    private void take(AcmeOrder.Issued issued, String challenge, Duration took) throws OrderException {
        Optional<CertificateWithKey> before = held();
        if (!fleet.add(issued.certificate())) {
            throw OrderException.lost(
                    "the issued certificate was discarded, because it is not newer than the fleet's current one");
        }
        coordinator.unfinished().drop(names);
        coordinator
                .planner()
                .issued(
                        names,
                        before.map(CertificateWithKey::metadata),
                        issued.replaces(),
                        coordinator.poller().now());
        events.issued(issued.certificate().metadata(), challenge, took);
    }

    /** Records that the attempt has failed. */
    void failed(OrderException failure) {
        coordinator.planner().failed(names, failure, coordinator.poller().now());
        events.failed(names, failure);
    }

    /**
     * Returns the id of the certificate to replace. The CA lets only the account that ordered a certificate replace it.
     */
    private Optional<String> replaced() {
        NodeName self = coordinator.planner().report().node();
        return held().filter(held -> held.metadata().origin().equals(CertificateOrigin.orderedBy(self)))
                .flatMap(held -> RenewalInfoCertificateId.of(held.chain().getFirst()));
    }

    private Optional<CertificateWithKey> held() {
        return fleet.held().stream()
                .filter(certificate -> certificate.metadata().names().equals(names))
                .findFirst();
    }
}
