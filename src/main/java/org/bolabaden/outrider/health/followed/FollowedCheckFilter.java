package org.bolabaden.outrider.health.followed;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.FollowedServer;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.health.probe.ProbeListener;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.probe.ProbeResultDetails;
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
    private Map<BackendId, Member> members = Map.of();
    private Map<BackendId, HaproxyServerReport> reports = Map.of();

    private record Member(Service service, Backend backend, FollowedServerChecks evidence) {
        boolean isAskedLike(Backend other) {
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
        Map<BackendId, Member> next = new HashMap<>();
        for (Service service : running.registry().services().values()) {
            for (Backend backend : service.backends()) {
                if (checking(backend) != FollowedServer.Checking.AS_WRITTEN) {
                    Member known = members.get(backend.id());
                    next.put(
                            backend.id(),
                            new Member(
                                    service,
                                    backend,
                                    known != null && known.isAskedLike(backend)
                                            ? known.evidence()
                                            : new FollowedServerChecks()));
                }
            }
        }
        members = next;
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
            boolean news = last == null
                    ? now.declines()
                    : !last.equals(now)
                            && (members.containsKey(id)
                                    || last.declines() != now.declines()
                                    || last.isCheckedDown() != now.isCheckedDown());
            if (news) {
                changed.add(id);
            }
            if (news
                    && now.response() == HaproxyServerReport.Answer.NO_CONNECTION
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
        Member member = members.get(id);
        if (member != null) {
            member.evidence()
                    .doubt(!member.evidence().wasReached() && isUncheckedAmongReached(member), clock.instant());
        }
    }

    /** Only Outrider can take such a server out, even if it was dead from the start. */
    private boolean isUncheckedAmongReached(Member member) {
        return report(member.backend().id())
                        .filter(report -> report.response() == HaproxyServerReport.Answer.UNCHECKED)
                        .isPresent()
                && member.service().backends().stream()
                        .flatMap(other -> Stream.ofNullable(members.get(other.id())))
                        .anyMatch(other -> other.evidence().wasReached());
    }

    @Override
    public Optional<Duration> skip(Backend backend, boolean doubted) {
        return withoutAsking(backend).map(result -> listener.onResult(backend, result));
    }

    private synchronized Optional<ProbeResult> withoutAsking(Backend backend) {
        Member member = members.get(backend.id());
        if (member == null) {
            return Optional.empty();
        }
        boolean spared = checking(backend) == FollowedServer.Checking.IN_DOUBT
                && !member.evidence().needsConnection();
        return report(backend.id())
                .filter(report -> spared
                        || report.state() == HaproxyServerReport.State.MAINTENANCE
                        || report.state() == HaproxyServerReport.State.UNRESOLVED)
                .map(report -> member.evidence().reported(unasked(backend.address()), report));
    }

    private ProbeResult unasked(Endpoint at) {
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
        Member member = members.get(id);
        return member == null
                ? own
                : report(id).map(report -> member.evidence().weigh(own, report)).orElse(own);
    }

    @Override
    public Optional<Duration> oneMore(Backend backend, ProbeResult failed) {
        return listener.oneMore(backend, failed);
    }
}
