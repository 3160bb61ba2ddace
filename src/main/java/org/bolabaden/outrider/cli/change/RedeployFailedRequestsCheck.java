package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.features.fleet.LocalCopies;
import org.bolabaden.outrider.support.observe.Traffic;

/** Watches the counters of this node's proxies during a redeployment, and tells the operator of the clients that have failed. */
final class RedeployFailedRequestsCheck {

    private static final String REQUESTS = "outrider_service_requests_total{";
    private static final String ERRORS = "outrider_service_errors_total{";
    // An application that had errors before may have this many more than twice its usual share, by chance.
    private static final int BY_CHANCE = 3;
    private static final Duration FIRST_CLIENTS = Duration.ofSeconds(2);
    /** In Outrider's own metrics a few of Traefik's failed requests count only after six seconds, since they may be a peer's checks. */
    private static final Duration TRAEFIK_COUNTS = Duration.ofSeconds(8);

    private final Terminal terminal;
    private final SidecarClient sidecar;
    private final RedeployLease lease;
    private final RedeployAffectedBackends target;
    private final Map<String, Traffic> before;
    private final Map<String, LocalCopies.Tally> start;
    private Map<String, LocalCopies.Tally> ready = Map.of();

    /** Reads the counters at the beginning. */
    RedeployFailedRequestsCheck(
            Terminal terminal, SidecarClient sidecar, RedeployLease lease, RedeployAffectedBackends target) {
        this.terminal = terminal;
        this.sidecar = sidecar;
        this.lease = lease;
        this.target = target;

        this.start = lease.tallies();
        this.before = totals();
    }

    /** Reads the counters once the new containers answer, and before they get clients. */
    void containersAnswer() {
        ready = lease.tallies();
    }

    /**
     * Watches the first clients too, and returns true if any has failed, or may have.
     *
     * @param drained the services whose clients went to another node
     * @param closed those that had the maintenance page, whose clients failed anyway
     * @param ended the names of the containers that were replaced
     */
    boolean haveFailed(
            HeldRequests held, Set<String> drained, Predicate<String> closed, Set<String> ended, boolean throughTraefik)
            throws Exception {
        Map<String, LocalCopies.Tally> served = new HashMap<>(ready);
        served.keySet().retainAll(drained);
        served.putAll(held.atRelease());
        List<String> others = drained.stream()
                .filter(name -> !served.containsKey(name) && !closed.test(name))
                .toList();
        boolean slow = throughTraefik
                && !target.only(service -> service.section().equals("tcp"))
                        .names()
                        .containsAll(others);
        FailedClients clients = ProgressSpinner.during(terminal, "watching the first requests for errors", () -> {
            Thread.sleep(slow ? TRAEFIK_COUNTS : FIRST_CLIENTS);
            return new FailedClients(start, served, lease.tallies());
        });
        Map<String, Traffic> during = new TreeMap<>();
        target.names().stream()
                .filter(clients::covers)
                .forEach(name -> during.put(name, clients.of(name, drained.contains(name))));
        Map<String, Traffic> after = others.isEmpty() ? Map.of() : totals();
        others.forEach(name -> Optional.ofNullable(after.get(name))
                .map(last -> since(before.getOrDefault(name, Traffic.NONE), last))
                // The counters begin anew when Outrider restarts.
                .filter(traffic -> traffic.errors() >= 0 && traffic.requests() >= 0 && lease.renewNow())
                .ifPresent(traffic -> during.put(name, traffic)));
        List<String> unseen = drained.stream()
                .filter(name -> !during.containsKey(name) && !closed.test(name))
                .toList();
        if (!unseen.isEmpty()) {
            terminal.say(
                    terminal.bad(
                            "requests for " + target.titles(unseen)
                                    + " may have failed: Outrider has restarted, or neither haproxy.socket nor traefik.metrics counts them"));
        }
        during.entrySet().removeIf(site -> !isWorse(site.getValue(), usual(site.getKey())));
        during.forEach((name, traffic) ->
                terminal.say(terminal.bad(traffic.errors() + " of " + traffic.requests() + " requests for "
                        + target.titles(List.of(name))
                        + " failed on this node meanwhile; read the new container's log, and 'outrider events'")));
        long cut = cut(clients, held, ended);
        if (cut > 0) {
            terminal.say(terminal.bad(HeldRequests.count(cut)
                    + " still ran when the old container was stopped; a longer --hold gives them more time"));
        }
        return cut > 0 || !during.isEmpty() || !unseen.isEmpty();
    }

    private long cut(FailedClients clients, HeldRequests held, Set<String> ended) {
        return target.services().stream()
                .collect(Collectors.groupingBy(
                        service -> RedeployAffectedBackends.containersOf(Stream.of(service)),
                        Collectors.mapping(ServiceJson.Service::name, Collectors.toList())))
                .entrySet()
                .stream()
                .filter(group -> group.getKey().isEmpty() || !Collections.disjoint(group.getKey(), ended))
                .mapToLong(group -> clients.cut(group.getValue(), held.unfinished()))
                .sum();
    }

    private static Traffic since(Traffic first, Traffic last) {
        return new Traffic(last.requests() - first.requests(), last.errors() - first.errors(), 0);
    }

    private Traffic usual(String name) {
        return target.services().stream()
                .filter(service -> service.name().equals(name))
                .flatMap(service -> service.traffic().stream())
                .reduce(Traffic.NONE, Traffic::plus);
    }

    static boolean isWorse(Traffic during, Traffic usual) {
        return usual.errors() == 0
                ? during.errors() > 0
                : during.errors()
                        > BY_CHANCE + 2.0 * during.requests() * usual.errors() / Math.max(1, usual.requests());
    }

    /** Returns the totals of each service whose requests a proxy counts. */
    private Map<String, Traffic> totals() {
        Map<String, Traffic> totals = new HashMap<>();
        try {
            List<String> series =
                    sidecar.lines("/metrics", line -> line.startsWith(REQUESTS) || line.startsWith(ERRORS));
            target.names().forEach(name -> {
                List<String> own = series.stream()
                        .filter(line -> line.contains("service=\"" + name + "\""))
                        .toList();
                if (!own.isEmpty()) {
                    // HAProxy answers a request for which it gets no connection with 503, so that counts once.
                    totals.put(
                            name,
                            new Traffic(
                                    sum(own, REQUESTS),
                                    Math.max(sum(own, "kind=\"http_5xx\""), sum(own, "kind=\"connect\"")),
                                    0));
                }
            });
            return Map.copyOf(totals);
        } catch (IOException silent) {
            return Map.of();
        }
    }

    private static long sum(List<String> series, String part) {
        return series.stream()
                .filter(line -> line.contains(part))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
