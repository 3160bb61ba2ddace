package org.bolabaden.outrider.core.health.weights;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Servers with a few workers and one queue each, and the clients that come to them. All times are seconds.
 *
 * @param spread the standard deviation of the logarithm of a page's time
 * @param balancers how many HAProxies share the clients, each with an Outrider of its own
 */
public record Farm(
        int servers,
        int workers,
        double rate,
        double page,
        double spread,
        int balancers,
        boolean leastconn,
        Fault fault,
        double seconds) {
    /**
     * The first {@code servers} are slower by that factor and fail that share of their requests, between two times.
     * With {@code pauses}, each is so only for half a second in ten, one after the other.
     */
    public record Fault(int servers, double factor, double failing, double from, double until, boolean pauses) {
        static final Fault NONE = new Fault(0, 1, 0, 0, 0);

        public Fault(int servers, double factor, double failing, double from, double until) {
            this(servers, factor, failing, from, until, false);
        }

        boolean hits(int server, double time) {
            return server < servers
                    && time >= from
                    && time < until
                    && (!pauses || (time - from + 10.0 * server / servers) % 10 < 0.5);
        }
    }

    /** One client's request, which is the same whoever serves it. */
    public record Request(double at, double cost, double luck, int balancer) {}

    /** Draws a farm whose fault, if it has one, begins after a fifth of the run and lasts. */
    public static Farm drawn(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int servers = (int) between(random, 2, 21);
        double rate = random.nextInt(4) == 0 ? between(random, 1 / 60.0, 5) : between(random, 5, 3_000);
        double page = between(random, 0.005, 0.5);
        int workers = (int) Math.ceil(rate * page / servers / random.nextDouble(0.1, 0.9));
        double seconds = Math.clamp(4_000 / rate, 50, 1_800);
        int some = 1 + random.nextInt(Math.max(1, servers * 2 / 3));
        Fault fault = switch (random.nextInt(5)) {
            case 0 -> Fault.NONE;
            case 1 -> new Fault(some, 1, between(random, 0.03, 1), seconds / 5, seconds);
            case 2 ->
                new Fault(servers, between(random, 1.2, 6), 0, seconds / 5, seconds * random.nextDouble(0.25, 0.7));
            default -> new Fault(some, between(random, 1.2, 15), 0, seconds / 5, seconds);
        };
        return new Farm(
                servers,
                workers,
                rate,
                page,
                random.nextDouble(0.2, 1.5),
                1 + random.nextInt(3),
                random.nextInt(4) == 0,
                fault,
                seconds);
    }

    /** Returns this farm with a run of at least so many seconds, in which a lasting fault lasts on. */
    Farm lasting(double least) {
        double longer = Math.max(least, seconds);
        double until = fault.until() < seconds ? fault.until() : longer;
        Fault lasting = new Fault(fault.servers(), fault.factor(), fault.failing(), fault.from(), until);
        return new Farm(servers, workers, rate, page, spread, balancers, leastconn, lasting, longer);
    }

    private static double between(SplittableRandom random, double least, double most) {
        return Math.exp(random.nextDouble(Math.log(least), Math.log(most)));
    }

    /** Returns the share of the time in which the workers are busy while nothing is wrong. */
    double load() {
        return rate * page / servers / workers;
    }

    public List<Request> requests(long seed) {
        SplittableRandom random = new SplittableRandom(~seed);
        List<Request> requests = new ArrayList<>();
        for (double at = 0; at < seconds; at += random.nextExponential() / rate) {
            double cost = page * Math.exp(spread * random.nextGaussian() - spread * spread / 2);
            requests.add(new Request(at, cost, random.nextDouble(), random.nextInt(balancers)));
        }
        return requests;
    }

    public double cost(Request request, int server, double time) {
        return request.cost() * (fault.hits(server, time) ? fault.factor() : 1);
    }

    public boolean fails(Request request, int server, double time) {
        return fault.hits(server, time) && request.luck() < fault.failing();
    }
}
