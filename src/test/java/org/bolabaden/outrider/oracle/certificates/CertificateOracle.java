package org.bolabaden.outrider.oracle.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.support.time.Deadline;

/** Gives a round to one Traefik and to a fleet of two, and compares the names that get a certificate. */
final class CertificateOracle {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private CertificateOracle() {}

    /**
     * The result of a round, counted in names.
     *
     * @param owed the names that the one Traefik got, without the excused ones
     * @param beyond the further names that the fleet had by the end
     * @param watched the names whose addresses were watched
     * @param findings one text for each name that the fleet lacks or has taken out of DNS
     */
    record Result(int names, int byTraefik, int owed, int beyond, int watched, List<String> findings) {
        Result plus(Result other) {
            return new Result(
                    names + other.names,
                    byTraefik + other.byTraefik,
                    owed + other.owed,
                    beyond + other.beyond,
                    watched + other.watched,
                    Stream.concat(findings.stream(), other.findings.stream()).toList());
        }

        @Override
        public String toString() {
            return "%d names, Traefik got %d, %d owed, the fleet got %d more, %d watched in DNS, %d findings"
                    .formatted(names, byTraefik, owed, beyond, watched, findings.size());
        }
    }

    /**
     * Plays the round.
     *
     * @param timeout how long the fleet may go without a further certificate while it lacks one
     */
    static Result play(Path directory, CertificateRound round, Duration timeout) throws IOException {
        Fleet.requireRoot();
        assumeTrue(Files.exists(Path.of("/proc/net/if_inet6")), "this machine has no IPv6");
        try (ExecutorService beside = Executors.newVirtualThreadPerTaskExecutor()) {
            return compare(
                    directory,
                    round,
                    beside.submit(() -> askOneTraefik(directory.resolve("traefik"), round, 1)),
                    timeout);
        } catch (ExecutionException | InterruptedException failed) {
            throw new AssertionError("the one Traefik gave no result for " + round, failed);
        }
    }

    private static Result compare(
            Path directory, CertificateRound round, Future<Set<String>> oneTraefik, Duration timeout)
            throws IOException, ExecutionException, InterruptedException {
        try (CertificateWorld world = new CertificateWorld(directory.resolve("fleet"), round, 2)) {
            ResolutionWatch watch = new ResolutionWatch(world.sockets, neighbourhood(round));
            world.startFleet();
            Set<String> byTraefik = oneTraefik.get();
            Set<String> owed = new TreeSet<>(byTraefik);
            round.situations().stream()
                    .filter(Situation::isExcused)
                    .map(Situation::names)
                    .forEach(names -> names.forEach(owed::remove));
            Set<String> missing = awaitShown(world, owed, timeout);
            List<String> all = round.situations().stream()
                    .flatMap(site -> site.names().stream())
                    .toList();
            long beyond = all.stream()
                    .filter(name -> !owed.contains(name) && world.shows(name))
                    .count();
            List<String> findings = new ArrayList<>();
            missing.forEach(name -> findings.add(finding(round, name, "has no certificate") + said(world, name)));
            watch.end().forEach(name -> findings.add(finding(round, name, "lost its address")));
            return new Result(all.size(), byTraefik.size(), owed.size(), (int) beyond, watch.size(), findings);
        }
    }

    /** Returns the sites' names, and the names around them that a wildcard may answer for. */
    private static Set<String> neighbourhood(CertificateRound round) {
        return round.situations().stream()
                .flatMap(site -> Stream.concat(
                        site.names().stream(),
                        Stream.of(site.domain(), "shop." + site.domain(), "other." + site.domain())))
                .collect(Collectors.toSet());
    }

    /** Waits until Traefik shows each site's certificate, or has logged that its order has failed. */
    private static Set<String> askOneTraefik(Path directory, CertificateRound round, int attemptsLeft)
            throws IOException {
        Set<String> shown = new HashSet<>();
        try (CertificateWorld world = new CertificateWorld(directory, round, 1)) {
            world.startOneTraefik();
            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(PAUSE)
                    .pollInSameThread()
                    .untilAsserted(() -> {
                        String log = world.fleet.node(1).traefik().log();
                        List<Situation> open = round.situations().stream()
                                .filter(site -> log.lines()
                                        .noneMatch(line ->
                                                line.contains("Unable to obtain") && line.contains(site.domain())))
                                .toList();
                        open.stream()
                                .flatMap(site -> site.names().stream())
                                .filter(name -> !shown.contains(name) && world.shows(name))
                                .forEach(shown::add);
                        assertThat(open)
                                .as("the one Traefik's orders")
                                .allMatch(site -> shown.containsAll(site.names()));
                    });
            // Pebble can give one number to the accounts of two resolvers that register at the same moment.
            if (attemptsLeft > 0 && world.fleet.node(1).traefik().log().contains("Error saving account")) {
                return askOneTraefik(directory.resolveSibling("traefik" + attemptsLeft), round, attemptsLeft - 1);
            }
        }
        return shown;
    }

    private static Set<String> awaitShown(CertificateWorld world, Set<String> names, Duration timeout) {
        Set<String> missing = new TreeSet<>(names);
        for (Deadline deadline = Deadline.after(timeout);
                !missing.isEmpty() && !deadline.hasPassed();
                LockSupport.parkNanos(PAUSE.toNanos())) {
            if (missing.removeIf(world::shows)) {
                deadline = Deadline.after(timeout);
            }
        }
        return missing;
    }

    private static String finding(CertificateRound round, String name, String fault) {
        Situation site = round.situations().stream()
                .filter(one -> name.endsWith(one.domain()))
                .findFirst()
                .orElseThrow();
        return "%s %s%n    %s%n    %s".formatted(name, fault, round, site);
    }

    /** Returns each node's last failed order for the name or its wildcard. */
    private static String said(CertificateWorld world, String name) {
        String wildcard = "*" + name.substring(name.indexOf('.'));
        return world.fleet.nodes().stream()
                .flatMap(node -> node
                        .outrider()
                        .log()
                        .lines()
                        .filter(line -> line.contains("certificate_order_failed")
                                && (line.contains(name) || line.contains(wildcard)))
                        .reduce((_, later) -> later)
                        .stream())
                .map(line -> "\n    " + line.replaceFirst(".*\"reason\":", ""))
                .collect(Collectors.joining());
    }
}
