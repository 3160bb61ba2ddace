package org.bolabaden.outrider.alone;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What has happened to one backend, with the real times, which on a busy machine are later than its story's. */
final class History {
    final RoundLog round;
    final Story story;
    final DrawnBackend backend;
    final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    final List<Sample> samples = new ArrayList<>();
    final List<Rest> rests = new ArrayList<>();
    final List<Change> changes = new ArrayList<>();
    final List<Command> commands = new ArrayList<>();
    /** What HAProxy alone has responded to a command, if anything. */
    final Map<Command, String> responses = new HashMap<>();

    final List<Agent.Reply> agentReplies = new ArrayList<>();
    final OwnChecks ownChecks = new OwnChecks(this);

    record Request(double at, double doneAt, Traffic.PageRequest pageRequest, Response fromAlone, Response fromOurs) {
        boolean brokenPage() {
            return pageRequest.isBroken();
        }

        Outcome alone() {
            return fromAlone.outcome();
        }

        Outcome ours() {
            return fromOurs.outcome();
        }
    }

    /** The sample of that time has the server up, although it was resting. */
    record Rest(double at, int server) {}

    record Change(double at, int server, Behaviour behaviour) {}

    /** The servers in both HAProxies, and whether Outrider runs. */
    record Sample(double at, boolean running, List<ServerRow> alone, List<ServerRow> ours) {
        /** Returns by what factor Outrider has changed the server's weight. */
        double scale(int server) {
            return (double) ours.get(server).weight() / alone.get(server).weight();
        }

        boolean isScaled() {
            return IntStream.range(0, ours.size())
                    .anyMatch(server -> scale(server) != 1 && ours.get(server).weight() > 0);
        }

        boolean bothUse(int server) {
            return alone.get(server).serves() && ours.get(server).serves();
        }
    }

    History(RoundLog round, Story story) {
        this.round = round;
        this.story = story;
        this.backend = story.backend();
    }

    Behaviour behaviour(int server, double at) {
        return changes.reversed().stream()
                .filter(change -> change.server() == server && change.at() <= at)
                .map(Change::behaviour)
                .findFirst()
                .orElse(Behaviour.HEALTHY);
    }

    Stream<Behaviour> behaviours(int server, double from, double to) {
        return Stream.concat(
                Stream.of(behaviour(server, from)),
                changes.stream()
                        .filter(change -> change.server() == server && change.at() > from && change.at() <= to)
                        .map(Change::behaviour));
    }

    boolean wasHealthy(int server, double from, double to) {
        return behaviours(server, from, to).allMatch(Behaviour.HEALTHY::equals);
    }

    Stream<Sample> samples(double from, double to) {
        return samples.stream().filter(sample -> sample.at() >= from && sample.at() <= to);
    }

    /** Returns since when the server has been up, or down, in our HAProxy as it is at that time. */
    double sameSince(int server, double at) {
        List<Sample> earlier = samples(0, at).toList().reversed();
        return earlier.stream()
                .takeWhile(sample -> sample.ours().get(server).up()
                        == earlier.getFirst().ours().get(server).up())
                .mapToDouble(Sample::at)
                .min()
                .orElse(0);
    }

    /** Whether all samples of that time agree with the claim. Too few samples prove nothing. */
    boolean throughout(double from, double to, Predicate<Sample> claim) {
        return samples(from, to).allMatch(claim) && samples(from, to).count() >= to - from;
    }

    Stream<Request> requests(double from, double to) {
        return requests.stream().filter(request -> request.at() >= from && request.at() < to);
    }

    Stream<Command> commands(double from, double to) {
        return commands.stream().filter(command -> command.at() >= from && command.at() <= to);
    }

    /** Whether the operator has set the server to stopping, and its check has not been enabled for a whole fall. */
    boolean mayOnlyBeStopping(int server, double at) {
        return commands(0, at).anyMatch(command -> command.server() == server && command.sets("health stopping"))
                && samples(at - backend.check().longestFall(), at)
                        .anyMatch(sample -> !sample.alone().get(server).checked());
    }

    boolean isFirstOfRound() {
        return story == round.scenario.stories().getFirst();
    }

    /** Whether Outrider may change nothing in this backend. */
    boolean isOnlyWatched() {
        return round.scenario.mode() == Scenario.Mode.OBSERVE
                || backend.holdsState()
                || backend.servers().size() == 1;
    }

    /** Whether only one of the HAProxies may have heard the server's agent since the last change. */
    boolean agentMayDiffer(int server, double at) {
        double since = at - OperatorDraw.AGENT_PHASE;
        return backend.weights() == WeightSource.AGENT
                && (round.reloaded(since, at)
                        || round.paused(since, at)
                        || commands(since, at).anyMatch(command -> command.server() == server)
                        || agentReplies.stream()
                                .anyMatch(
                                        reply -> reply.server() == server && reply.at() >= since && reply.at() <= at));
    }

    Stream<JsonNode> events() {
        return round.events.stream()
                .filter(event -> event.path("service").asText().equals(backend.name()));
    }

    Stream<JsonNode> events(int server) {
        return events().filter(
                        event -> backend.isAt(server, event.path("backend").asText()));
    }

    /**
     * Whether an event of Outrider's had begun a condition of the server by {@code to}, and none had ended it by
     * {@code from}.
     */
    boolean reported(int server, String begin, String end, double from, double to) {
        return events(server)
                .filter(event ->
                        round.timeOf(event) <= (event.path("event").asText().equals(begin) ? to : from))
                .map(event -> event.path("event").asText())
                .filter(name -> name.equals(begin) || name.equals(end))
                .reduce(end, (earlier, later) -> later)
                .equals(begin);
    }

    /** Describes the first sample and server at which a rule is broken. */
    Optional<String> first(BiPredicate<Sample, Integer> broken) {
        return samples.stream()
                .flatMap(sample -> backend.eachServer()
                        .filter(server -> broken.test(sample, server))
                        .mapToObj(server -> "s%d at %.1f s: ours %s, alone %s"
                                .formatted(server, sample.at(), sample.ours(), sample.alone())))
                .findFirst();
    }
}
