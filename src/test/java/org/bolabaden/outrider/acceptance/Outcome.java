package org.bolabaden.outrider.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * The effect of one failure scenario on the clients. Moments are in milliseconds since the epoch.
 *
 * @param happened when the fault began
 * @param done when the fault was complete; a request that began earlier counts as in flight
 * @param repaired when the repair began
 * @param convergence the time until every node had reacted to the fault
 * @param sent all requests that ended after the fault began
 * @param lostWrites the number of writes that Redis acknowledged and then lost
 */
public record Outcome(
        String title,
        long happened,
        long done,
        long repaired,
        Duration convergence,
        List<Request> sent,
        long lostWrites) {
    // From Traefik's first response to its first good one. Until it listens, clients go to another node.
    private static final long EDGE_MILLIS = 3_000;
    // A check every 2 s finds a silent node within 3.3 s. The rest is for Traefik's file and for a busy machine.
    private static final long SILENCE_MILLIS = 5_000;
    // From a verdict to a Traefik that has read it: its providersThrottleDuration, and a write.
    private static final long FILE_MILLIS = 500;

    public long requests() {
        return count(request -> !request.isWrite());
    }

    /** Counts the failed HTTP requests that began before the fault was complete. */
    public long inFlight() {
        return count(request -> !request.isWrite() && request.failed() && request.began() <= done);
    }

    /** Returns the failed HTTP requests that began after the fault was complete. */
    public List<Request> lost() {
        return sent.stream()
                .filter(request -> !request.isWrite() && request.failed() && request.began() > done)
                .toList();
    }

    /** Counts the failed attempts of HTTP clients to connect to a node. */
    public long elsewhere() {
        return sent.stream()
                .filter(request -> !request.isWrite())
                .mapToLong(Request::refused)
                .sum();
    }

    public long failedWrites() {
        return count(request -> request.isWrite() && request.failed());
    }

    /** Returns the time from the start of the fault to the end of the last failed HTTP request. */
    public Duration recovery() {
        return Duration.ofMillis(sent.stream()
                .filter(request -> !request.isWrite() && request.failed())
                .mapToLong(request -> request.ended() - happened)
                .max()
                .orElse(0));
    }

    /** The longest time without a write that was acknowledged. */
    public Duration withoutWrites() {
        long last = happened;
        long longest = 0;
        for (Request request : sent) {
            if (request.isWrite() && !request.failed()) {
                longest = Math.max(longest, request.ended() - last);
                last = request.ended();
            }
        }
        return Duration.ofMillis(longest);
    }

    private long count(Predicate<Request> which) {
        return sent.stream().filter(which).count();
    }

    /** Asserts that every request for these sites that began after the fault was answered. */
    public Outcome lostNothingOf(String... sites) {
        return lostNothingUnless(request -> false, sites);
    }

    /**
     * Like {@link #lostNothingOf}, but excuses a Traefik that has just started, until it has served that URL once.
     * Traefik listens before it has read its files, and answers with 404, its entry point's redirection or its default
     * certificate meanwhile.
     */
    public Outcome lostNothingButAtTheEdgeOf(ClientEdge started, String... sites) {
        long since = started.traefikSince();
        return lostNothingUnless(request -> cameTooEarly(request, started, since), sites);
    }

    /**
     * Like {@link #lostNothingOf}, but excuses requests that went over a kept connection to a node that had just fallen
     * silent, until a check could notice that. A request that was sent is never sent twice.
     */
    public Outcome lostNothingButWhatWasHandedOn(String... sites) {
        return lostNothingUnless(this::wasHandedOn, sites);
    }

    /**
     * Like {@link #lostNothingOf}, but excuses both the requests forwarded to the host as it died and those that
     * reached its Traefik as it started.
     */
    public Outcome lostNothingButOn(ClientEdge host, String... sites) {
        long since = host.traefikSince();
        return lostNothingUnless(request -> wasHandedOn(request) || cameTooEarly(request, host, since), sites);
    }

    private boolean wasHandedOn(Request request) {
        return request.outcome().equals("cut:SocketTimeoutException")
                && request.began() <= happened + convergence.toMillis() + FILE_MILLIS
                && request.began() <= done + SILENCE_MILLIS;
    }

    private boolean cameTooEarly(Request request, ClientEdge started, long since) {
        return request.address().equals(started.address())
                && request.began() >= since
                && request.began() <= listening(started, since) + EDGE_MILLIS
                && isAnswerWithoutFiles(request)
                && sent.stream().noneMatch(earlier -> earlier.began() >= since && wasServedBefore(earlier, request));
    }

    private long listening(ClientEdge started, long since) {
        return sent.stream()
                .filter(request ->
                        !request.isWrite() && request.address().equals(started.address()) && request.began() >= since)
                .mapToLong(Request::began)
                .min()
                .orElse(since);
    }

    private static boolean isAnswerWithoutFiles(Request request) {
        return request.outcome().equals("404")
                || request.outcome().startsWith("cut")
                || (request.outcome().equals("301") && request.asked().startsWith("http://"));
    }

    private static boolean wasServedBefore(Request earlier, Request request) {
        return !earlier.failed()
                && earlier.address().equals(request.address())
                && earlier.asked().equals(request.asked())
                && earlier.ended() < request.began();
    }

    /**
     * Like {@link #lostNothingOf}, but excuses requests that entered at that node: a slow node answers its own clients
     * late or not at all.
     */
    public Outcome lostNothingAtOtherDoorsThan(ClientEdge node, String... sites) {
        return lostNothingUnless(request -> request.address().equals(node.address()), sites);
    }

    private Outcome lostNothingUnless(Predicate<Request> excused, String... sites) {
        assertThat(requests()).as("requests of " + title).isPositive();
        assertThat(lost().stream().filter(request -> List.of(sites).contains(request.site())))
                .as(title)
                .filteredOn(request -> !excused.test(request))
                .isEmpty();
        return this;
    }

    /** Like {@link #lostNothingOf}, and also asserts that no request in flight failed. */
    public Outcome neverFailed(String... sites) {
        lostNothingOf(sites);
        assertThat(inFlight()).as("in flight when " + title).isZero();
        return this;
    }
}
