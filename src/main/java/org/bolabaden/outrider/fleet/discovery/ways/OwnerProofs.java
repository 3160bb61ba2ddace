package org.bolabaden.outrider.fleet.discovery.ways;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.config.registry.Endpoint;
import org.bolabaden.outrider.fleet.traefik.HopRouters;

/**
 * Makes test connections to the other nodes' entry points, each when its {@link ProofSchedule} says so. It blocks, and
 * is not thread-safe.
 */
public final class OwnerProofs {
    private static final String OTHER_SOURCE = "192.0.2.78";

    private final Map<NodeDoor, Watched> watched = new TreeMap<>();

    /**
     * The inputs of the connection test for one entry point. When they change, the test is repeated at once.
     *
     * @param address where the entry point is
     * @param settings a text that changes with the entry point's reported settings; empty if the node has no routers
     *     for proofs
     * @param wantsProxy whether both nodes are set up for the PROXY hop
     * @param quiet whether the node's Traefik logs nothing for a try
     */
    public record Question(Endpoint address, Optional<String> settings, boolean wantsProxy, boolean quiet) {}

    private record Watched(Optional<Question> question, ProofSchedule schedule, long due) {}

    /** Starts with the connection test results that an earlier process saved. */
    public OwnerProofs(Map<NodeDoor, HopProof> known) {
        known.forEach((door, proof) ->
                watched.put(door, new Watched(Optional.empty(), ProofSchedule.of(Optional.of(proof)), 0)));
    }

    /**
     * Runs the due connection tests for the given entry points, and returns the result in force for each. Forgets all
     * other entry points.
     */
    public Map<NodeDoor, HopProof> prove(Map<NodeDoor, Question> questions) {
        watched.keySet().retainAll(questions.keySet());
        questions.forEach(
                (door, question) -> watched.put(door, next(Optional.ofNullable(watched.get(door)), question)));
        Map<NodeDoor, HopProof> proofs = new TreeMap<>();
        watched.forEach((door, one) -> one.schedule().proof().ifPresent(proof -> proofs.put(door, proof)));
        return proofs;
    }

    /** Returns the time until the next connection test is due. */
    public Duration pause() {
        return Duration.ofNanos(watched.values().stream()
                .mapToLong(one -> one.due() - System.nanoTime())
                .min()
                .orElse(Long.MAX_VALUE));
    }

    private static Watched next(Optional<Watched> before, Question question) {
        Optional<Watched> same = before.filter(last -> last.question().equals(Optional.of(question)));
        if (same.filter(last -> last.due() - System.nanoTime() > 0).isPresent()) {
            return same.get();
        }
        ProofSchedule known = same.map(Watched::schedule)
                .orElseGet(() ->
                        ProofSchedule.of(before.flatMap(last -> last.schedule().proof())
                                .filter(proof -> proof.address().equals(question.address()))));
        ProofSchedule schedule = question.settings().isEmpty()
                ? ProofSchedule.of(Optional.of(HopProof.assumed(question.address())))
                : known.after(attempt(question.address(), question.wantsProxy()), question.wantsProxy());
        return new Watched(
                Optional.of(question),
                schedule,
                System.nanoTime() + schedule.pause(question.quiet()).toNanos());
    }

    /**
     * Tests the entry point at that address. Its {@link HopRouters} confirm a property by closing the connection. That
     * counts only if Traefik answers before and after, since a port that Docker publishes closes every connection while
     * its container is stopped.
     */
    static Optional<HopProof> attempt(Endpoint address, boolean wantsProxy) {
        if (!answers(address)) {
            return Optional.empty();
        }
        boolean door = Knock.greet(address, HopRouters.DOOR) == Knock.Reply.CLOSED;
        boolean asNode = door && Knock.greet(address, HopRouters.NODE) == Knock.Reply.CLOSED;
        boolean carries = door
                && wantsProxy
                && Knock.greetAs(HopRouters.MADE_UP, address, HopRouters.SOURCE) == Knock.Reply.CLOSED
                && Knock.greetAs(OTHER_SOURCE, address, HopRouters.SOURCE) == Knock.Reply.TLS;
        return Optional.of(new HopProof(address, door, asNode, carries)).filter(any -> !door || answers(address));
    }

    private static boolean answers(Endpoint address) {
        Knock.Reply reply = Knock.greet(address, HopRouters.SOURCE);
        return reply == Knock.Reply.TLS || reply == Knock.Reply.HTTP;
    }
}
