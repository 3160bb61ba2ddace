package org.bolabaden.outrider.report.frontdoor;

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
import org.bolabaden.outrider.apply.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.traefik.RouterHttpStatusCounts;
import org.bolabaden.outrider.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.health.outliers.SiteWideErrorRate;
import org.bolabaden.outrider.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.plan.PlanToApply;
import org.bolabaden.outrider.report.traffic.HealthCheckCounter;
import org.bolabaden.outrider.report.overview.PathObservation;
import org.bolabaden.outrider.report.overview.PathObservation.Result;
import org.bolabaden.outrider.report.overview.OverviewInput;
import org.bolabaden.outrider.support.cause.RequestPathStep;
import org.bolabaden.outrider.support.cause.RequestPathStepFault;
import org.bolabaden.outrider.support.cause.SiteRequestPathFault;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.jspecify.annotations.Nullable;

/** Keeps the evidence for every route through this node's proxies. Only the front door's thread may call {@link #look}. */
public final class RequestPathMonitor {

    // What has worked is remembered for the names whose containers are away.
    private static final int MAX_DORMANT = 2_000;

    private final Inputs inputs;
    private final FrontDoorQueue queue;
    private final ProbeRetryRateLimit pace = new ProbeRetryRateLimit();
    private final Queue<FrontDoorQueue.Sent> answers = new ConcurrentLinkedQueue<>();
    private final MemoizedResult<List<RequestPath>> made = new MemoizedResult<>();
    private final KeyedMemoizer<ServiceName, List<RequestPath>> byService = new KeyedMemoizer<>();
    private final MemoizedResult<Map<String, ClientRequestCounts>> traefikCounts = new MemoizedResult<>();
    private final Queue<Question> questions = new ConcurrentLinkedQueue<>();
    private final List<Question> open = new ArrayList<>();
    private final Runnable wake;
    // The routes whose proxy is silent or whose container is away, the oldest first.
    private final LinkedHashMap<String, PathProbeHistory> dormant = new LinkedHashMap<>();
    private PeriodicProbeSchedule turns = new PeriodicProbeSchedule(List.of());
    private @Nullable Set<String> inherited;
    private volatile Map<String, List<ContainerProbeResult.Question>> copies = Map.of();
    private Map<String, PathProbeHistory> records = Map.of();
    private List<RequestPath> followed = List.of();
    private Map<String, ClientRequestCounts> countedByTraefik = Map.of();
    private Map<String, RequestCounts> countedByHaproxy = Map.of();
    private boolean atRest;
    private boolean haproxyAnswers;
    private volatile List<PathObservation> evidence = List.of();
    private volatile List<PathObservation> withoutTraefik = List.of();
    private volatile List<SiteRequestPathFault> failedContainers = List.of();

    /**
     * What the watch needs of the other stages.
     *
     * @param counts learns of each request, which is no visitor's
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

    private record Question(String name, CountDownLatch answered) {}

    RequestPathMonitor(Inputs inputs, TraefikProbeRateLimiter budget, Runnable wake) {
        this.wake = wake;
        this.inputs = inputs;
        this.queue = new FrontDoorQueue(budget, this::answered, wake);
    }

    /** Sends the requests that are due, and weighs the answers that have come. It waits for none. */
    void look(
            PlanToApply update,
            Optional<TraefikConfig> traefik,
            Map<ServedHostName, TraefikRouterMatcher.Fate> fates,
            Map<String, Boolean> passed) {
        Instant now = Instant.EPOCH.plusNanos(System.nanoTime());
        Optional<HaproxyFrontends.Reading> haproxy =
                inputs.haproxy().flatMap(HaproxyFrontends::read);
        haproxyAnswers = haproxy.isPresent();
        List<Long> templates = update.running().settings().templates().stream()
                .filter(template -> !template.isBuiltin())
                .map(template -> new File(template.input()).lastModified())
                .toList();
        List<RequestPath> ways = made.of(
                List.of(update.plan().sequence(), traefik, fates, passed, haproxy, templates),
                () -> RequestPathFinder.of(
                        update,
                        traefik.map(
                                config -> new TraefikPathFinder(update.running(), config, fates, passed, templates)),
                        haproxy,
                        byService));
        boolean changed = follow(ways, now);
        boolean answered = takeAnswers(now);
        boolean counted = count(changed, now);
        measure(now);
        takeQuestions(now);
        turns.repeat(now);
        if (changed || answered || counted || !atRest || !areAllAtRest(now)) {
            pace.admit(records.values(), now)
                    .forEach(record -> record.next(now).ifPresent(visit -> queue.add(record.way(), visit)));
            queue.relieve();
            publish(now);
            atRest = areAllAtRest(now);
        }
        closeQuestions(now);
    }

