package org.bolabaden.outrider.core.health.outliers;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/** Nodes with one copy each, and clients who come by chance and leave after five seconds. All times are seconds. */
final class SimulatedCopies {
    static final double PAGE = 0.26;
    static final int WORKERS = 2;
    private static final double TIMEOUT = 5;

    final List<SimulatedNode> nodes;
    private final SplittableRandom clients;
    private final SplittableRandom chance;
    private final PriorityQueue<Ended> coming = new PriorityQueue<>(Comparator.comparingDouble(Ended::at));
    private final Setup setup;
    private ToDoubleFunction<SplittableRandom> page = random -> PAGE * random.nextDouble(0.7, 1.3);
    private ToDoubleFunction<SplittableRandom> frontPage = page;
    private double timeout = TIMEOUT;
    private int tick;

    /** How the clients get to the copies, and what Outrider can learn from the front page. */
    enum Setup {
        PROXY,
        HEADERS,
        BEHIND_A_LOGIN,
        CACHED_FRONT_PAGE,
        WITHOUT_SHARING
    }

    /** What the clients of some seconds got. */
    record Result(int requests, int failed, int left) {}

    private record Ended(double at, int from, int to, boolean byHop, RequestOutcomes outcomes) {}

    SimulatedCopies(Setup setup, int count, int workers, long seed) {
        this.setup = setup;
        clients = new SplittableRandom(seed);
        chance = new SplittableRandom(~seed);
        nodes = IntStream.range(0, count)
                .mapToObj(number -> new SimulatedNode(
                        number, count, workers, setup != Setup.HEADERS, setup != Setup.BEHIND_A_LOGIN))
                .toList();
    }

    /** From now on the pages take these times, and their clients wait for them. */
    SimulatedCopies pages(ToDoubleFunction<SplittableRandom> times, ToDoubleFunction<SplittableRandom> front) {
        page = times;
        frontPage = front;
        timeout = Double.MAX_VALUE;
        return this;
    }

    /** Runs with these loads at the first nodes, as multiples of what {@link #WORKERS} can do. */
    Result run(int seconds, double... loads) {
        int requests = 0;
        int failed = 0;
        int left = 0;
        for (int end = tick + 10 * seconds; tick < end; ) {
            double now = tick / 10.0;
            for (int from = 0; from < loads.length; from++) {
                double rate = loads[from] * WORKERS / PAGE;
                for (double at = clients.nextExponential() / rate; at < 0.1; at += clients.nextExponential() / rate) {
                    Ended ended = send(from, now + at);
                    requests++;
                    failed += (int) ended.outcomes().unanswered();
                    left += ended.to() == from ? 0 : 1;
                }
            }
            tick++;
            look(tick / 10.0);
        }
        return new Result(requests, failed, left);
    }

    private Ended send(int from, double at) {
        boolean byHop = nodes.get(from).shares();
        int to = nodes.get(from).choose();
        double took = Math.min(timeout, nodes.get(to).serve(at, page.applyAsDouble(clients)) - at);
        int lost = took < timeout ? 0 : 1;
        Ended ended = new Ended(
                at + took,
                from,
                to,
                byHop,
                new RequestOutcomes(1 - lost, 0, 0, lost, new ResponseTimes(1, 0, took, 0)));
        coming.add(ended);
        return ended;
    }

    private void look(double now) {
        while (!coming.isEmpty() && coming.peek().at() <= now) {
            Ended ended = coming.remove();
            nodes.get(ended.to()).countAtTheLabel(ended.outcomes());
            if (ended.byHop()) {
                nodes.get(ended.from()).countAtTheHop(ended.to(), ended.outcomes());
            }
        }
        if (setup != Setup.WITHOUT_SHARING) {
            nodes.forEach(node -> node.tick(
                    tick,
                    nodes.stream().filter(other -> !other.equals(node)).allMatch(SimulatedNode::fillsUp),
                    asked -> setup == Setup.CACHED_FRONT_PAGE
                            ? 0.005
                            : nodes.get(asked).serve(now, frontPage.applyAsDouble(chance)) - now));
        }
    }
}
