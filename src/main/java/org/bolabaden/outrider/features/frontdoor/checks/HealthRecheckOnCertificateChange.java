package org.bolabaden.outrider.features.frontdoor.checks;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.features.certificates.served.PresentedCertificateChain;
import org.bolabaden.outrider.features.certificates.served.TlsHandshakeProber.Target;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Has a discovered container checked again when the certificate for its name has changed. Its check requests are
 * skipped while it seems healthy, so its health would otherwise rest on the first certificate. Not thread-safe.
 *
 * <p>For this node's own names the monitor's handshakes tell. The other names are verified by the probe engine, which
 * connects as their checks do and never blocks the caller. A TLS handshake costs as much as thirty checks of an edge,
 * so the names behind one edge take turns.
 */
public final class HealthRecheckOnCertificateChange {
    private static final ServiceName SERVICE = new ServiceName("certificate.outrider.invalid");
    // An edge gets a handshake once in this many check intervals, which is every half minute by default.
    private static final int INTERVALS = 15;
    // The checks after a change are this far apart, since each needs a handshake.
    private static final Duration APART = Duration.ofMillis(20);

    private final Inputs inputs;
    private final Map<Endpoint, Turn> turns = new HashMap<>();
    private final MemoizedResult<Map<Endpoint, List<Backend>>> byEdge = new MemoizedResult<>();

    /**
     * What this class needs of discovery and of the health checks.
     *
     * @param watched the discovered containers whose check requests may be skipped
     * @param probe makes one check, whose result counts for no verdict
     * @param recheck has the backends really checked within the given time; any thread may call it
     */
    public record Inputs(
            Supplier<List<DiscoveredBackend>> watched,
            Function<BackendId, Optional<ProbeResult>> lastCheck,
            Function<Backend, CompletionStage<ProbeResult>> probe,
            BiConsumer<List<BackendId>, Duration> recheck) {}

    /** The next turn of one edge. Its number selects the name. */
    private record Turn(int number, Deadline due) {}

    HealthRecheckOnCertificateChange(Inputs inputs) {
        this.inputs = inputs;
    }

    /** Has each backend checked again whose last check saw another certificate than its target shows now. */
    void compareWith(Map<Target, PresentedCertificateChain> changed) {
        if (changed.isEmpty()) {
            return;
        }
        recheck(byEdge().values().stream().flatMap(List::stream).filter(backend -> {
            PresentedCertificateChain presented = changed.get(target(backend));
            Optional<Instant> known = expiry(backend);
            return presented != null && known.isPresent() && !known.equals(presented.expiry());
        }));
    }

    /**
     * Verifies the next name of each edge whose turn has come.
     *
     * @param faultless the chain that the monitor has found without fault for a target, which saves the handshake
     */
    void verifyInTurn(Function<Target, Optional<PresentedCertificateChain>> faultless) {
        Map<Endpoint, List<Backend>> edges = byEdge();
        turns.keySet().retainAll(edges.keySet());
        edges.forEach((edge, backends) -> {
            Turn turn = turns.computeIfAbsent(edge, _ -> turn(0, backends));
            if (turn.due().hasPassed()) {
                turns.put(edge, turn(turn.number() + 1, backends));
                inTurn(turn, backends).ifPresent(next -> verify(next, faultless.apply(target(next)), backends));
            }
        });
    }

    private Optional<Backend> inTurn(Turn turn, List<Backend> backends) {
        List<Backend> known =
                backends.stream().filter(backend -> expiry(backend).isPresent()).toList();
        return known.isEmpty() ? Optional.empty() : Optional.of(known.get(Math.floorMod(turn.number(), known.size())));
    }

    private static Turn turn(int number, List<Backend> backends) {
        Duration interval = backends.getFirst().check().schedule().interval();
        return new Turn(number, Deadline.after(interval.multipliedBy(INTERVALS)));
    }

    /**
     * Verifies one backend's certificate. If it has changed, all backends with the old expiry date are checked again.
     */
    private void verify(Backend backend, Optional<PresentedCertificateChain> faultless, List<Backend> atSameEdge) {
        Optional<Instant> known = expiry(backend);
        if (known.isEmpty() || known.equals(faultless.flatMap(PresentedCertificateChain::expiry))) {
            return;
        }
        var _ = inputs.probe().apply(handshake(backend)).thenAccept(result -> {
            if (differs(result, known.get())) {
                recheck(atSameEdge.stream().filter(other -> expiry(other).equals(known)));
            }
        });
    }

    private void recheck(Stream<Backend> backends) {
        List<BackendId> ids = backends.map(Backend::id).toList();
        if (!ids.isEmpty()) {
            inputs.recheck().accept(ids, APART.multipliedBy(ids.size() - 1L));
        }
    }

    private Map<Endpoint, List<Backend>> byEdge() {
        List<DiscoveredBackend> watched = inputs.watched().get();
        return byEdge.of(
                List.of(watched),
                () -> watched.stream()
                        .map(DiscoveredBackend::backend)
                        .collect(Collectors.groupingBy(Backend::address)));
    }

    /**
     * Returns the expiry date that the backend's last check saw. It is empty if that check failed, because a backend
     * gets a real check before it counts as healthy again.
     */
    private Optional<Instant> expiry(Backend backend) {
        return inputs.lastCheck()
                .apply(backend.id())
                .filter(ProbeResult::passed)
                .flatMap(result -> result.details().certificateExpiry());
    }

    private static boolean differs(ProbeResult result, Instant known) {
        return result.failure()
                .map(reason -> reason.kind().equals(FailureReason.Kind.TLS)
                        && !reason.detail().equals("timeout"))
                .orElseGet(() -> !result.details().certificateExpiry().equals(Optional.of(known)));
    }

    private static Target target(Backend backend) {
        return new Target(
                backend.address(),
                backend.backendTls().serverName().orElse(backend.address().host()));
    }

    private static Backend handshake(Backend backend) {
        return backend.of(
                SERVICE,
                new HealthCheckDefinition.Tls(
                        new HealthCheckDefinition.Common(backend.check().schedule()), Duration.ZERO, Optional.empty()));
    }
}
