package org.bolabaden.outrider.damage;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/** A wait whose time-out is a result, and no failure. */
final class Wait {
    private Wait() {}

    static boolean until(Duration limit, Callable<Boolean> condition) {
        try {
            await().atMost(limit)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(500))
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .until(condition);
            return true;
        } catch (ConditionTimeoutException never) {
            return false;
        }
    }
}
