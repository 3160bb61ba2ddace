package org.bolabaden.outrider.oracle;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.Answer;
import org.bolabaden.outrider.fleet.FleetNode;
import org.bolabaden.outrider.fleet.Source;
import org.bolabaden.outrider.fleet.Visit;
import org.bolabaden.outrider.fleet.Visitor;

/**
 * Sends the probes of deployed set-ups to the one Traefik and to each node, and judges the answers.
 *
 * <p>An easier answer counts at once. Any other difference may come from a check that has not run yet, so it is asked again until
 * the differences have not become fewer for a while.
 */
final class Comparison {
    private static final Duration STABLE = Duration.ofSeconds(Long.getLong("outrider.oracle.stable", 20));
    private static final AtomicInteger REQUEST_NUMBERS = new AtomicInteger();
    private static final int THREADS = 4;

    private final ComparedFleet compared;
    private final Supplier<Discovered> discovered;
    private final Duration stable;

    /** A finding before it is known whether {@code discovered} announces it. */
    private record Difference(Finding finding, int request) {}

    Comparison(ComparedFleet compared) {
        this(compared, compared::discovered, STABLE);
    }

    Comparison(ComparedFleet compared, Supplier<Discovered> discovered, Duration stable) {
        this.compared = compared;
        this.discovered = discovered;
        this.stable = stable;
    }

    /** The easier answers, and by the PROXY hop all other differences. */
    List<Finding> findings(List<SetUp> setUps) {
        List<Finding> easier = new ArrayList<>();
        List<Finding> different = round(setUps, easier);
        Instant lastProgress = Instant.now();
        while (!different.isEmpty() && Instant.now().isBefore(lastProgress.plus(stable))) {
            await().pollDelay(Duration.ofMillis(700)).until(() -> true);
            List<Finding> remaining = round(onlyWith(different), easier);
            lastProgress = remaining.size() < different.size() ? Instant.now() : lastProgress;
            different = remaining;
        }
        return Stream.concat(easier.stream().distinct(), different.stream()).toList();
    }

    private List<Finding> round(List<SetUp> setUps, List<Finding> easier) {
        List<Difference> differences = askAll(setUps);
        Map<Boolean, List<Difference>> byKind = differences.stream()
                .collect(Collectors.partitioningBy(difference -> difference.finding.kind() == Finding.Kind.EASIER));
        byKind.get(true).forEach(difference -> easier.add(difference.finding));
        if (compared.installation().hop() != Hop.PROXY || byKind.get(false).isEmpty()) {
            return List.of();
        }
        Discovered now = discovered.get();
        return byKind.get(false).stream()
                .filter(difference -> !isAnnounced(difference, now))
                .map(Difference::finding)
                .toList();
    }

    private boolean isAnnounced(Difference difference, Discovered now) {
        Finding finding = difference.finding;
        if (PassedSetUps.isAnnounced(finding, compared.installation(), now)) {
            return true;
        }
        String router = compared.routerLog().routerOf(difference.request);
        return now.whyNotAt(
                        finding.node(),
                        finding.setUp(),
                        router,
                        finding.probe().visit().host())
                .isPresent();
    }

    /** The set-ups of those findings, with just their probes. */
    static List<SetUp> onlyWith(List<Finding> findings) {
        return findings.stream()
                .collect(Collectors.groupingBy(finding -> finding.setUp().id(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> same.getFirst()
                        .setUp()
                        .asking(same.stream().map(Finding::probe).distinct().toList()))
                .toList();
    }

    private List<Difference> askAll(List<SetUp> setUps) {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<CompletableFuture<List<Difference>>> asked = setUps.stream()
                    .map(setUp -> CompletableFuture.supplyAsync(() -> ask(setUp), threads))
                    .toList();
            return asked.stream().flatMap(answers -> answers.join().stream()).toList();
        }
    }

    private List<Difference> ask(SetUp setUp) {
        List<Difference> differences = new ArrayList<>();
        for (Source source : Source.values()) {
            try (Visitor visitor = compared.fleet().newVisitor(source)) {
                setUp.probes().stream()
                        .filter(probe -> probe.source() == source)
                        .forEach(probe -> differences.addAll(ask(setUp, probe, visitor)));
            }
        }
        return differences;
    }

    private List<Difference> ask(SetUp setUp, Probe probe, Visitor visitor) {
        int request = REQUEST_NUMBERS.incrementAndGet();
        Visit visit = probe.visit().with(RouterLog.HEADER, String.valueOf(request));
        Outcome expected = expected(visit, visitor);
        List<Difference> differences = new ArrayList<>();
        for (FleetNode node : compared.fleet().nodes()) {
            Outcome seen = Outcome.of(visitor.ask(node, visit));
            int number = compared.fleet().nodes().indexOf(node) + 1;
            Finding.kindOf(compared.installation(), probe, expected, seen)
                    .ifPresent(kind -> differences.add(
                            new Difference(new Finding(kind, setUp, probe, number, expected, seen), request)));
        }
        return differences;
    }

    /** A busy machine can lose an answer. That must not pass for a refusal, so the one Traefik has to repeat it. */
    private Outcome expected(Visit visit, Visitor visitor) {
        Answer answer = visitor.ask(compared.one(), visit);
        boolean failed = answer.status() == 0 || answer.status() >= 500;
        return Outcome.of(failed ? visitor.ask(compared.one(), visit) : answer);
    }
}
