package org.bolabaden.outrider.simulation.pool;

/** What can happen to a server or to its pool. Each lasts for the given seconds. */
enum PoolFault {
    CRASH,
    HANG,
    SLOW,
    SOME_ERRORS,
    ALL_ERRORS,
    BROKEN,
    WRONG_CHECK,
    CRASH_LOOP,
    COLD_RESTART,
    DRAIN,
    PEAK,
    PARTITION;

    void begin(SimulatedPool pool, PoolServer server, double seconds) {
        pool.clock.in(seconds, server::recover);
        switch (this) {
            case CRASH -> server.refuses = true;
            case HANG -> server.hangs = true;
            case SLOW -> server.slowdown = 6;
            case SOME_ERRORS -> server.errorShare = 0.3;
            case ALL_ERRORS -> server.errorShare = 1;
            case BROKEN -> {
                server.errorShare = 1;
                server.failsFrontPage = true;
            }
            case WRONG_CHECK -> server.failsChecks = true;
            case CRASH_LOOP -> {
                for (double at = 0; at + 5 < seconds; at += 12) {
                    pool.clock.in(at, () -> {
                        WRONG_CHECK.begin(pool, server, 5);
                        BROKEN.begin(pool, server, 5);
                    });
                }
            }
            case COLD_RESTART -> {
                server.refuses = true;
                server.coldUntil = pool.clock.now() + seconds + 25;
            }
            case DRAIN -> {
                pool.drain(server);
                pool.clock.in(seconds, pool::undrain);
            }
            case PEAK -> {
                pool.rate *= 2;
                pool.clock.in(seconds, () -> pool.rate /= 2);
            }
            case PARTITION ->
                pool.servers.values().forEach(each -> {
                    each.unreachable = !each.backend.local();
                    pool.clock.in(seconds, () -> each.unreachable = false);
                });
        }
    }
}
