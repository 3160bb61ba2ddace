package org.bolabaden.outrider.alone;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Judges the backends whose clients lose state when they change their server. Many users move at once, so counting them
 * would be no test. A move is a finding only if HAProxy's own checks cannot explain it at any phase, while they explain
 * each move at HAProxy alone.
 */
final class SessionRules {
    private static final double SLOWSTART = 6;

    private SessionRules() {}

    /** A client had server {@code from} at {@code since}, and another one by {@code until}. */
    private record Move(int client, int from, int to, double since, double until) {
        @Override
        public String toString() {
            return "from s%d to s%d between %.1f and %.1f s".formatted(from, to, since, until);
        }
    }

    static Optional<String> lostSession(History history) {
        return history.backend.affinity().hasSessions() && !history.backend.isDatabase()
                ? unexplained(
                        history,
                        request -> request.pageRequest().user(),
                        move -> !mayLoseSession(history, move),
                        "sessions")
                : Optional.empty();
    }

    /** All clients of a database count as one, and only their way to the backup is judged. */
    static Optional<String> changedWriter(History history) {
        DrawnBackend backend = history.backend;
        Predicate<Move> needless = move -> !backend.isBackup(move.from())
                && backend.isBackup(move.to())
                && backend.eachServer()
                        .anyMatch(server -> !backend.isBackup(server)
                                && !history.ownChecks.mayBeOut(server, move.since(), move.until()));
        return backend.isDatabase()
                ? unexplained(
                        history,
                        request -> backend.affinity().readsSource()
                                ? request.pageRequest().user()
                                : 0,
                        needless,
                        "writers")
                : Optional.empty();
    }

    private static Optional<String> unexplained(
            History history, ToIntFunction<History.Request> client, Predicate<Move> needless, String what) {
        List<Move> ours = moves(history, client, History.Request::fromOurs).stream()
                .filter(needless)
                .toList();
        if (moves(history, client, History.Request::fromAlone).stream().anyMatch(needless)) {
            System.out.printf(
                    "%s (%s) is not judged: HAProxy alone moves %s for an unknown cause%n",
                    history.backend.name(), history.round.scenario, what);
            return Optional.empty();
        }
        return ours.stream()
                .findFirst()
                .map(first -> "%s moved %d times without need, first %s".formatted(what, ours.size(), first));
    }

    private static List<Move> moves(
            History history, ToIntFunction<History.Request> client, Function<History.Request, Response> side) {
        Map<Integer, History.Request> last = new HashMap<>();
        List<Move> moves = new ArrayList<>();
        history.requests.stream()
                .filter(request -> request.pageRequest().page() == Traffic.Page.USUAL)
                .filter(request -> side.apply(request).server() >= 0)
                .sorted(Comparator.comparingDouble(History.Request::at))
                .forEach(request -> {
                    History.Request before = last.put(client.applyAsInt(request), request);
                    int server = side.apply(request).server();
                    if (before != null && side.apply(before).server() != server) {
                        moves.add(new Move(
                                client.applyAsInt(request),
                                side.apply(before).server(),
                                server,
                                before.at(),
                                request.doneAt()));
                    }
                });
        return moves;
    }

    private static boolean mayLoseSession(History history, Move move) {
        Affinity affinity = history.backend.affinity();
        // With a hash, a change at one server moves the clients of others too.
        boolean hash = affinity.kind == Affinity.Kind.HASH;
        boolean shared = hash || history.backend.isBackup(move.from());
        double since = move.since() - (hash ? SLOWSTART : 0);
        return (affinity.kind != Affinity.Kind.COOKIE && history.round.reloaded(since, move.until()))
                || history.commands(since, move.until()).anyMatch(command -> hash)
                || (affinity == Affinity.DYNAMIC_COOKIE && history.story.movesServers())
                || history.backend
                        .eachServer()
                        .filter(server -> server == move.from() || (shared && hasServed(history, server)))
                        .anyMatch(server -> history.ownChecks.mayBeOut(server, since, move.until())
                                || mayRedispatch(history, server, move));
    }

    private static boolean hasServed(History history, int server) {
        return history.samples.stream()
                .anyMatch(sample -> sample.alone().get(server).serves());
    }

    private static boolean mayRedispatch(History history, int server, Move move) {
        return history.backend.hasOption("option redispatch")
                && (history.behaviours(server, move.since(), move.until()).anyMatch(Behaviour::failsClients)
                        || history.round.paused(move.since(), move.until())
                        || (history.backend.hasOption("retry-on")
                                && history.requests(move.since(), move.until())
                                        .map(History.Request::pageRequest)
                                        .anyMatch(pageRequest -> pageRequest.user() == move.client()
                                                && pageRequest.page() != Traffic.Page.USUAL)));
    }
}
