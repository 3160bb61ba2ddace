package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server with next to no share under {@code leastconn}. It is the first, which a new worker checks at once. */
@Tag("slow")
class RestsTest {
    private static final String HOST = "127.0.0.1";
    private static final String SELDOM = "check inter 10m";
    private static final Duration GLANCE = Duration.ofNanos(Rests.GLANCE);

    @TempDir
    Path directory;

    private final TcpServer application = TcpServer.echo();
    private SteppedSync pool;

    RestsTest() throws IOException {}

    private void start(HaproxyVersion version, String options, String... lines) throws IOException {
        pool = new SteppedSync(
                directory,
                version,
                "mode http",
                "balance leastconn",
                String.join("\n", lines),
                "server one 127.0.0.1:" + application.port() + " " + options,
                "server two 127.0.0.1:2 " + SELDOM,
                "server three 127.0.0.1:3 " + SELDOM);
        await().until(() -> !one().checkEnabled() || one().lastCheck() == ServerState.LastCheck.PASSED);
        pool.apply(Plans.service("pool")
                .spared(HOST, application.port(), 10)
                .ready(HOST, 2)
                .ready(HOST, 3));
        pool.glance(GLANCE);
    }

    @AfterEach
    void stop() throws IOException {
        pool.close();
        application.close();
    }

    private ServerState one() {
        return pool.haproxy.server("pool", "one");
    }

    @EachHaproxy
    void itTakesClientsForItsShareOfTheTime(HaproxyVersion version) throws IOException {
        start(version, SELDOM);
        int open = 0;

        for (int glance = 0; glance < 200; glance++) {
            pool.glance(GLANCE);
            open += one().resting() ? 0 : 1;
        }

        assertThat(open).isBetween(15, 21);
        assertThat(one().stopping()).as("it has not asked to stop").isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"V2_6", "V3_4"})
    void haproxysCheckEndsTheRestOfAKilledOutrider(HaproxyVersion version) throws IOException {
        start(version, "check inter 1s");
        await().until(() -> {
            pool.glance(GLANCE);
            return one().resting();
        });

        pool.kill();

        await().until(() -> one().serving() && !one().resting());
    }

    @Test
    void aLargerShareEndsTheRestAtOnce() throws IOException {
        start(HaproxyVersion.V3_2, SELDOM);
        assertThat(one().resting()).isTrue();

        pool.apply(Plans.service("pool")
                .lowered(HOST, application.port(), 40)
                .ready(HOST, 2)
                .ready(HOST, 3));
        pool.glance(Duration.ZERO);

        assertThat(one().resting()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"health down", "state drain"})
    void itServesAsSoonAsOnlyOneOtherServerDoes(String command) throws IOException {
        start(HaproxyVersion.V3_2, SELDOM);
        assertThat(one().resting()).isTrue();
        pool.haproxy.byHand("set server pool/two " + command);

        for (int glance = 0; glance < 3; glance++) {
            pool.glance(GLANCE);
            assertThat(one().resting()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"weight 0", "state drain", "state maint", "health down"})
    void noTrialUndoesAnOperatorsCommand(String command) throws IOException {
        start(HaproxyVersion.V3_2, SELDOM);
        pool.haproxy.byHand("set server pool/one " + command);

        for (int glance = 0; glance < 3; glance++) {
            pool.glance(Duration.ofSeconds(4));
            assertThat(one().serving()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''              | ''                                  | an idle server keeps its turn, because no 'check'
        check inter 10m | email-alert level notice            | an idle server keeps its turn, because 'email-alert'
        check inter 10m | default-server slowstart 100s       | an idle server keeps its turn, because 'slowstart'
        check slowstart 9s | ''                               | an idle server keeps its turn, because 'slowstart'
        check inter 10m | http-request deny if { nbsrv lt 2 } | a rule with 'nbsrv'
        """)
    void itDoesNotRestWhereThatCouldDoHarm(String options, String line, String reason) throws IOException {
        start(HaproxyVersion.V3_2, options, line);

        assertThat(one().resting()).isFalse();
        assertThat(pool.actions()).contains(reason);
    }
}
