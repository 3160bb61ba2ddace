package org.bolabaden.outrider.report.frontdoor;

import java.io.File;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.fleet.traefik.RouterResults;
import org.bolabaden.outrider.fleet.traefik.TraefikMetrics;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.health.budget.EdgeBudget;
import org.bolabaden.outrider.plan.PlanUpdate;
import org.bolabaden.outrider.report.traffic.OwnChecks;
import org.bolabaden.outrider.report.verdict.Facts;
import org.bolabaden.outrider.report.verdict.WayEvidence;
import org.bolabaden.outrider.report.verdict.WayEvidence.Result;
import org.bolabaden.outrider.support.cause.NameFault;
import org.bolabaden.outrider.support.cause.StepFault;
import org.bolabaden.outrider.support.cause.VisitorStep;
import org.bolabaden.outrider.support.observe.LastResult;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.jspecify.annotations.Nullable;

/** Keeps the evidence for every way through this node's proxies. Only the front door's thread may call {@link #look}. */
public final class WayWatch {

    private final Inputs inputs;
    private final VisitQueue queue;
    private final RetryPace pace = new RetryPace();
    private final Queue<VisitQueue.Sent> answers = new ConcurrentLinkedQueue<>();
    private final LastResult<List<Way>> made = new LastResult<>();
    private final LastResult<Map<String, VisitorCounts>> traefikCounts = new LastResult<>();
    // The ways through a proxy that is silent now. They remember where it has answered.
    private final Map<String, WayRecord> dormant = new HashMap<>();
    private Map<String, WayRecord> records = Map.of();
    private List<Way> followed = List.of();
    private Map<String, VisitorCounts> countedByTraefik = Map.of();
    private Map<String, RequestCounts> countedByHaproxy = Map.of();
    private boolean atRest;
    private volatile List<WayEvidence> evidence = List.of();
    private volatile List<WayEvidence> withoutTraefik = List.of();
    private volatile List<NameFault> failedContainers = List.of();

    /**
     * What the watch needs of the other stages.
     *
     * @param counts learns of each request, which is no visitor's
     * @param changed is run when the evidence has changed, and must not block
     * @param peers is run when {@link #failedContainers} has changed, and must not block
     */
    public record Inputs(
            Optional<HaproxyFrontends> haproxy,
            TraefikMetrics traefik,
            OwnChecks counts,
            Runnable changed,
            Runnable peers) {}

    WayWatch(Inputs inputs, EdgeBudget budget, Runnable wake) {
        this.inputs = inputs;
        this.queue = new VisitQueue(budget, this::answered, wake);
    }

    /** Sends the requests that are due, and weighs the answers that have come. It waits for none. */
    void look(
            PlanUpdate update,
            Optional<TraefikConfig> traefik,
            Map<ServedName, RouterTable.Fate> fates,
            Map<String, Boolean> passed) {
        Instant now = Instant.EPOCH.plusNanos(System.nanoTime());
        Optional<HaproxyFrontends.Reading> haproxy = inputs.haproxy().flatMap(HaproxyFrontends::read);
        List<Long> templates = update.running().settings().templates().stream()
                .filter(template -> !template.isBuiltin())
                .map(template -> new File(template.input()).lastModified())
                .toList();
        List<Way> ways = made.of(
                List.of(update.plan().sequence(), traefik, fates, passed, haproxy, templates),
                () -> Ways.of(
                        update,
                        traefik.map(config -> new TraefikWays(update.running(), config, fates, passed, templates)),
                        haproxy));
        boolean changed = follow(ways, now);
        boolean counted = count(changed, now);
        if (changed || counted || !atRest) {
            for (VisitQueue.Sent sent = answers.poll(); sent != null; sent = answers.poll()) {
                WayRecord record = recordOf(sent.way());
                if (record != null) {
                    record.take(sent.visit(), sent.answer(), now);
                }
            }
            pace.admit(records.values(), now)
                    .forEach(record -> record.next(now).ifPresent(visit -> queue.add(record.way(), visit)));
            publish(now);
            atRest = records.values().stream().allMatch(WayRecord::isAtRest);
        }
    }

    /** Returns true if no request is due or under way. */
    boolean isAtRest() {
        return atRest;
    }

