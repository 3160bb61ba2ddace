package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HAProxy's fall takes 10 s here, and its rise longer than any test. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class WrittenRiseTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"3, true, true", "11, true, false", "11, false, true", "60, false, false"})
    void aServerWaitsForItsRiseIfHaproxyAloneWouldHaveTakenItOut(int seconds, boolean otherServes, boolean returns)
            throws Exception {
        TcpServer first = TcpServer.echo();
        int port = first.port();
        try (SteppedSync pool = checking(port, "")) {
            awaitResult(pool, "L4OK");
            Plans out = Plans.service("pool").maint(HOST, port).ready(HOST, 2);
            pool.apply(out);
            first.close();
            awaitResult(pool, "L4CON");
            pool.apply(out);
            pool.skip(Duration.ofSeconds(seconds));

            Plans back = Plans.service("pool").ready(HOST, port);
            pool.apply(otherServes ? back.ready(HOST, 2) : back.maint(HOST, 2));

            assertThat(serves(pool)).isEqualTo(returns);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, false, true", "3, true, false", "11, false, false"})
    void theLastServerDoesNotWaitForACheckThatOurMarkHasPutOff(int seconds, boolean otherServes, boolean returns)
            throws Exception {
        TcpServer first = TcpServer.echo();
        int port = first.port();
        try (SteppedSync pool = checking(port, "")) {
            awaitResult(pool, "L4OK");
            pool.apply(Plans.service("pool").maint(HOST, port).ready(HOST, 2));
            first.close();
            awaitResult(pool, "L4CON");
            pool.skip(Duration.ofSeconds(seconds));

            Plans back = Plans.service("pool").downByHaproxy(HOST, port);
            pool.apply(otherServes ? back.ready(HOST, 2) : back.maint(HOST, 2));

            assertThat(serves(pool)).isEqualTo(returns);
        }
    }

    @Test
    void theOnlyActiveServerWaitsForItsRiseWhileABackupServes() throws Exception {
        TcpServer first = TcpServer.echo();
        int port = first.port();
        try (SteppedSync pool = checking(port, "backup")) {
            awaitResult(pool, "L4OK");
            pool.apply(Plans.service("pool")
                    .optIn(BackendAction.MARK_DOWN)
                    .maint(HOST, port)
                    .ready(HOST, 2));
            first.close();
            awaitResult(pool, "L4CON");
            pool.skip(Duration.ofSeconds(11));

            pool.apply(Plans.service("pool").ready(HOST, port).ready(HOST, 2));

            assertThat(serves(pool)).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"maint", "drain"})
    void aServerThatTheOperatorSetsReadyStaysInUntilOurChecksHaveHadTimeToPass(String state) throws Exception {
        try (TcpServer first = TcpServer.echo();
                SteppedSync pool = new SteppedSync(
                        directory,
                        HaproxyVersion.V3_2,
                        "server one 127.0.0.1:" + first.port() + " check rise 10000",
                        "server two 127.0.0.1:2")) {
            Plans out = Plans.service("pool").maint(HOST, first.port()).ready(HOST, 2);
            pool.haproxy.byHand("set server pool/one state " + state);
            pool.apply(out);
            pool.skip(Duration.ofMinutes(1));

            pool.haproxy.byHand("set server pool/one state ready");
            pool.apply(out);
            assertThat(serves(pool)).isTrue();

            pool.skip(Duration.ofSeconds(4));
            pool.apply(out);
            assertThat(serves(pool)).isFalse();
        }
    }

    @Test
    void aReloadDuringAnOutageDoesNotShortenIt() throws Exception {
        // The new worker's first check of the last server comes late, so that server is up until Outrider takes it out
        // again.
        try (TcpServer first = TcpServer.echo();
                SteppedSync pool = new SteppedSync(
                        directory,
                        HaproxyVersion.V3_2,
                        "server two 127.0.0.1:" + first.port() + " check inter 10m",
                        "server one 127.0.0.1:1 check inter 10m fall 2")) {
            Plans out = Plans.service("pool").maint(HOST, 1).ready(HOST, first.port());
            pool.apply(out);
            pool.skip(Duration.ofHours(1));
            pool.reload();
            pool.apply(out);

            pool.apply(Plans.service("pool").ready(HOST, 1).maint(HOST, first.port()));

            assertThat(serves(pool)).isFalse();
        }
    }

    @Test
    void theFailuresThatHaproxyCountedBeforeOutriderNoticedBelongToTheOutage() throws Exception {
        TcpServer first = TcpServer.echo();
        int port = first.port();
        try (SteppedSync pool = checking(port, "")) {
            awaitResult(pool, "L4OK");
            first.close();
            DrivenHaproxy.eventually(
                    () -> assertThat(pool.haproxy.read().serverStats().values()).anyMatch(row -> row.failures() > 10));
            pool.apply(Plans.service("pool").maint(HOST, port).ready(HOST, 2));

            pool.skip(Duration.ofSeconds(9));
            pool.apply(Plans.service("pool").ready(HOST, port).ready(HOST, 2));

            assertThat(serves(pool)).isFalse();
        }
    }

    @Test
    void ourHoldEndsOnceHaproxysCheckFailsTooSoThatItCountsTheRiseUndisturbed() throws Exception {
        TcpServer health = TcpServer.echo();
        try (SteppedSync pool = new SteppedSync(
                directory,
                HaproxyVersion.V3_2,
                "server one 127.0.0.1:1 check inter 100ms rise 10000 port " + health.port(),
                "server two 127.0.0.1:2")) {
            Plans out = Plans.service("pool").maint(HOST, 1).ready(HOST, 2);
            pool.apply(out);
            assertThat(pool.holdsServers()).isTrue();

            health.close();
            awaitResult(pool, "L4CON");
            pool.apply(out);

            assertThat(pool.holdsServers()).isFalse();
        }
    }

    private static void awaitResult(SteppedSync pool, String result) {
        DrivenHaproxy.eventually(
                () -> assertThat(pool.haproxy.byHand("show stat pool 4 -1")).contains(result));
    }

    private SteppedSync checking(int port, String optionOfTheOther) throws Exception {
        return new SteppedSync(
                directory,
                HaproxyVersion.V3_2,
                "server one 127.0.0.1:" + port + " check inter 100ms fall 100 rise 10000",
                "server two 127.0.0.1:2 " + optionOfTheOther);
    }

    private static boolean serves(SteppedSync pool) {
        return pool.haproxy.server("pool", "one").serving();
    }
}
