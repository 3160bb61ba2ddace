package org.bolabaden.outrider.core.health.weights;

import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;

/**
 * Which requests the servers of a {@link Farm} refuse at once. All times are seconds.
 *
 * @param servers so many of the last servers have the limit
 * @param room how many times its usual load such a server takes
 * @param notFound the share of the requests that any server answers with 404, by the time
 */
record Refusals(Limit limit, int servers, double room, int status, DoubleUnaryOperator notFound) {
    static final Refusals NONE = onlyNotFound(_ -> 0);

    enum Limit {
        TOKEN_BUCKET,
        EACH_SECOND,
        EACH_TEN_SECONDS,
        CONCURRENCY
    }

    static Refusals onlyNotFound(DoubleUnaryOperator share) {
        return new Refusals(Limit.TOKEN_BUCKET, 0, 1, 429, share);
    }

    static Refusals drawn(Farm farm, long seed) {
        SplittableRandom random = new SplittableRandom(31 * seed + 7);
        double background = random.nextBoolean() ? 0 : random.nextDouble(0.15);
        return new Refusals(
                Limit.values()[random.nextInt(Limit.values().length)],
                random.nextBoolean() ? farm.servers() : 1 + random.nextInt(farm.servers()),
                random.nextDouble(1, 1.5),
                random.nextBoolean() ? 429 : 503,
                _ -> background);
    }

    /** One server's limit. */
    final class Limiter {
        private final Farm farm;
        private final double rate;
        private double used;
        private double last;

        Limiter(Farm farm, int server) {
            this.farm = farm;
            rate = server < farm.servers() - servers ? Double.MAX_VALUE : room * farm.rate() / farm.servers();
        }

        boolean admits(double time, int open) {
            double window = limit == Limit.EACH_TEN_SECONDS ? 10 : 1;
            used = switch (limit) {
                case TOKEN_BUCKET -> Math.max(0, used - (time - last) * rate);
                case EACH_SECOND, EACH_TEN_SECONDS -> (int) (time / window) == (int) (last / window) ? used : 0;
                case CONCURRENCY -> open;
            };
            last = time;
            boolean admitted = used < (limit == Limit.CONCURRENCY ? 1 + rate * farm.page() : window * rate);
            used += admitted ? 1 : 0;
            return admitted;
        }
    }
}
