package org.bolabaden.outrider.features.frontdoor.checks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.features.fleet.traefik.LiveRouterQuery;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.features.fleet.traefik.model.HostToRegexpRewriter;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.frontdoor.checks.TraefikRouterMatcher.Outcome;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Knows what this node's Traefik does with each name. It reads all routers when a name, Outrider's file or Traefik has
 * changed, while a name has a fault, and every five minutes. Not thread-safe.
 */
final class TraefikRoutingMonitor {
    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(5);
    // The pause is ten times as long as the last reading, since thousands of routers cost Traefik tenths of a second.
    private static final int SHARE = 10;
    private static final Duration BETWEEN_OLD_FAULTS = Duration.ofSeconds(3);

    private final LiveRouterQuery source;
    private final TraefikProbeRateLimiter rateLimiter;
    private final TraefikRouterMatcher.Kept matched = new TraefikRouterMatcher.Kept();
    private final RoutingFaultDelay delay = new RoutingFaultDelay();
    private List<ServedHostName> names = List.of();
    private @Nullable TraefikConfig traefik;
    private Map<ServedHostName, Outcome> outcomes = Map.of();
    private volatile Set<String> routed = Set.of();
    private Map<ServedHostName, RequestPathStepFault> faults = Map.of();
    private Set<String> passthroughNames = Set.of();
    private Map<String, Boolean> passthroughLoaded = Map.of();
    private long readings;
    private Deadline earliestReading = Deadline.now();
    private Deadline latestReading = Deadline.now();
    private long fileModified;
    private Instant fileChangedAt = monotonicTime();
    private Deadline fileLoaded = Deadline.now();
    private boolean readSinceFileLoaded;

    TraefikRoutingMonitor(LiveRouterQuery source, TraefikProbeRateLimiter rateLimiter) {
        this.rateLimiter = rateLimiter;
        this.source = source;
    }

    /**
     * Returns the host names that Traefik persistently fails to route, each with its fault; none while Traefik's API
     * does not answer. Blocks while it reads the API.
     *
     * @param desiredPassthrough the TLS server names whose connections are to go to other nodes
     * @param now Traefik's configuration apart from Outrider's; the same instance while nothing has changed
     * @param file the file that Outrider writes for Traefik
     */
    @SuppressWarnings("ReferenceEquality")
    Map<ServedHostName, RequestPathStepFault> check(
            List<ServedHostName> desired, Set<String> desiredPassthrough, TraefikConfig now, Path file)
            throws InterruptedException {
        long modified = file.toFile().lastModified();
        if (modified != fileModified) {
            fileModified = modified;
            fileChangedAt = monotonicTime();
            fileLoaded = Deadline.after(RoutingFaultDelay.LOADING);
            readSinceFileLoaded = false;
        }
        boolean changed = !desiredPassthrough.equals(passthroughNames)
                || !desired.equals(names)
                || traefik == null
                || now.http() != traefik.http();
        boolean due = changed || !readSinceFileLoaded || delay.isAnyPending() || latestReading.hasPassed();
        if (due && earliestReading.hasPassed()) {
            passthroughNames = desiredPassthrough;
            read(desired, now, file);
        }
        return faults;
    }

    private void read(List<ServedHostName> desired, TraefikConfig now, Path file) throws InterruptedException {
        boolean needless = desired.isEmpty() && passthroughNames.isEmpty();
        Optional<LiveRouterQuery.Reading> reading = needless ? Optional.empty() : source.read();
        readings++;
        readSinceFileLoaded = fileLoaded.hasPassed();
        Duration share = reading.map(read -> read.took().multipliedBy(SHARE)).orElse(Duration.ZERO);
        earliestReading = Deadline.after(
                Collections.max(List.of(MIN_PAUSE, share, rateLimiter.spend(TraefikProbeRateLimiter.Cost.LIGHT))));
        names = desired;
        traefik = reading.isPresent() || needless ? now : null;
        Map<ServedHostName, Outcome> found = new LinkedHashMap<>();
        reading.map(read -> new TraefikRouterMatcher(read.routers(), now, matched))
                .ifPresent(matcher -> desired.forEach(name -> found.put(name, matcher.outcome(name))));
        outcomes = found;
        routed = found.entrySet().stream()
                .filter(entry -> entry.getValue() instanceof Outcome.Routed)
                .map(entry -> entry.getKey().service())
                .collect(Collectors.toUnmodifiableSet());
        passthroughLoaded = reading.map(read -> PassthroughRouters.passingOn(read.tcp()))
                .map(had -> passthroughNames.stream().collect(Collectors.toMap(name -> name, had::contains)))
                .orElse(Map.of());
        judge(now, file);
        latestReading = Deadline.after(
                faults.isEmpty() && !passthroughLoaded.containsValue(false) ? MAX_PAUSE : BETWEEN_OLD_FAULTS);
    }

    private void judge(TraefikConfig now, Path file) {
        Set<ServedHostName> wrong = delay.faulty(outcomes, fileChangedAt, monotonicTime());
        String text = wrong.isEmpty() ? "" : HostToRegexpRewriter.withoutExceptions(text(file));
        RoutingFaults routingFaults = new RoutingFaults(
                file,
                host -> HostToRegexpRewriter.hasRuleFor(host, text),
                now.unreadableFiles(),
                rateLimiter.answersLate());
        Map<ServedHostName, RequestPathStepFault> lasting = new LinkedHashMap<>();
        outcomes.forEach((name, outcome) -> {
            if (wrong.contains(name)) {
                routingFaults.of(name, outcome).ifPresent(fault -> lasting.put(name, fault));
            }
        });
        faults = lasting;
    }

    private static Instant monotonicTime() {
        return Instant.EPOCH.plusNanos(System.nanoTime());
    }

    private static String text(Path file) {
        try {
            return FileContent.of(file).text();
        } catch (IOException missing) {
            return "";
        }
    }

    /** Returns true if every name was routed at the last reading, and Traefik had loaded its file by then. */
    boolean isAtRest() {
        return delay.areAllRouted() && (readings == 0 || (readSinceFileLoaded && traefik != null));
    }

    /** Returns how often the routers were read. {@link #secureEntryPoint} changes only with this number. */
    long readings() {
        return readings;
    }

    /**
     * Returns the services whose requests Traefik gave to their routers at the last reading. Any thread may call this.
     */
    Set<String> routed() {
        return routed;
    }

    /** Returns the entry point at which Traefik serves the host name over HTTPS; empty if it does not. */
    Optional<String> secureEntryPoint(ServedHostName name) {
        return outcomes.get(name) instanceof Outcome.Routed routed
                        && routed.mode().tls()
                ? Optional.of(routed.mode().entryPoint())
                : Optional.empty();
    }

    /** Returns what Traefik did with each name at the last reading. */
    Map<ServedHostName, Outcome> outcomes() {
        return outcomes;
    }

    /** Returns whether Traefik had the router of each name that is passed on, at the last reading. */
    Map<String, Boolean> passthroughLoaded() {
        return passthroughLoaded;
    }
}
