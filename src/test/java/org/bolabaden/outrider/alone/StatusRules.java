package org.bolabaden.outrider.alone;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares what Outrider reports with what its HAProxy's clients got. */
final class StatusRules {
    private static final double DELAY = 20;

    private StatusRules() {}

    /** An error that names no service counts for the round's first backend. */
    static Optional<String> internalError(History history) {
        boolean first = history.isFirstOfRound();
        return Stream.concat(
                        history.events(),
                        history.round.events.stream().filter(event -> first && !event.hasNonNull("service")))
                .filter(event -> event.path("event").asText().endsWith("_fault"))
                .map(JsonNode::toString)
                .findFirst();
    }

    /** In {@code mode tcp} HAProxy sees no error response, and an outage that the operator has ordered is no fault. */
    static Optional<String> missedOutage(History history) {
        return history.round.statuses.stream()
                .filter(status -> status.overview().path("more").asInt() == 0
                        && status.faultsOf(history.backend.name()).findAny().isEmpty())
                .filter(status -> allGot(history, status.at(), request -> request.ours() == Outcome.FAILED))
                .filter(status -> history.throughout(
                        status.at() - DELAY,
                        status.at(),
                        sample -> (history.backend.http()
                                        || sample.ours().stream().noneMatch(ServerRow::up))
                                && !history.backend
                                        .eachServer()
                                        .allMatch(server -> isOrderedOut(history, sample, server))))
                .filter(status -> history.backend
                        .eachServer()
                        .noneMatch(server -> Allowed.STATUS_COUNTS_ANEW.applies(history, server, status.at())))
                .map(status -> "at %.1f s all requests fail, and the status names no fault".formatted(status.at()))
                .findFirst();
    }

    private static boolean isOrderedOut(History history, History.Sample sample, int server) {
        ServerRow row = sample.alone().get(server);
        return row.maintenance()
                || row.drain()
                || row.weight() == 0
                || (!row.up() && history.mayOnlyBeStopping(server, sample.at()));
    }

    static Optional<String> inventedOutage(History history) {
        String name = history.backend.name();
        return history.round.statuses.stream()
                // A stall of the test's own servers fails a new worker's first health check, while the old worker
                // serves on.
                .filter(status -> !(history.round.paused(status.at() - StateRules.SLACK, status.at())
                        && history.round.reloaded(status.at() - StateRules.SLACK, status.at())))
                .filter(status -> !history.round.stalled(status.at() - StateRules.SLACK, status.at() + 2))
                // A new worker has no server until its resolver has the SRV records, and no sample is taken meanwhile.
                .filter(status -> !(history.backend.weights().hasSrvRecords()
                        && history.round.reloaded(status.at() - StateRules.SLACK, status.at() + 2)))
                .flatMap(status -> status.faultsOf(name)
                        .filter(cause -> RoundLog.Status.takesDown(cause, name))
                        .filter(cause -> allGot(history, status.at(), request -> request.ours() != Outcome.FAILED))
                        .filter(cause -> history.backend
                                .eachServer()
                                .anyMatch(server ->
                                        !Allowed.STATUS_RECOVERS_LATE.applies(history, server, status.at() + 2)
                                                && history.samples(status.at() - StateRules.SLACK, status.at() + 2)
                                                        .allMatch(sample -> sample.alone()
                                                                .get(server)
                                                                .serves())))
                        .map(cause -> "at %.1f s all clients are served: %s".formatted(status.at(), cause)))
                .findFirst();
    }

    /** The status goes on calling a server or the service down although all servers serve. */
    static Optional<String> lastingFault(History history) {
        String last = "no status";
        for (RoundLog.Status status : history.round.statuses) {
            if (status.at() > history.round.calmAt) {
                List<JsonNode> faults = status.faultsOf(history.backend.name())
                        .filter(cause -> cause.path("kind").asText().matches("service|backend|node"))
                        .toList();
                if (faults.isEmpty() || isExplained(history, status.at())) {
                    return Optional.empty();
                }
                last = faults.toString();
            }
        }
        return Optional.of(last);
    }

    private static boolean isExplained(History history, double at) {
        return history.samples.getLast().alone().stream()
                        .anyMatch(row -> row.maintenance() || row.drain() || row.weight() == 0)
                || history.backend.eachServer().anyMatch(server -> Allowed.staysOut(history, server, at));
    }

    private static boolean allGot(History history, double at, Predicate<History.Request> outcome) {
        return history.requests(at - DELAY, at + 2).allMatch(outcome)
                && history.requests(at - DELAY, at)
                                .filter(request -> !request.brokenPage())
                                .count()
                        >= 10
                && history.throughout(at - DELAY, at, History.Sample::running);
    }
}
