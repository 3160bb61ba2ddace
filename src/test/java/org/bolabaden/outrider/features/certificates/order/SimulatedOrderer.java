package org.bolabaden.outrider.features.certificates.order;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.features.certificates.order.acme.Http01Solver;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.features.certificates.order.acme.RenewalWindow;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.certificates.store.CertificateRanking;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * A node of the {@link OrderingFleet}: the real {@link OrderPlanner}, with a disk, a clock and what {@link OrderRunner}
 * does in between.
 */
final class SimulatedOrderer {
    private static final Duration QUESTIONS = Duration.ofHours(6);

    final NodeName name;
    final Map<CertificateNames, CertificateMetadata> held = new HashMap<>();
    /** Nodes hear each other while they are on the same side. */
    int side;

    boolean cannotProve;
    boolean diesAfterIssue;
    boolean cannotFetch;
    Optional<Instant> upSince = Optional.empty();
    OrderPlanner planner;
    /** What its self-test of a name sees. */
    Function<String, Http01SelfTestResult> selfTest =
            host -> new Http01SelfTestResult(host, List.of(InetAddress.getLoopbackAddress()), List.of());

    private final LetsEncryptModel ca;
    private final Map<String, RenewalWindow> windows = new HashMap<>();
    private String disk;
    private Duration clockError = Duration.ZERO;
    private Duration correction = Duration.ZERO;
    private Instant nextQuestion = Instant.EPOCH;

    SimulatedOrderer(String name, LetsEncryptModel ca) {
        this.name = new NodeName(name);
        this.ca = ca;
        disk = NodeCertificateOrderStatusJson.write(
                NodeCertificateOrderStatus.empty(this.name, LetsEncryptModel.DIRECTORY, "t".repeat(43)));
    }

    boolean isUp() {
        return upSince.isPresent();
    }

    void start(Instant now) {
        planner = new OrderPlanner(NodeCertificateOrderStatusJson.read(disk).orElseThrow());
        upSince = Optional.of(now);
        correction = Duration.ZERO;
        nextQuestion = now;
        windows.clear();
    }

    void die() {
        if (isUp()) {
            disk = NodeCertificateOrderStatusJson.write(planner.toKeep());
            upSince = Optional.empty();
        }
    }

    /** Its clock jumps, which has it ask the CA for the time. */
    void clockIsOffBy(Duration error) {
        clockError = error;
        nextQuestion = Instant.EPOCH;
    }

    Instant time(Instant now) {
        return now.plus(clockError).plus(correction);
    }

    void take(CertificateMetadata certificate, Instant now) {
        held.merge(certificate.names(), certificate, BinaryOperator.maxBy(CertificateRanking.at(time(now))));
    }

    void see(
            List<RequiredCertificate> wanted,
            List<CertificateMetadata> ofPeers,
            List<NodeCertificateOrderStatus> peers,
            Instant now) {
        if (!cannotFetch) {
            ofPeers.forEach(certificate -> take(certificate, now));
        }
        if (!ca.down) {
            held.values().forEach(one -> windows.computeIfAbsent(one.fingerprint(), any -> ca.window(one)));
        }
        planner.update(new OrderPlannerInput(wanted, Map.copyOf(held), ofPeers, peers, Map.copyOf(windows)), time(now));
    }

    /**
     * Asks the CA for its time and its windows, before an order and every six hours. Returns true if it has answered.
     */
    boolean ask(Instant now) {
        List<RequiredCertificate> ready = planner.ready(time(now));
        if (ready.isEmpty() && now.isBefore(nextQuestion)) {
            return false;
        }
        nextQuestion = now.plus(ca.down ? Duration.ofMinutes(30) : QUESTIONS);
        if (ca.down) {
            ready.forEach(set -> planner.failed(set.names(), OrderException.local("no authority", "wait"), time(now)));
        } else {
            correction = clockError.negated();
            windows.clear();
            planner.confirmed(time(now));
        }
        return !ca.down;
    }

    void order(CertificateNames names, Instant now) {
        Optional<CertificateMetadata> before = Optional.ofNullable(held.get(names));
        Http01SelfTestResult test = selfTest.apply(names.names().getFirst());
        if (!planner.tested(names, test.digest(), time(now))) {
            return;
        }
        try {
            if (cannotProve) {
                throw OrderException.local("no way to prove it", "mend it");
            }
            planner.placing(names, time(now));
            Optional<CertificateMetadata> replaces =
                    before.filter(old -> old.origin().node().equals(name));
            CertificateMetadata issued = ca.order(name, names, replaces, now);
            planner.issuing(names);
            if (diesAfterIssue) {
                diesAfterIssue = false;
                die();
                return;
            }
            take(issued, now);
            planner.issued(names, before, replaces.isPresent(), time(now));
        } catch (OrderException failure) {
            planner.failed(
                    names, new Http01Solver(test, Optional.empty(), Optional.empty()).explain(failure), time(now));
        }
    }

    /** When it has something to do next, by the true time. */
    Instant next(Instant now) {
        return planner.work(time(now)).values().stream()
                .map(at -> now.plus(Duration.between(time(now), at)))
                .reduce(nextQuestion, TimeMinMax::min);
    }
}
