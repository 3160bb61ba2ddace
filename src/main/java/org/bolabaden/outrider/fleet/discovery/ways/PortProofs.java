package org.bolabaden.outrider.fleet.discovery.ways;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Endpoint;
import org.bolabaden.outrider.fleet.traefik.HopRouters;
import org.bolabaden.outrider.fleet.traefik.PassedRouters;

/**
 * Tests whether other nodes' entry points accept the visitor's address in a PROXY header, as passing TLS through
 * requires. The test routers of {@link PassedRouters} answer there. A node is tested more often if a twin could take
 * over from it. Blocks, and is not thread-safe.
 */
public final class PortProofs {
    private static final String OTHER_SOURCE = "192.0.2.78";
    private static final Duration WHILE_WATCHED = Duration.ofSeconds(1);

    private final Map<Way, Tried> tried = new HashMap<>();

    /**
     * An entry point of another node that is tested.
     *
     * @param port the port number that identifies the entry point in that node's test routers
     */
    public record Way(Endpoint address, int port) {}

    /**
     * The inputs of the connection test for one entry point.
     *
     * @param settings a text that changes with the tested node's reported settings; a change repeats the test at once
     * @param quiet whether that node's Traefik logs nothing for a test
     * @param watched whether a twin could take over, so that the tested node's silence has to be noticed soon
     */
    public record Question(String settings, boolean quiet, boolean watched) {}

    /**
     * The results of the connection tests to other nodes' entry points.
     *
     * @param proven the entry points that trust this node's PROXY header; one that stops answering stays among them
     * @param silent the entry points that did not answer their last test
     */
    public record Known(Set<Way> proven, Set<Way> silent) {}

    private record Tried(String settings, ProofSchedule schedule, boolean silent, long proofDue, long due) {}

    /** Starts with the peers' entry points that passed the connection test in an earlier process. */
    public PortProofs(Set<Way> proven) {
        proven.forEach(way -> tried.put(way, first(Optional.of(new HopProof(way.address(), true, true, true)))));
    }

    private static Tried first(Optional<HopProof> proof) {
        return new Tried("", ProofSchedule.of(proof), false, System.nanoTime(), System.nanoTime());
    }

    /**
     * Runs the due connection tests for the given entry points, and returns the results. Forgets all other entry
     * points.
     */
    public Known prove(Map<Way, Question> questions) {
        tried.keySet().retainAll(questions.keySet());
        questions.forEach((way, question) ->
                tried.put(way, next(way, tried.getOrDefault(way, first(Optional.empty())), question)));
        return new Known(
                those(one -> one.schedule().proof().filter(HopProof::carries).isPresent()), those(Tried::silent));
    }

    private Set<Way> those(Predicate<Tried> which) {
        return tried.entrySet().stream()
                .filter(one -> which.test(one.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the time until the next connection test is due. */
    public Duration pause() {
        return Duration.ofNanos(tried.values().stream()
                .mapToLong(one -> one.due() - System.nanoTime())
                .min()
                .orElse(Long.MAX_VALUE));
    }

    private static Tried next(Way way, Tried last, Question question) {
        boolean proves =
                last.proofDue() - System.nanoTime() <= 0 || !last.settings().equals(question.settings());
        if (!proves && !question.watched()) {
            return new Tried(last.settings(), last.schedule(), last.silent(), last.proofDue(), last.proofDue());
        }
        boolean answers = answers(way) || (!last.silent() && answers(way));
        // A Traefik that answers again after a silence may have other settings, so the full test is repeated.
        boolean again = proves || (answers && last.silent());
        ProofSchedule schedule =
                again ? last.schedule().after(answers ? attempt(way) : Optional.empty(), true) : last.schedule();
        long now = System.nanoTime();
        long proofDue = again ? now + schedule.pause(question.quiet()).toNanos() : last.proofDue();
        long wait = question.watched() ? Math.min(proofDue - now, WHILE_WATCHED.toNanos()) : proofDue - now;
        return new Tried(question.settings(), schedule, !answers, proofDue, now + wait);
    }

    /**
     * Tests an entry point, whose test router confirms by closing the connection. That counts only if Traefik answers
     * before and after, since a port that Docker publishes closes every connection while Traefik is stopped.
     */
    private static Optional<HopProof> attempt(Way way) {
        Endpoint address = way.address();
        boolean door = Knock.greet(address, PassedRouters.door(way.port())) == Knock.Reply.CLOSED;
        boolean carries = door
                && Knock.greetAs(HopRouters.MADE_UP, address, HopRouters.SOURCE) == Knock.Reply.CLOSED
                && Knock.greetAs(OTHER_SOURCE, address, HopRouters.SOURCE) == Knock.Reply.TLS;
        return Optional.of(new HopProof(address, door, door, carries)).filter(any -> !door || answers(way));
    }

    private static boolean answers(Way way) {
        Knock.Reply reply = Knock.greet(way.address(), HopRouters.SOURCE);
        return reply == Knock.Reply.TLS || reply == Knock.Reply.HTTP;
    }
}
