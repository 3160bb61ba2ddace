package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** HAProxy's own checks are too slow here to change a state, so each change is the operator's or Outrider's. */
@Tag("slow")
class OperatorOverrulesTest {
    private static final String HOST = "127.0.0.1";
    private static final String CHECKED = "check inter 10m";

    @TempDir
    Path directory;

    @AutoClose
    private SteppedSync pool;

    private void start(String options, String... lines) throws IOException {
        // A new worker checks its first server at once, and the others spread over the interval.
        pool = new SteppedSync(
                directory,
                HaproxyVersion.V3_2,
                "mode http",
                String.join("\n", lines),
                "server early 127.0.0.1:9 weight 0 " + options,
                "server one 127.0.0.1:1 " + options,
                "server two 127.0.0.1:2");
        pool.apply(healthy());
    }

    private static Plans healthy() {
        return Plans.service("pool").ready(HOST, 1).ready(HOST, 2);
    }

    private static Plans failing() {
        return Plans.service("pool").maint(HOST, 1).ready(HOST, 2);
    }

    private static Plans ejecting() {
        return Plans.service("pool").ejected(HOST, 1).ready(HOST, 2);
    }

    private ServerState one() {
        return pool.haproxy.server("pool", "one");
    }

    @ParameterizedTest
    @ValueSource(strings = {CHECKED, ""})
    void healthUpHoldsForTheRestOfThatOutage(String options) throws IOException {
        start(options);
        pool.apply(failing());
        assertThat(one().serving()).isFalse();

        pool.haproxy.byHand("set server pool/one health up");
        pool.renew(failing());
        pool.skip(Duration.ofMinutes(1));
        pool.apply(failing());
        pool.renew(failing());
        assertThat(one().serving()).isTrue();

        pool.apply(healthy());
        pool.apply(failing());
        assertThat(one().serving()).isFalse();
    }

    @Test
    void healthUpOfAnEjectedServerLeavesItsBackendAloneForTenMinutes() throws IOException {
        start(CHECKED);
        pool.apply(ejecting());

        pool.haproxy.byHand("set server pool/one health up");
        pool.renew(ejecting());
        pool.apply(healthy());
        pool.apply(ejecting());
        assertThat(one().serving()).isTrue();
        assertThat(pool.actions())
                .isEqualTo("only watched, because an operator has set the ejected pool/one up in the last ten minutes");

        pool.skip(Duration.ofMinutes(11));
        pool.apply(ejecting());
        assertThat(one().serving()).isFalse();
    }

    @Test
    void aServerThatHaproxysQuickCheckBringsBackIsHeldAgain() throws Exception {
        try (TcpServer application = TcpServer.echo()) {
            start("check inter 50ms rise 1 fall 1000 port " + application.port());
            pool.apply(ejecting());
            await().until(() -> one().serving());

            pool.renew(ejecting());

            assertThat(pool.actions()).isEqualTo("early mark-down, weights, ejection");
        }
    }

    @Test
    void aServerWhoseCheckIsDisabledKeepsTheStateThatTheOperatorGivesIt() throws IOException {
        start(CHECKED);
        pool.haproxy.byHand("disable health pool/one");
        pool.apply(failing());
        assertThat(one().serving()).isTrue();

        pool.haproxy.byHand("set server pool/one health down");
        pool.apply(failing());
        pool.apply(healthy());
        assertThat(one()).returns(false, ServerState::serving).returns(false, ServerState::checkEnabled);

        pool.haproxy.byHand("enable health pool/one");
        pool.apply(healthy());
        assertThat(pool.actions()).isEqualTo("early mark-down, weights, ejection");
    }

    @Test
    void aHeldServerWhoseCheckIsThenDisabledReturnsWhenItIsHealthy() throws IOException {
        start(CHECKED);
        pool.apply(failing());
        pool.haproxy.byHand("disable health pool/one");
        pool.apply(failing());

        pool.apply(healthy());

        assertThat(one()).returns(true, ServerState::serving).returns(false, ServerState::checkEnabled);
    }

