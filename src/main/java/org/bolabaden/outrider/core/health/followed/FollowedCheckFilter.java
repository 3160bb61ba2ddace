package org.bolabaden.outrider.core.health.followed;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Sits between the probe engine and the verdicts, and keeps the {@link FollowedServerChecks} of each followed server.
 * The results of all other backends pass straight through. Thread-safe.
 */
public final class FollowedCheckFilter implements ProbeListener, Stage {
    private static final ProbeResult.Timings NO_TIME = new ProbeResult.Timings(0, 0, 0, 0, 0);

    private final ProbeListener listener;
    private final InstantSource clock;
    private Map<BackendId, Server> servers = Map.of();
    private Map<BackendId, HaproxyServerReport> reports = Map.of();

    private record Server(Service service, Backend backend, FollowedServerChecks checks) {
        boolean isCheckedLike(Backend other) {
            return backend.address().equals(other.address())
                    && backend.check().equals(other.check())
                    && backend.protocol().equals(other.protocol());
        }
    }

    public FollowedCheckFilter(ProbeListener listener, InstantSource clock) {
        this.listener = listener;
        this.clock = clock;
    }

    @Override
    public synchronized void configure(Configuration running) {
        Map<BackendId, Server> next = new HashMap<>();
        for (Service service : running.registry().services().values()) {
            for (Backend backend : service.backends()) {
                if (checking(backend) != FollowedServer.Checking.AS_WRITTEN) {
                    Server known = servers.get(backend.id());
                    next.put(
                            backend.id(),
                            new Server(
                                    service,
                                    backend,
                                    known != null && known.isCheckedLike(backend)
                                            ? known.checks()
                                            : new FollowedServerChecks()));
                }
            }
        }
        servers = next;
    }

    private static FollowedServer.Checking checking(Backend backend) {
        return backend.followed().map(FollowedServer::checking).orElse(FollowedServer.Checking.AS_WRITTEN);
    }

    /** Takes what HAProxy says of its servers now, and returns those whose change is worth a check. */
    public synchronized List<BackendId> reported(Map<BackendId, HaproxyServerReport> all) {
        Map<BackendId, HaproxyServerReport> before = reports;
        reports = all;
        List<BackendId> changed = new ArrayList<>();
        all.forEach((id, now) -> {
            HaproxyServerReport last = before.get(id);
            boolean isChange = last == null
                    ? now.declines()
                    : !last.equals(now)
                            && (servers.containsKey(id)
                                    || last.declines() != now.declines()
                                    || last.isCheckedDown() != now.isCheckedDown());
            if (isChange) {
                changed.add(id);
            }
            if (isChange
                    && now.outcome() == HaproxyServerReport.Outcome.NO_CONNECTION
                    && now.state() == HaproxyServerReport.State.UP) {
                connectionFailed(id);
            }
        });
        return changed;
    }

    private Optional<HaproxyServerReport> report(BackendId id) {
        return Optional.ofNullable(reports.get(id));
    }

    /** Notes that HAProxy could not connect to the server, for a client or for its own check. */
    public synchronized void connectionFailed(BackendId id) {
        Server server = servers.get(id);
        if (server != null) {
            server.checks().doubt(!server.checks().wasReached() && isUncheckedAmongReached(server), clock.instant());
        }
    }

    /** Only Outrider can take such a server out, even if it was dead from the start. */
    private boolean isUncheckedAmongReached(Server server) {
        return report(server.backend().id())
                        .filter(report -> report.outcome() == HaproxyServerReport.Outcome.UNCHECKED)
                        .isPresent()
                && server.service().backends().stream()
                        .flatMap(other -> Stream.ofNullable(servers.get(other.id())))
                        .anyMatch(other -> other.checks().wasReached());
    }

    @Override
    public Optional<Duration> skip(Backend backend, boolean doubted) {
        return withoutProbe(backend).map(result -> listener.onResult(backend, result));
    }

    private synchronized Optional<ProbeResult> withoutProbe(Backend backend) {
        Server server = servers.get(backend.id());
        if (server == null) {
            return Optional.empty();
        }
        boolean spared = checking(backend) == FollowedServer.Checking.IN_DOUBT
                && !server.checks().needsConnection();
        return report(backend.id())
                .filter(report -> spared
                        || report.state() == HaproxyServerReport.State.MAINTENANCE
                        || report.state() == HaproxyServerReport.State.UNRESOLVED)
                .map(report -> server.checks().reported(unprobed(backend.address()), report));
    }

    private ProbeResult unprobed(Endpoint at) {
        return new ProbeResult(
                clock.instant(),
                NO_TIME,
                Optional.empty(),
                HostName.literal(at.host()).map(address -> new InetSocketAddress(address, at.port())),
                0,
                ProbeResultDetails.SILENCE);
    }

    @Override
    public Duration onResult(Backend backend, ProbeResult result) {
        return listener.onResult(backend, backend.followed().isEmpty() ? result : weighed(backend.id(), result));
    }

    private synchronized ProbeResult weighed(BackendId id, ProbeResult own) {
        Server server = servers.get(id);
        return server == null
                ? own
                : report(id).map(report -> server.checks().weigh(own, report)).orElse(own);
    }

    @Override
    public Optional<Duration> extraCheck(Backend backend, ProbeResult failed) {
        return listener.extraCheck(backend, failed);
    }
}
