package org.bolabaden.outrider.publicfiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code outrider run --haproxy SOCKET} beside twenty public set-ups, each against the same HAProxy alone. It prints a
 * row for each.
 */
class LongPublicFiles {

    private static final int ROUNDS = 156;
    private static final Duration PACE = Duration.ofMillis(100);
    // The two HAProxys do not check at the same instant, and are read one after the other.
    private static final double SAME_SECONDS = 0.25;
    private static final double NEVER = Double.POSITIVE_INFINITY;

    private final SoftAssertions misses = new SoftAssertions();
    private PublicFile file;
    private SideBySide pair;

    static Stream<PublicFile> files() throws IOException {
        String wanted = System.getProperty("outrider.public.files", "");
        return PublicFile.all().stream()
                .filter(one -> wanted.isEmpty() || wanted.contains(one.name().substring(0, 2)));
    }

    @ParameterizedTest
    @MethodSource("files")
    @Execution(ExecutionMode.CONCURRENT)
    void visitorsFareNoWorseThanWithHaproxyAlone(
            PublicFile next, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        file = next;
        try (SideBySide both = new SideBySide(file, directory)) {
            pair = both;
            pair.startProxies();
            pair.startOutrider();
            String row = String.join(" | ", file.name(), compareSpread(), readStatus(), killAServer(), stopCleanly());
            pair.servers.forEach(
                    server -> misses.assertThat(Collections.frequency(server.brokenLogins(), SideBySide.BESIDE))
                            .as("connections without a login: one at the start, and one after the outage")
                            .isLessThanOrEqualTo(2));
            System.out.println(
                    "| " + row + " |" + (misses.errorsCollected().isEmpty() ? "" : " missed, see " + directory));
        }
        misses.assertAll();
    }

    private String compareSpread() throws InterruptedException {
        // HAProxy takes a standby for a primary until its first check.
        await().atMost(Duration.ofMinutes(2)).until(() -> pair.alone.hasCheckedAll() && pair.beside.hasCheckedAll());
        Map<String, Integer> alone = new TreeMap<>();
        Map<String, Integer> beside = new TreeMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (URI url : file.urls()) {
                alone.merge(pair.clientsAlone.request(url), 1, Integer::sum);
                beside.merge(pair.clientsBeside.request(url), 1, Integer::sum);
            }
            Thread.sleep(PACE);
        }
        assertThat(alone).as("HAProxy alone serves").doesNotContainKey(Clients.FAILED);
        boolean same = beside.keySet().equals(alone.keySet())
                && alone.keySet().stream().allMatch(server -> Math.abs(alone.get(server) - beside.get(server)) <= 1);
        misses.assertThat(same).as("the spread %s is as %s", beside, alone).isTrue();
        return same ? "same" : "differs";
    }

    private String readStatus() {
        String status = pair.get("/api/v1/overview").body();
        misses.assertThat(status).as("the status").contains("All is well");
        int followed = pair.get("/api/v1/backends").json().size();
        misses.assertThat(followed)
                .as("the servers that Outrider follows")
                .isEqualTo(file.servers().size());
        return followed + " of " + file.servers().size() + " | "
                + (status.contains("All is well") ? "well" : "not well");
    }

    private String killAServer() throws Exception {
        double alone = NEVER;
        double beside = NEVER;
        int longest = file.text().contains(" check") ? 45 : 10;
        pair.servers.getFirst().close();
        long killed = System.nanoTime();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (double now = 0;
                    now < longest && Math.max(alone, beside) == NEVER;
                    now = (System.nanoTime() - killed) / 1e9) {
                alone = alone == NEVER && pair.alone.firstIsOut() ? now : alone;
                beside = beside == NEVER && pair.beside.firstIsOut() ? now : beside;
                Stream.of(pair.clientsAlone, pair.clientsBeside)
                        .forEach(one ->
                                clients.execute(() -> one.request(file.urls().getFirst())));
                Thread.sleep(PACE);
            }
        }
        misses.assertThat(beside).as("seconds until a killed server is out").isLessThanOrEqualTo(alone + SAME_SECONDS);
        pair.servers.getFirst().start();
        misses.assertThat(within(60, () -> !pair.beside.firstIsOut() && !pair.alone.firstIsOut()))
                .as("the server returns")
                .isTrue();
        return seconds(alone) + " | " + seconds(beside);
    }

    /** Stops Outrider while a server is dead, when it has most to give back. */
    private String stopCleanly() throws Exception {
        pair.servers.getFirst().close();
        within(4, pair.beside::firstIsOut);
        pair.stopOutrider();
        pair.servers.getFirst().start();
        boolean same = within(
                45, () -> !pair.alone.firstIsOut() && pair.beside.settings().equals(pair.alone.settings()));
        misses.assertThat(same)
                .as("after a clean stop, %s is as %s", pair.beside.settings(), pair.alone.settings())
                .isTrue();
        return same ? "none" : "left";
    }

    private static boolean within(int seconds, Callable<Boolean> condition) {
        try {
            await().atMost(Duration.ofSeconds(seconds))
                    .pollInterval(Duration.ofMillis(250))
                    .until(condition);
            return true;
        } catch (ConditionTimeoutException late) {
            return false;
        }
    }

    private static String seconds(double time) {
        return time == NEVER ? "stays" : String.format(Locale.ROOT, "%.1f", time);
    }
}
