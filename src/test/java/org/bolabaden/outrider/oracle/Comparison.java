package org.bolabaden.outrider.oracle;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.Source;

/**
 * Sends the probes of deployed set-ups to the one Traefik and to each node, and judges the responses.
 *
 * <p>An easier answer counts at once. Any other difference may come from a check that has not run yet, so it is asked
 * again until the differences have not become fewer for a while.
 */
final class Comparison {
    static final Duration STABLE = Duration.ofSeconds(Long.getLong("outrider.oracle.stable", 20));

    private static final AtomicInteger REQUEST_NUMBERS = new AtomicInteger();
    private static final int THREADS = 4;

    private final ComparedFleet compared;
    private final Duration stable;
    private final Map<Request, Exchange> latest = new LinkedHashMap<>();

    private record Request(String setUp, Probe probe, int node) {}

    Comparison(ComparedFleet compared) {
        this(compared, STABLE);
    }

    Comparison(ComparedFleet compared, Duration stable) {
        this.compared = compared;
        this.stable = stable;
    }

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

    /** The last responses to each request that {@link #findings} has sent. */
    List<Exchange> exchanges() {
        return List.copyOf(latest.values());
    }

    private List<Finding> round(List<SetUp> setUps, List<Finding> easier) {
        List<Exchange> exchanges = askAll(setUps);
        exchanges.forEach(one -> latest.put(new Request(one.setUp().id(), one.probe(), one.node()), one));
        Map<Boolean, List<Finding>> byKind = exchanges.stream()
                .flatMap(exchange -> Finding.of(compared.installation(), exchange).stream())
                .filter(finding -> !isNamedConflict(finding))
                .collect(Collectors.partitioningBy(finding -> finding.kind() == Finding.Kind.EASIER));
        easier.addAll(byKind.get(true));
        return byKind.get(false);
    }

    /**
     * A node may differ by a 421 where its status names a conflict of the host's TLS options. It may never be easier.
     */
    private boolean isNamedConflict(Finding finding) {
        return finding.kind() != Finding.Kind.EASIER
                && (finding.seen().status() == 421 || finding.expected().status() == 421)
                && conflict(finding)
                        .filter(words -> hasCause(finding.exchange().node(), words))
                        .isPresent();
    }

    /** The overview lists the worst causes alone. The others are among the incidents that have not ended. */
    private boolean hasCause(int node, String words) {
        NodeOutrider outrider = compared.fleet().node(node).outrider();
        JsonNode overview = outrider.json("/api/v1/overview");
        return overview.toString().contains(words)
                || (overview.path("more").asInt() > 0
                        && outrider.json("/api/v1/incidents?limit=1000")
                                .valueStream()
                                .anyMatch(one -> !one.hasNonNull("ended")
                                        && one.toString().contains(words)));
    }

    /**
     * The words for the conflict that the set-up really has: between a host's routers, or between these and a wildcard.
     */
    private Optional<String> conflict(Finding finding) {
        ClientRequest visit = finding.probe().visit();
        String asked = visit.headers().getOrDefault("Host", visit.host());
        if (compared.installation().has(Trait.WILDCARD_HOST) && finding.setUp().asksForCertificate(asked)) {
            return Optional.of("cannot ask for the client certificates of " + asked);
        }
        return Optional.of(visit.host())
                .filter(finding.setUp()::differsInTlsOptions)
                .map(host -> "the routers for " + host + " have different TLS options");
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

    private List<Exchange> askAll(List<SetUp> setUps) {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<CompletableFuture<List<Exchange>>> asked = setUps.stream()
                    .map(setUp -> CompletableFuture.supplyAsync(() -> ask(setUp), threads))
                    .toList();
            return asked.stream()
                    .flatMap(responses -> responses.join().stream())
                    .toList();
        }
    }

    private List<Exchange> ask(SetUp setUp) {
        List<Exchange> exchanges = new ArrayList<>();
        for (Source source : Source.values()) {
            try (FleetClient client = compared.fleet().newClient(source)) {
                setUp.probes().stream()
                        .filter(probe -> probe.source() == source)
                        .forEach(probe -> exchanges.addAll(ask(setUp, probe, client)));
            }
        }
        return exchanges;
    }

    private List<Exchange> ask(SetUp setUp, Probe probe, FleetClient client) {
        int request = REQUEST_NUMBERS.incrementAndGet();
        ClientRequest visit = probe.visit().with(RouterLog.HEADER, String.valueOf(request));
        Outcome expected = expected(visit, client);
        List<Outcome> seen = compared.fleet().nodes().stream()
                .map(node -> Outcome.of(client.ask(node, visit)))
                .toList();
        // A TCP router is in no access log, but its container has its name.
        String router = setUp.hasTcpRouter(expected.container())
                ? expected.container()
                : compared.routerLog().routerOf(request);
        return IntStream.rangeClosed(1, seen.size())
                .mapToObj(node -> new Exchange(setUp, probe, router, node, expected, seen))
                .toList();
    }

    /** A busy machine can lose a response. That must not pass for a refusal, so the one Traefik has to repeat it. */
    private Outcome expected(ClientRequest visit, FleetClient client) {
        ClientResponse response = client.ask(compared.one(), visit);
        boolean failed = response.status() == 0 || response.status() >= 500;
        return Outcome.of(failed ? client.ask(compared.one(), visit) : response);
    }
}
