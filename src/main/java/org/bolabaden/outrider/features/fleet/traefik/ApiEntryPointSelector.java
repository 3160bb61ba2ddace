package org.bolabaden.outrider.features.fleet.traefik;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPointsForTlsRouters;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Chooses the entry points of Outrider's own router to Traefik's API. Not thread-safe.
 *
 * <p>That router has TLS, so it must stay off the ports of mail servers and databases
 * ({@link EntryPointsForTlsRouters}). But only the API tells which entry points there are. So the router first names
 * those that worked last time, or that watcher.yaml names, or {@code websecure}. While Traefik does not load it, the
 * other usual names follow. Traefik's default entry points are the last resort, and the router leaves them as soon as
 * the API has answered or refused.
 */
final class ApiEntryPointSelector {
    private static final List<String> USUAL_SECURE = List.of("websecure", "https");
    private static final List<String> USUAL_PLAIN = List.of("web", "http");
    // Names that have worked get this many times the timeout, since a Traefik that starts on a busy host is slow.
    private static final int WORKED_BEFORE = 10;
    // After this many times the timeout, a router that Traefik has not loaded is reported.
    private static final int PENDING = 4;

    private enum Step {
        FIRST_NAMES,
        USUAL_NAMES,
        DEFAULT_ENTRY_POINTS,
        /** The API refused at the default entry points, so it will not tell their names. */
        GIVEN_UP
    }

    private final Duration timeout;
    private Step step = Step.FIRST_NAMES;
    private List<String> worked = List.of();
    private boolean plainToo;
    private Optional<Deadline> ignoredSince = Optional.empty();

    /** @param timeout the time that Traefik gets to load the router at some entry points */
    ApiEntryPointSelector(Duration timeout) {
        this.timeout = timeout;
    }

    /** The entry points that the router names now. Traefik logs an error for each one that it lacks. */
    List<String> names(NodeSettings.Traefik traefik) {
        boolean first = step == Step.FIRST_NAMES;
        if (first && !plainToo && !worked.isEmpty()) {
            return worked;
        }
        boolean unnamed = traefik.httpsEntryPoint().isEmpty();
        List<String> secure =
                traefik.httpsEntryPoint().map(List::of).orElse(first ? USUAL_SECURE.subList(0, 1) : USUAL_SECURE);
        List<String> plain = traefik.httpEntryPoint()
                .map(List::of)
                .orElse(plainToo || (!first && unnamed) ? USUAL_PLAIN : List.of());
        return Stream.of(worked, secure, plain).flatMap(List::stream).distinct().toList();
    }

    /** Returns true while the router has to listen at Traefik's default entry points too. */
    boolean needsDefaults() {
        return step == Step.DEFAULT_ENTRY_POINTS;
    }

    boolean hasGivenUp() {
        return step == Step.GIVEN_UP;
    }

    /** Returns true if Traefik has not had the time yet to load the router. */
    boolean isPending() {
        return !hasGivenUp() && ignoredSince.isPresent() && !isIgnoredFor(PENDING);
    }

    /** Begins with the entry points of the file that an earlier process wrote. */
    void resume(List<String> names) {
        worked = names;
    }

    /** Notes that Traefik runs and has not loaded the router. */
    void ignored() {
        ignoredSince = ignoredSince.or(() -> Optional.of(Deadline.now()));
        if (step == Step.FIRST_NAMES && isIgnoredFor(1)) {
            step = Step.USUAL_NAMES;
        } else if (step == Step.USUAL_NAMES && isIgnoredFor(worked.isEmpty() ? 2 : WORKED_BEFORE)) {
            step = Step.DEFAULT_ENTRY_POINTS;
        }
    }

    /**
     * Notes that the router is loaded, and that a middleware refuses Outrider or the API is off.
     *
     * @param missingAtPlainPort true if the port of plain HTTP answers without the router, and so may still lead to the
     *     API
     */
    void refused(boolean missingAtPlainPort) {
        if (needsDefaults()) {
            step = Step.GIVEN_UP;
        } else if (missingAtPlainPort && !plainToo) {
            plainToo = true;
            ignoredSince = Optional.of(Deadline.now());
        } else if (!missingAtPlainPort) {
            ignoredSince = Optional.empty();
        }
    }

    /** Notes that the router works. */
    void answered() {
        ignoredSince = Optional.empty();
    }

    /** Notes that Traefik is not running. It may come back with other entry points, so the search begins anew. */
    void absent() {
        answered();
        step = Step.FIRST_NAMES;
    }

    /** Keeps only entry points that this configuration has, and at which a TLS router does no harm. */
    void confine(NodeSettings.Traefik traefik, TraefikConfig running) {
        Predicate<String> harmless = name ->
                running.entryPoints().containsKey(name) && !EntryPointsForTlsRouters.passesAtOnce(running, name);
        List<String> tried = needsDefaults() ? List.of() : names(traefik);
        List<String> forClients = EntryPointsForTlsRouters.forHttps(running).isPresent()
                ? EntryPointsForTlsRouters.forClients(running)
                : List.of();
        List<String> all = running.entryPoints().values().stream()
                .filter(entryPoint -> !entryPoint.udp())
                .map(entryPoint -> entryPoint.name())
                .toList();
        worked = Stream.of(tried, forClients, all)
                .map(names -> names.stream().filter(harmless).toList())
                .filter(names -> !names.isEmpty())
                .findFirst()
                .orElse(tried);
        step = Step.FIRST_NAMES;
        plainToo = false;
        answered();
    }

    private boolean isIgnoredFor(int timeouts) {
        return ignoredSince
                .filter(since -> since.plus(timeout.multipliedBy(timeouts)).hasPassed())
                .isPresent();
    }
}
