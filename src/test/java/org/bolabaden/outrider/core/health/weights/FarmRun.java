package org.bolabaden.outrider.core.health.weights;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the clients of a {@link Farm} get in a simulated run, from the start of its fault on. */
public final class FarmRun {
    /** A failed request counts as this many seconds, and no request as more: by then its client has left. */
    public static final double TIMEOUT = 5;

    private static final double REFUSAL = 0.001;

    private final Farm farm;
    private final List<SimulatedBalancer> balancers;
    private final List<PriorityQueue<Double>> workersFreeAt;
    private final PriorityQueue<Answer> coming = new PriorityQueue<>(Comparator.comparingDouble(Answer::at));
    private final List<Moment> moments = new ArrayList<>();
    private final Refusals refusals;
    private final List<Refusals.Limiter> limiters;
    private final int[] open;
    private double waited;
    private int requests;
    private int failed;

    private record Answer(double at, Farm.Request request, int server, int status) {}

    /** The first balancer at one step. */
    record Moment(double at, int[] weights, PoolWeightAdjustments shares) {}

    private FarmRun(Farm farm, boolean firstIsLocal) {
        this(farm, Refusals.NONE, firstIsLocal);
    }

    FarmRun(Farm farm, Refusals refusals, boolean firstIsLocal) {
        this.refusals = refusals;
        limiters = IntStream.range(0, farm.servers())
                .mapToObj(server -> refusals.new Limiter(farm, server))
                .toList();
        open = new int[farm.servers()];
        this.farm = farm;
        balancers = Stream.generate(() -> new SimulatedBalancer(farm, firstIsLocal))
                .limit(farm.balancers())
                .toList();
        workersFreeAt = Stream.generate(() -> new PriorityQueue<>(Collections.nCopies(farm.workers(), 0.0)))
                .limit(farm.servers())
                .toList();
    }

    public static FarmRun alone(Farm farm, long seed) {
        return new FarmRun(farm, false).alone(seed);
    }

    public static FarmRun managed(Farm farm, long seed) {
        return managed(farm, farm.requests(seed), false);
    }

    static FarmRun managed(Farm farm, List<Farm.Request> requests, boolean firstIsLocal) {
        return new FarmRun(farm, firstIsLocal).managed(requests);
    }

    FarmRun alone(long seed) {
        return run(farm.requests(seed), Double.POSITIVE_INFINITY);
    }

    FarmRun managed(long seed) {
        return managed(farm.requests(seed));
    }

    private FarmRun managed(List<Farm.Request> all) {
        return run(all, farm.rate() / farm.balancers() < 5 ? 1 : 0.1);
    }

    /** Runs with readings and weights that take as long as Traefik's do. */
    FarmRun managedSlowly(long seed) {
        return run(farm.requests(seed), 2);
    }

    private FarmRun run(List<Farm.Request> all, double pace) {
        double nextStep = pace;
        for (Farm.Request request : all) {
            for (; nextStep <= request.at(); nextStep += pace) {
                answerUntil(nextStep);
                List<PoolWeightAdjustments> decided = balancers.stream()
                        .map(one -> one.step(Duration.ofMillis(Math.round(pace * 1e3))))
                        .toList();
                moments.add(new Moment(nextStep, balancers.getFirst().weights(), decided.getFirst()));
            }
            answerUntil(request.at());
            send(request);
        }
        return this;
    }

    private void send(Farm.Request request) {
        int server = balancers.get(request.balancer()).choose();
        Answer response = limiters.get(server).admits(request.at(), open[server])
                ? work(request, server)
                : new Answer(request.at() + REFUSAL, request, server, refusals.status());
        double end = response.at();
        open[server]++;
        coming.add(response);
        if (request.at() >= farm.fault().from()) {
            boolean lost = response.status() != 200 || end - request.at() > TIMEOUT;
            requests++;
            failed += lost ? 1 : 0;
            waited += lost ? TIMEOUT : end - request.at();
        }
    }

    private Answer work(Farm.Request request, int server) {
        if (1 - request.luck() < refusals.notFound().applyAsDouble(request.at())) {
            return new Answer(request.at() + REFUSAL, request, server, 404);
        }
        double start = Math.max(request.at(), workersFreeAt.get(server).remove());
        double end = start + farm.cost(request, server, start);
        workersFreeAt.get(server).add(end);
        return new Answer(end, request, server, farm.fails(request, server, start) ? 500 : 200);
    }

    private void answerUntil(double time) {
        while (!coming.isEmpty() && coming.peek().at() <= time) {
            Answer response = coming.remove();
            open[response.server()]--;
            balancers
                    .get(response.request().balancer())
                    .answered(
                            response.server(),
                            response.at() - response.request().at(),
                            response.status());
        }
    }

    /** Returns the clients' mean seconds, with {@link #TIMEOUT} for each failure. */
    public double cost() {
        return waited / Math.max(1, requests);
    }

    public int failed() {
        return failed;
    }

    double failedShare() {
        return (double) failed / Math.max(1, requests);
    }

    List<Moment> between(double from, double until) {
        return moments.stream()
                .filter(moment -> moment.at() >= from && moment.at() < until)
                .toList();
    }

    /** Returns the share of the run in which any weight was lowered. */
    double adjustment() {
        return moments.stream()
                .mapToInt(moment -> moment.shares().lowered().isEmpty() ? 0 : 1)
                .average()
                .orElse(0);
    }

    /** Returns true if any server was to rest. The simulated balancer goes by its weight alone. */
    boolean hasRests() {
        return moments.stream()
                .flatMap(moment -> moment.shares().lowered().values().stream())
                .anyMatch(share -> share.rest().isPresent());
    }

    /**
     * Returns which part of the clients, on average over the run's last quarter, went elsewhere than that quarter's
     * mean weights say.
     */
    double unrest() {
        List<double[]> splits = between(0.75 * farm.seconds(), farm.seconds()).stream()
                .map(moment -> split(moment.weights()))
                .toList();
        double moved = 0;
        for (int server = 0; server < farm.servers(); server++) {
            int at = server;
            double mean =
                    splits.stream().mapToDouble(split -> split[at]).average().orElse(0);
            moved += splits.stream()
                    .mapToDouble(split -> Math.abs(split[at] - mean))
                    .average()
                    .orElse(0);
        }
        return moved / 2;
    }

    private static double[] split(int[] weights) {
        double total = IntStream.of(weights).sum();
        return IntStream.of(weights).mapToDouble(weight -> weight / total).toArray();
    }
}
