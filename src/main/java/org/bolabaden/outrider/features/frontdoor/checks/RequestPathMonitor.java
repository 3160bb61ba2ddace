package org.bolabaden.outrider.features.frontdoor.checks;

import java.io.File;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.core.health.outliers.SiteWideErrorRate;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.core.report.traffic.HealthCheckCounter;
import org.bolabaden.outrider.features.fleet.traefik.RouterHttpStatusCounts;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the evidence for every request path through this node's proxies. Only the front door's thread may call
 * {@link #check}.
 */
public final class RequestPathMonitor {

    // What has worked is remembered for the names whose containers are away.
    private static final int MAX_DORMANT = 2_000;

    private final Inputs inputs;
    private final FrontDoorQueue queue;
    private final ProbeRetryRateLimit retryLimit = new ProbeRetryRateLimit();
    private final Queue<FrontDoorQueue.Sent> responses = new ConcurrentLinkedQueue<>();
    private final MemoizedResult<List<RequestPath>> made = new MemoizedResult<>();
    private final KeyedMemoizer<ServiceName, List<RequestPath>> byService = new KeyedMemoizer<>();
    private final MemoizedResult<Map<String, ClientRequestCounts>> traefikCounts = new MemoizedResult<>();
    private final Queue<ProbeRequest> requests = new ConcurrentLinkedQueue<>();
    private final List<ProbeRequest> open = new ArrayList<>();
    private final Runnable wake;
    // The request paths whose proxy is silent or whose container is away, the oldest first.
    private final LinkedHashMap<String, PathProbeHistory> dormant = new LinkedHashMap<>();
    private PeriodicProbeSchedule periodic = new PeriodicProbeSchedule(List.of());
    private @Nullable Set<String> inherited;
    private volatile Map<String, List<ContainerProbeResult.ContainerProbes>> copies = Map.of();
    private Map<String, PathProbeHistory> histories = Map.of();
    private List<RequestPath> followed = List.of();
    private Map<String, ClientRequestCounts> countedByTraefik = Map.of();
    private Map<String, RequestCounts> countedByHaproxy = Map.of();
    private boolean atRest;
    private boolean haproxyAnswers;
    private volatile List<PathObservation> observations = List.of();
    private volatile List<PathObservation> withoutTraefik = List.of();
    private volatile List<SiteRequestPathFault> failedContainers = List.of();

    /**
     * What the monitor needs of the other stages.
     *
     * @param counts learns of each request, which is no client's
     * @param down supplies the names that the history has as down, which at first are those of the previous process
     * @param changed is run when the evidence has changed, and must not block
     * @param peers is run when {@link #failedContainers} has changed, and must not block
     */
    public record Inputs(
            Optional<HaproxyFrontends> haproxy,
            TraefikMetricsExporter traefik,
            HealthCheckCounter counts,
            Supplier<Map<ServiceName, SiteWideErrorRate>> errors,
            Supplier<Set<String>> down,
            Runnable changed,
            Runnable peers) {}

    private record ProbeRequest(String name, CountDownLatch answered) {}

    RequestPathMonitor(Inputs inputs, TraefikProbeRateLimiter rateLimiter, Runnable wake) {
        this.wake = wake;
        this.inputs = inputs;
        this.queue = new FrontDoorQueue(rateLimiter, this::answered, wake);
    }

    /** Sends the requests that are due, and weighs the responses that have come. It waits for none. */
    void check(
            PlanToApply update,
            Optional<TraefikConfig> traefik,
            Map<ServedHostName, TraefikRouterMatcher.Outcome> outcomes,
            Map<String, Boolean> passthrough) {
        Instant now = Instant.EPOCH.plusNanos(System.nanoTime());
        Optional<HaproxyFrontends.Reading> haproxy = inputs.haproxy().flatMap(HaproxyFrontends::read);
        haproxyAnswers = haproxy.isPresent();
        List<Long> templates = update.running().settings().templates().stream()
                .filter(template -> !template.isBuiltin())
                .map(template -> new File(template.input()).lastModified())
                .toList();
        List<RequestPath> paths = made.of(
                List.of(update.plan().sequence(), traefik, outcomes, passthrough, haproxy, templates),
                () -> RequestPathFinder.of(
                        update,
                        traefik.map(config ->
                                new TraefikPathFinder(update.running(), config, outcomes, passthrough, templates)),
                        haproxy,
                        byService));
        boolean changed = follow(paths, now);
        boolean answered = takeResponses(now);
        boolean counted = count(changed, now);
        measure(now);
        takeRequests(now);
        periodic.repeat(now);
        if (changed || answered || counted || !atRest || !areAllAtRest(now)) {
            retryLimit
                    .admit(histories.values(), now)
                    .forEach(history -> history.next(now).ifPresent(probe -> queue.add(history.path(), probe)));
            queue.relieve();
            publish(now);
            atRest = areAllAtRest(now);
        }
        closeRequests(now);
    }

    private boolean areAllAtRest(Instant now) {
        return histories.values().stream().allMatch(history -> history.isAtRest(now));
    }

    private boolean takeResponses(Instant now) {
        Map<List<String>, ClientRequestCounts> own = new HashMap<>();
        boolean any = false;
        for (FrontDoorQueue.Sent sent = responses.poll(); sent != null; sent = responses.poll()) {
            any = true;
            RequestPath path = sent.path();
            PathProbeHistory history = historyOf(path);
            if (history != null) {
                history.take(sent.result(), now);
            }
            ClientRequestCounts counted = sent.probe().isDirect()
                    ? ClientRequestCounts.NONE
                    : ClientRequestCounts.ofOwn(path.proxy(), sent.result());
            path.counters()
                    .forEach(counter -> own.merge(List.of(path.proxy(), counter), counted, ClientRequestCounts::plus));
        }
        if (any) {
            // Several request paths may share one counter.
            histories
                    .values()
                    .forEach(history -> counterOf(history.path())
                            .map(counter -> own.get(List.of(history.path().proxy(), counter)))
                            .ifPresent(counted -> history.clients().discount(counted, now)));
        }
        return any;
    }

    private void measure(Instant now) {
        Map<String, SiteWideErrorRate> errors = new HashMap<>();
        inputs.errors().get().forEach((service, measured) -> errors.put(service.value(), measured));
        histories
                .values()
                .forEach(history -> history.measure(
                        Optional.ofNullable(errors.get(history.path().known().name())), now));
    }

    /**
     * Has the request paths of a service or host probed at once, and waits that long for the evidence. Any thread may
     * call this.
     */
    void probeNow(String name, Duration timeout) throws InterruptedException {
        ProbeRequest request = new ProbeRequest(name, new CountDownLatch(1));
        requests.add(request);
        wake.run();
        var _ = request.answered().await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        requests.remove(request);
        request.answered().countDown();
    }

    private void takeRequests(Instant now) {
        for (ProbeRequest request = requests.poll(); request != null; request = requests.poll()) {
            historiesOf(request).forEach(history -> history.probeNow(now));
            open.add(request);
        }
        queue.prefer(open.stream().map(ProbeRequest::name).collect(Collectors.toSet()));
    }

    private void closeRequests(Instant now) {
        open.stream()
                .filter(request -> historiesOf(request).noneMatch(history -> history.awaitsResponse(now)))
                .forEach(request -> request.answered().countDown());
        open.removeIf(request -> request.answered().getCount() == 0);
    }

    private Stream<PathProbeHistory> historiesOf(ProbeRequest request) {
        return histories.values().stream()
                .filter(history -> history.path().known().name().equals(request.name()));
    }

    /**
     * Probes this node's containers of a service on the caller's thread. The response is no evidence for the overview.
     */
    ContainerProbeResult probeOwnCopy(String service) {
        return ContainerProbeResult.probe(copies.getOrDefault(service, List.of()));
    }

    /** Returns the names that have a request path through HAProxy, while that does not answer. */
    Set<String> behindSilentHaproxy() {
        return haproxyAnswers
                ? Set.of()
                : followed.stream()
                        .filter(path -> path.proxy().equals(OverviewInput.HAPROXY))
                        .map(path -> path.known().name())
                        .collect(Collectors.toSet());
    }

    /** Returns true if no request is due or under way. */
    boolean isAtRest() {
        return atRest;
    }

    private boolean follow(List<RequestPath> paths, Instant now) {
        boolean same = paths.equals(followed);
        followed = paths;
        if (same) {
            return false;
        }
        Map<String, PathProbeHistory> next = new LinkedHashMap<>();
        for (RequestPath path : paths) {
            PathProbeHistory history = Objects.requireNonNullElseGet(historyOf(path), () -> newHistory(path, now));
            if (next.putIfAbsent(path.key(), history) == null) {
                history.follow(path, now);
            }
        }

        histories.forEach((key, history) -> {
            if (!next.containsKey(key)) {
                PathObservation known = history.path().known();
                history.follow(RequestPath.pending(history.path().proxy(), known.name(), known.host()), now);
                dormant.put(key, history);
            }
        });
        dormant.keySet().removeAll(next.keySet());
        while (dormant.size() > MAX_DORMANT) {
            dormant.pollFirstEntry();
        }
        histories = next;
        periodic = new PeriodicProbeSchedule(next.values());
        return true;
    }

    private PathProbeHistory newHistory(RequestPath path, Instant now) {
        if (inherited == null) {
            inherited = inputs.down().get();
        }
        PathProbeHistory history = new PathProbeHistory(path, now);
        history.successes().down(inherited.contains(path.known().name()));
        return history;
    }

    private @Nullable PathProbeHistory historyOf(RequestPath path) {
        return histories.containsKey(path.key()) ? histories.get(path.key()) : dormant.get(path.key());
    }

    private boolean count(boolean newPaths, Instant now) {
        RouterHttpStatusCounts results = inputs.traefik().results();
        Map<String, ClientRequestCounts> traefik =
                traefikCounts.of(List.of(results), () -> ClientRequestCounts.of(results));
        Map<String, RequestCounts> haproxy =
                inputs.haproxy().map(HaproxyFrontends::requests).orElse(Map.of());
        if (!newPaths && traefik.equals(countedByTraefik) && haproxy.equals(countedByHaproxy)) {
            return false;
        }
        countedByTraefik = traefik;
        countedByHaproxy = haproxy;
        boolean changed = false;
        for (PathProbeHistory history : histories.values()) {
            changed |= !history.path().counters().isEmpty() && history.count(countsOf(history.path()), now);
            if (history.path().isPort() && !history.path().counters().isEmpty()) {
                inputs.haproxy()
                        .ifPresent(proxy -> history.clients()
                                .carry(proxy.bytes(history.path().counters().getFirst()), now));
            }
        }
        return changed;
    }

    private ClientRequestCounts countsOf(RequestPath path) {
        return path.proxy().equals(OverviewInput.HAPROXY)
                ? ClientRequestCounts.of(
                        countedByHaproxy.getOrDefault(path.counters().getFirst(), RequestCounts.NONE))
                : counterOf(path).map(countedByTraefik::get).orElse(ClientRequestCounts.NONE);
    }

    private Optional<String> counterOf(RequestPath path) {
        for (String counter : path.counters()) {
            if (countedByTraefik.containsKey(counter)) {
                return Optional.of(counter);
            }
        }
        return path.counters().isEmpty()
                ? Optional.empty()
                : Optional.of(path.counters().getFirst());
    }

    private void answered(FrontDoorQueue.Sent sent) {
        responses.add(sent);
        RequestPath path = sent.path();
        FrontDoorResult result = sent.result();
        boolean arrived = result.status() > 0
                || (sent.probe().scheme() == FrontDoorProbe.Scheme.TCP && !result.hadNoConnection());
        if (path.is(RequestPath.Trait.DIRECT) || sent.probe().isDirect()) {
            return;
        }
        Duration each = sent.took().dividedBy(result.followed().size() + 1L);
        Stream.concat(
                        result.followed().stream().map(_ -> HttpURLConnection.HTTP_MOVED_TEMP),
                        arrived ? Stream.of(result.status()) : Stream.empty())
                .forEach(status -> path.serving()
                        .ifPresent(backend -> inputs.counts()
                                .probed(backend, path.proxy().equals(OverviewInput.HAPROXY), status, each)));
    }

    private void publish(Instant now) {
        List<PathObservation> all = new ArrayList<>();
        List<SiteRequestPathFault> failed = new ArrayList<>();
        for (PathProbeHistory history : histories.values()) {
            PathObservation seen = history.observation(now);
            all.add(seen);
            if (seen.result() == Result.FAILED
                    && seen.step() == RequestPathStep.CONTAINER
                    && history.path().is(RequestPath.Trait.OWN_CONTAINER)) {
                failed.add(new SiteRequestPathFault(
                        seen.host(),
                        Optional.of(seen.name()),
                        new RequestPathStepFault(
                                seen.step(),
                                PathObservation.KIND,
                                "a failing request",
                                seen.account(),
                                seen.remedy(),
                                false,
                                seen.marks())));
            }
        }
        copies = histories.values().stream()
                .filter(history -> !history.path().application().containers().isEmpty())
                .collect(Collectors.groupingBy(
                        history -> history.path().known().name(),
                        Collectors.mapping(
                                history -> history.successes().containerProbes(history.path()), Collectors.toList())));
        if (!all.equals(observations)) {
            observations = List.copyOf(all);
            Iterator<PathObservation> seen = all.iterator();
            withoutTraefik = histories.values().stream()
                    .map(history -> withoutTraefik(history.path(), seen.next()))
                    .toList();
            inputs.changed().run();
        }
        if (!failed.equals(failedContainers)) {
            failedContainers = List.copyOf(failed);
            inputs.peers().run();
        }
    }

    private static PathObservation withoutTraefik(RequestPath path, PathObservation seen) {
        return seen.result().passes() && path.proxy().equals(OverviewInput.TRAEFIK)
                ? seen.with(Result.PENDING, RequestPathStep.ROUTER, "Traefik does not answer now", "")
                : seen;
    }

    /** The caller says whether Traefik answers, because this monitor's own thread may be waiting for it. */
    List<PathObservation> observations(boolean traefikAnswers) {
        return traefikAnswers ? observations : withoutTraefik;
    }

    List<SiteRequestPathFault> failedContainers() {
        return failedContainers;
    }
}