    @Test
    void aCheckThatIsDisabledAfterItsFirstFailuresDoesNotFreezeOurMark() throws Exception {
        TcpServer application = TcpServer.echo();
        start("check inter 100ms fall 1000 port " + application.port());
        pool.apply(failing());
        application.close();
        await().until(() ->
                pool.haproxy.read().serverStats().get(one().ref()).checkStatus().contains("L4CON"));
        pool.apply(failing());
        pool.haproxy.byHand("disable health pool/one");
        pool.apply(failing());
        pool.skip(Duration.ofHours(1));

        pool.apply(healthy());

        assertThat(one()).returns(true, ServerState::serving).returns(false, ServerState::checkEnabled);
    }

    @Test
    void healthDownStaysIfItComesRightAfterHaproxysCheckHasEndedOurMark() throws Exception {
        try (TcpServer application = TcpServer.echo()) {
            start(
                    "check inter 300ms fall 1 rise 4 port " + application.port(),
                    "option tcp-check",
                    "tcp-check send hello",
                    "tcp-check expect string hello");
            pool.apply(failing());
            pool.skip(Duration.ofMillis(3_900));
            pool.apply(healthy());
            await().until(() -> one().serving());

            pool.haproxy.byHand("disable health pool/one");
            pool.haproxy.byHand("set server pool/one health down");
            pool.apply(healthy());

            assertThat(one().serving()).isFalse();
        }
    }

    @Test
    void healthDownOfAServerWithoutACheckStays() throws IOException {
        start("");
        pool.haproxy.byHand("set server pool/one health down");

        pool.apply(healthy());
        pool.kill();
        pool.start("another-state");
        pool.apply(healthy());

        assertThat(one().serving()).isFalse();
    }

    @Test
    void theLastActiveServerIsLeftToHaproxyWhileABackupWaits() throws IOException {
        start(CHECKED, "server sorry 127.0.0.1:3 backup");
        pool.apply(failing().ready(HOST, 3));

        pool.apply(Plans.service("pool").maint(HOST, 1).maint(HOST, 2).ready(HOST, 3));

        assertThat(one().serving()).isFalse();
        assertThat(pool.haproxy.server("pool", "two").serving()).isTrue();
    }

    @Test
    void aNewPortHoldsAfterAReloadThatRestoresIt() throws Exception {
        start(CHECKED);
        pool.haproxy.byHand("set server pool/one check-port 7");
        pool.apply(healthy());
        pool.saveStates();
        pool.reload();

        pool.apply(failing());

        assertThat(one().serving()).isTrue();
    }

    @Test
    void aServerThatTheOperatorHasMovedIsNeitherMovedBackNorJudgedByItsOldAddress() throws IOException {
        start("");
        pool.haproxy.byHand("set server pool/one addr 127.0.0.7");
        await().until(() -> one().address().orElseThrow().equals(InetAddress.ofLiteral("127.0.0.7")));

        pool.apply(healthy());
        pool.apply(failing());

        assertThat(one().address()).contains(InetAddress.ofLiteral("127.0.0.7"));
        assertThat(one().serving()).isTrue();
    }

    @Test
    void aPlanThatIsOlderThanALimitTakesNoServerOutAndSetsNoWeightUnlessTheUserOptsIn() throws IOException {
        start(CHECKED, "cookie S insert");
        pool.apply(failing());
        pool.apply(ejecting());
        pool.apply(Plans.service("pool").lowered(HOST, 1, 10).ready(HOST, 2));
        assertThat(one().serving()).isTrue();
        assertThat(pool.weights()).isEqualTo("0 1 1");

        pool.apply(failing().optIn(BackendAction.MARK_DOWN));
        assertThat(one().serving()).isFalse();
    }

    @Test
    void weightsAreUndoneWhenTheyAreNoLongerAllowed() throws IOException {
        start(CHECKED, "cookie S insert");
        Plans lowered = Plans.service("pool").lowered(HOST, 1, 12).ready(HOST, 2);
        pool.apply(lowered.optIn(BackendAction.WEIGHTS));
        assertThat(pool.weights()).isEqualTo("0 12 101");

        pool.apply(lowered.optIn());

        assertThat(pool.weights()).isEqualTo("0 1 1");
    }
}