    private boolean areAllAtRest(Instant now) {
        return records.values().stream().allMatch(record -> record.isAtRest(now));
    }

    private boolean takeAnswers(Instant now) {
        Map<List<String>, ClientRequestCounts> own = new HashMap<>();
        boolean any = false;
        for (FrontDoorQueue.Sent sent = answers.poll(); sent != null; sent = answers.poll()) {
            any = true;
            RequestPath way = sent.way();
            PathProbeHistory record = recordOf(way);
            if (record != null) {
                record.take(sent.answer(), now);
            }
            ClientRequestCounts counted = sent.visit().isDirect()
                    ? ClientRequestCounts.NONE
                    : ClientRequestCounts.ofOwn(way.proxy(), sent.answer());
            way.counters()
                    .forEach(counter -> own.merge(List.of(way.proxy(), counter), counted, ClientRequestCounts::plus));
        }
        if (any) {
            // Several routes may share one counter.
            records.values()
                    .forEach(record -> counterOf(record.way())
                            .map(counter -> own.get(List.of(record.way().proxy(), counter)))
                            .ifPresent(counted -> record.visitors().discount(counted, now)));
        }
        return any;
    }

    private void measure(Instant now) {
        Map<String, SiteWideErrorRate> errors = new HashMap<>();
        inputs.errors().get().forEach((service, measured) -> errors.put(service.value(), measured));
        records.values()
                .forEach(record -> record.measure(
                        Optional.ofNullable(errors.get(record.way().known().name())), now));
    }

    /** Has the routes of a service or host asked at once, and waits that long for the evidence. Any thread may call this. */
    void askNow(String name, Duration patience) throws InterruptedException {
        Question question = new Question(name, new CountDownLatch(1));
        questions.add(question);
        wake.run();
        var _ = question.answered().await(patience.toNanos(), TimeUnit.NANOSECONDS);
        questions.remove(question);
        question.answered().countDown();
    }

    private void takeQuestions(Instant now) {
        for (Question question = questions.poll(); question != null; question = questions.poll()) {
            waysOf(question).forEach(record -> record.askNow(now));
            open.add(question);
        }
    }

    private void closeQuestions(Instant now) {
        open.stream()
                .filter(question -> waysOf(question).noneMatch(record -> record.awaitsAnswer(now)))
                .forEach(question -> question.answered().countDown());
        open.removeIf(question -> question.answered().getCount() == 0);
    }

    private Stream<PathProbeHistory> waysOf(Question question) {
        return records.values().stream()
                .filter(record -> record.way().known().name().equals(question.name()));
    }

    /** Asks this node's containers of a service on the caller's thread. The answer is no evidence for the verdict. */
    ContainerProbeResult askOwnCopy(String service) {
        return ContainerProbeResult.ask(copies.getOrDefault(service, List.of()));
    }

    /** Returns the names that have a route through HAProxy, while that does not answer. */
    Set<String> behindSilentHaproxy() {
        return haproxyAnswers
                ? Set.of()
                : followed.stream()
                        .filter(way -> way.proxy().equals(OverviewInput.HAPROXY))
                        .map(way -> way.known().name())
                        .collect(Collectors.toSet());
    }

    /** Returns true if no request is due or under way. */
    boolean isAtRest() {
        return atRest;
    }

    private boolean follow(List<RequestPath> ways, Instant now) {
        boolean same = ways.equals(followed);
        followed = ways;
        if (same) {
            return false;
        }
        Map<String, PathProbeHistory> next = new LinkedHashMap<>();
        for (RequestPath way : ways) {
            PathProbeHistory record = Objects.requireNonNullElseGet(recordOf(way), () -> newRecord(way, now));
            if (next.putIfAbsent(way.key(), record) == null) {
                record.follow(way, now);
            }
        }

        records.forEach((key, record) -> {
            if (!next.containsKey(key)) {
                PathObservation known = record.way().known();
                record.follow(RequestPath.pending(record.way().proxy(), known.name(), known.host()), now);
                dormant.put(key, record);
            }
        });
        dormant.keySet().removeAll(next.keySet());
        while (dormant.size() > MAX_DORMANT) {
            dormant.pollFirstEntry();
        }
        records = next;
        turns = new PeriodicProbeSchedule(next.values());
        return true;
    }

    private PathProbeHistory newRecord(RequestPath way, Instant now) {
        if (inherited == null) {
            inherited = inputs.down().get();
        }
        PathProbeHistory record = new PathProbeHistory(way, now);
        record.worked().down(inherited.contains(way.known().name()));
        return record;
    }

    private @Nullable PathProbeHistory recordOf(RequestPath way) {
        return records.containsKey(way.key()) ? records.get(way.key()) : dormant.get(way.key());
    }

