package org.bolabaden.outrider.simulation.pool;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BusyBackendProber;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.ReachabilityCheck;
import org.bolabaden.outrider.core.health.verdicts.ReducedCheckFrequencyPolicy;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;

/** Stands in for the probe engine: it makes the health checks that the real tracker asks for. */
final class PoolProbes implements BusyBackendProber, ReachabilityCheck {
    static final InetAddress ADDRESS = InetAddress.ofLiteral("192.0.2.1");

    final HealthTracker health;
    private final PoolClock clock;
    private final Map<BackendId, PoolServer> servers;
    // The token of each backend's next check; none while one is under way.
    private final Map<BackendId, Object> scheduled = new HashMap<>();

    PoolProbes(PoolClock clock, Map<BackendId, PoolServer> servers, Configuration running, Runnable replan) {
        this.clock = clock;
        this.servers = servers;
        health = new HealthTracker(
                HealthTracker.Settings.of(running.settings().healthChecks()),
                clock,
                clock.random()::nextDouble,
                _ -> replan.run(),
                this,
                ReducedCheckFrequencyPolicy.CLOSE,
                this);
        health.configure(running);
        servers.values()
                .forEach(server -> schedule(server.backend, clock.random().nextDouble(0.2, 1)));
    }

    private void schedule(Backend backend, double delay) {
        Object token = new Object();
        scheduled.put(backend.id(), token);
        clock.in(delay, () -> {
            if (scheduled.remove(backend.id(), token)) {
                check(
                        backend,
                        backend.check().schedule().timeout(),
                        result -> schedule(
                                backend,
                                (health.onResult(backend, result).toNanos()
                                                - result.timings().total())
                                        / 1e9));
            }
        });
    }

    private void check(Backend backend, Duration timeout, Consumer<ProbeResult> then) {
        PoolServer server = servers.get(backend.id());
        probe(server, 0.002, server.failsChecks ? 503 : 200, timeout, then);
    }

    CompletionStage<ProbeResult> frontPage(Backend backend, Backend request) {
        PoolServer server = servers.get(backend.id());
        CompletableFuture<ProbeResult> result = new CompletableFuture<>();
        probe(
                server,
                PoolServer.USUAL_COST,
                server.failsFrontPage ? 500 : 200,
                request.check().schedule().timeout(),
                result::complete);
        return result;
    }

    private void probe(PoolServer server, double cost, int status, Duration timeout, Consumer<ProbeResult> then) {
        double limit = timeout.toNanos() / 1e9;
        if (server.unreachable) {
            end(limit, new FailureReason(Kind.CONNECT_TIMEOUT), 0, then);
        } else if (server.refuses) {
            end(0.001, new FailureReason(Kind.REFUSED), 0, then);
        } else {
            double took = server.respond(clock.now(), cost, limit);
            if (took > limit) {
                end(limit, new FailureReason(Kind.RESPONSE_TIMEOUT), 0, then);
            } else {
                end(took, status == 200 ? null : new FailureReason(Kind.STATUS, "" + status), status, then);
            }
        }
    }

    private void end(double took, FailureReason failure, int status, Consumer<ProbeResult> then) {
        long nanos = (long) (took * 1e9);
        ProbeResult result = new ProbeResult(
                clock.instant(),
                new ProbeResult.Timings(0, 0, 0, status == 0 ? 0 : nanos, nanos),
                Optional.ofNullable(failure),
                Optional.of(new InetSocketAddress(ADDRESS, 80)),
                status);
        clock.in(took, () -> then.accept(result));
    }

    @Override
    public boolean soon(Backend backend) {
        if (scheduled.containsKey(backend.id())) {
            schedule(backend, 0);
        }
        return true;
    }

    @Override
    public CompletionStage<Boolean> passesWithin(Backend backend, Duration timeout) {
        CompletableFuture<Boolean> passed = new CompletableFuture<>();
        check(backend, timeout, result -> passed.complete(result.passed()));
        return passed;
    }

    @Override
    public boolean isRemote(Backend backend, Optional<InetAddress> address) {
        return !backend.local();
    }

    @Override
    public List<String> witnesses() {
        return List.of();
    }

    @Override
    public void probe() {
        clock.in(0.05, () -> health.others().forEach(id -> soon(servers.get(id).backend)));
    }

    @Override
    public void isolated(SuspectedPartition isolation) {}

    @Override
    public void ended(SuspectedPartition isolation, String why) {}
}