    private boolean follow(List<Way> ways, Instant now) {
        boolean same = ways.equals(followed);
        followed = ways;
        if (same) {
            return false;
        }
        Map<String, WayRecord> next = new LinkedHashMap<>();
        for (Way way : ways) {
            WayRecord record = Objects.requireNonNullElseGet(recordOf(way), () -> new WayRecord(way, now));
            if (next.putIfAbsent(way.key(), record) == null) {
                record.follow(way, now);
            }
        }
        Set<String> names = ways.stream().map(way -> way.known().name()).collect(Collectors.toSet());
        records.forEach((key, record) -> {
            if (!next.containsKey(key)) {
                WayEvidence known = record.way().known();
                record.follow(Way.pending(record.way().proxy(), known.name(), known.host()), now);
                dormant.put(key, record);
            }
        });
        dormant.entrySet()
                .removeIf(one -> next.containsKey(one.getKey())
                        || !names.contains(one.getValue().way().known().name()));
        records = next;

        return true;
    }

    private @Nullable WayRecord recordOf(Way way) {
        return records.containsKey(way.key()) ? records.get(way.key()) : dormant.get(way.key());
    }

    private boolean count(boolean newWays, Instant now) {
        RouterResults results = inputs.traefik().results();
        Map<String, VisitorCounts> traefik = traefikCounts.of(List.of(results), () -> VisitorCounts.of(results));
        Map<String, RequestCounts> haproxy =
                inputs.haproxy().map(HaproxyFrontends::requests).orElse(Map.of());
        if (!newWays && traefik.equals(countedByTraefik) && haproxy.equals(countedByHaproxy)) {
            return false;
        }
        countedByTraefik = traefik;
        countedByHaproxy = haproxy;
        boolean changed = false;
        for (WayRecord record : records.values()) {
            changed |= !record.way().counters().isEmpty() && record.count(countsOf(record.way()), now);
            if (record.way().isPort() && !record.way().counters().isEmpty()) {
                inputs.haproxy()
                        .ifPresent(proxy ->
                                record.carry(proxy.bytes(record.way().counters().getFirst()), now));
            }
        }
        return changed;
    }

    private VisitorCounts countsOf(Way way) {
        return way.proxy().equals(Facts.HAPROXY)
                ? VisitorCounts.of(countedByHaproxy.getOrDefault(way.counters().getFirst(), RequestCounts.NONE))
                : way.counters().stream()
                        .flatMap(name -> Stream.ofNullable(countedByTraefik.get(name)))
                        .findFirst()
                        .orElse(VisitorCounts.NONE);
    }

    private void answered(VisitQueue.Sent sent) {
        answers.add(sent);
        Way way = sent.way();
        VisitAnswer answer = sent.answer();
        boolean arrived =
                answer.status() > 0 || (sent.visit().scheme() == OwnVisit.Scheme.TCP && !answer.hadNoConnection());
        if (arrived && !way.is(Way.Trait.DIRECT)) {
            way.serving()
                    .ifPresent(backend -> inputs.counts()
                            .visited(backend, way.proxy().equals(Facts.HAPROXY), answer.status(), sent.took()));
        }
    }

    private void publish(Instant now) {
        List<WayEvidence> all = new ArrayList<>();
        List<WayEvidence> doubted = new ArrayList<>();
        List<NameFault> failed = new ArrayList<>();
        for (WayRecord record : records.values()) {
            WayEvidence seen = record.evidence(now);
            all.add(seen);
            doubted.add(
                    seen.result().passes() && record.way().proxy().equals(Facts.TRAEFIK)
                            ? seen.with(Result.PENDING, VisitorStep.ROUTER, "Traefik does not answer now", "")
                            : seen);
            if (seen.result() == Result.FAILED
                    && seen.step() == VisitorStep.CONTAINER
                    && record.way().is(Way.Trait.OWN_CONTAINER)) {
                failed.add(new NameFault(
                        seen.host(),
                        Optional.of(seen.name()),
                        new StepFault(
                                seen.step(),
                                WayEvidence.KIND,
                                "a request that fails",
                                seen.account(),
                                seen.next(),
                                false)));
            }
        }
        if (!all.equals(evidence)) {
            evidence = List.copyOf(all);
            withoutTraefik = List.copyOf(doubted);
            inputs.changed().run();
        }
        if (!failed.equals(failedContainers)) {
            failedContainers = List.copyOf(failed);
            inputs.peers().run();
        }
    }

    /** The caller says whether Traefik answers, because this watch's own thread may be waiting for it. */
    List<WayEvidence> evidence(boolean traefikAnswers) {
        return traefikAnswers ? evidence : withoutTraefik;
    }

    List<NameFault> failedContainers() {
        return failedContainers;
    }
}
