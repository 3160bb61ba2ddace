package org.bolabaden.outrider.alone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Both HAProxies stand still, as in a throttled or paused container. */
record Stall(double at, int seconds) {
    void hit(List<DrawnHaproxy> both) throws IOException, InterruptedException {
        List<String> pids = both.stream()
                .flatMap(DrawnHaproxy::processes)
                .map(process -> Long.toString(process.pid()))
                .toList();
        signal("-STOP", pids);
        try {
            Thread.sleep(Duration.ofSeconds(seconds));
        } finally {
            signal("-CONT", pids);
        }
    }

    /** The exit code says nothing, since an old worker may have ended meanwhile. */
    private static void signal(String signal, List<String> pids) throws IOException, InterruptedException {
        assertThat(pids).isNotEmpty();
        new ProcessBuilder(
                        Stream.concat(Stream.of("kill", signal), pids.stream()).toList())
                .start()
                .waitFor();
    }
}