    private boolean count(boolean newWays, Instant now) {
        RouterHttpStatusCounts results = inputs.traefik().results();
        Map<String, ClientRequestCounts> traefik =
                traefikCounts.of(List.of(results), () -> ClientRequestCounts.of(results));
        Map<String, RequestCounts> haproxy =
                inputs.haproxy().map(HaproxyFrontends::requests).orElse(Map.of());
        if (!newWays && traefik.equals(countedByTraefik) && haproxy.equals(countedByHaproxy)) {
            return false;
        }
        countedByTraefik = traefik;
        countedByHaproxy = haproxy;
        boolean changed = false;
        for (PathProbeHistory record : records.values()) {
            changed |= !record.way().counters().isEmpty() && record.count(countsOf(record.way()), now);
            if (record.way().isPort() && !record.way().counters().isEmpty()) {
                inputs.haproxy()
                        .ifPresent(proxy -> record.visitors()
                                .carry(proxy.bytes(record.way().counters().getFirst()), now));
            }
        }
        return changed;
    }

    private ClientRequestCounts countsOf(RequestPath way) {
        return way.proxy().equals(OverviewInput.HAPROXY)
                ? ClientRequestCounts.of(
                        countedByHaproxy.getOrDefault(way.counters().getFirst(), RequestCounts.NONE))
                : counterOf(way).map(countedByTraefik::get).orElse(ClientRequestCounts.NONE);
    }

    private Optional<String> counterOf(RequestPath way) {
        for (String counter : way.counters()) {
            if (countedByTraefik.containsKey(counter)) {
                return Optional.of(counter);
            }
        }
        return way.counters().isEmpty()
                ? Optional.empty()
                : Optional.of(way.counters().getFirst());
    }

    private void answered(FrontDoorQueue.Sent sent) {
        answers.add(sent);
        RequestPath way = sent.way();
        FrontDoorResult answer = sent.answer();
        boolean arrived =
                answer.status() > 0 || (sent.visit().scheme() == FrontDoorProbe.Scheme.TCP && !answer.hadNoConnection());
        if (way.is(RequestPath.Trait.DIRECT) || sent.visit().isDirect()) {
            return;
        }
        Duration each = sent.took().dividedBy(answer.followed().size() + 1L);
        Stream.concat(
                        answer.followed().stream().map(_ -> HttpURLConnection.HTTP_MOVED_TEMP),
                        arrived ? Stream.of(answer.status()) : Stream.empty())
                .forEach(status -> way.serving()
                        .ifPresent(backend -> inputs.counts()
                                .visited(backend, way.proxy().equals(OverviewInput.HAPROXY), status, each)));
    }

    private void publish(Instant now) {
        List<PathObservation> all = new ArrayList<>();
        List<SiteRequestPathFault> failed = new ArrayList<>();
        for (PathProbeHistory record : records.values()) {
            PathObservation seen = record.evidence(now);
            all.add(seen);
            if (seen.result() == Result.FAILED
                    && seen.step() == RequestPathStep.CONTAINER
                    && record.way().is(RequestPath.Trait.OWN_CONTAINER)) {
                failed.add(new SiteRequestPathFault(
                        seen.host(),
                        Optional.of(seen.name()),
                        new RequestPathStepFault(
                                seen.step(),
                                PathObservation.KIND,
                                "a failing request",
                                seen.account(),
                                seen.next(),
                                false)));
            }
        }
        copies = records.values().stream()
                .filter(record -> !record.way().application().containers().isEmpty())
                .collect(Collectors.groupingBy(
                        record -> record.way().known().name(),
                        Collectors.mapping(record -> record.worked().question(record.way()), Collectors.toList())));
        if (!all.equals(evidence)) {
            evidence = List.copyOf(all);
            Iterator<PathObservation> seen = all.iterator();
            withoutTraefik = records.values().stream()
                    .map(record -> withoutTraefik(record.way(), seen.next()))
                    .toList();
            inputs.changed().run();
        }
        if (!failed.equals(failedContainers)) {
            failedContainers = List.copyOf(failed);
            inputs.peers().run();
        }
    }

    private static PathObservation withoutTraefik(RequestPath way, PathObservation seen) {
        return seen.result().passes() && way.proxy().equals(OverviewInput.TRAEFIK)
                ? seen.with(Result.PENDING, RequestPathStep.ROUTER, "Traefik does not answer now", "")
                : seen;
    }

    /** The caller says whether Traefik answers, because this watch's own thread may be waiting for it. */
    List<PathObservation> evidence(boolean traefikAnswers) {
        return traefikAnswers ? evidence : withoutTraefik;
    }

    List<SiteRequestPathFault> failedContainers() {
        return failedContainers;
    }
}
