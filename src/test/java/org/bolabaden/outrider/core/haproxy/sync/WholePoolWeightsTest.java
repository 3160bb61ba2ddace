package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** No reload, state file, crash or script leaves a pool's weights half scaled. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class WholePoolWeightsTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    Path directory;

    @AutoClose
    private SteppedSync pool;

    private void startWithASlowServer(HaproxyVersion version) throws IOException {
        pool = new SteppedSync(
                directory, version, "server one 127.0.0.1:1", "server two 127.0.0.1:2", "server three 127.0.0.1:3");
        pool.apply(slow(37));
        assertThat(pool.weights()).isEqualTo("37 101 101");
    }

    private static Plans slow(int percent) {
        return Plans.service("pool").lowered(HOST, 1, percent).ready(HOST, 2).ready(HOST, 3);
    }

    private static Plans healthy() {
        return Plans.service("pool").ready(HOST, 1).ready(HOST, 2).ready(HOST, 3);
    }

    @ParameterizedTest
    @EnumSource(names = {"V2_6", "V3_4"})
    void anOldStateFileNeitherInvertsTheWeightsNorBringsThemBack(HaproxyVersion version) throws Exception {
        startWithASlowServer(version);
        pool.saveStates();
        pool.apply(slow(8));

        pool.reload();
        pool.apply(slow(8));
        assertThat(pool.weights()).isEqualTo("8 101 101");

        pool.apply(healthy());
        pool.reload();
        assertThat(pool.weights()).isEqualTo("37 101 101");
        pool.apply(healthy());
        assertThat(pool.weights()).isEqualTo("1 1 1");
    }

    @Test
    void aReloadRightAfterOurCommandsLeavesTheWeightsOurs() throws IOException {
        startWithASlowServer(HaproxyVersion.V3_2);
        pool.saveStates();
        pool.afterNextCommands = () -> assertDoesNotThrow(pool::reload);

        pool.apply(slow(8));

        assertThat(pool.weights()).isEqualTo("8 101 101");
    }

    @Test
    void aWeightThatHaproxySetAfterOurTimeoutIsOurs() throws IOException {
        startWithASlowServer(HaproxyVersion.V2_6);
        ServerRecords records = new ServerRecords();
        RuntimeSocket silent = new RuntimeSocket("silent", _ -> {
            throw new IOException("no answer in time");
        });
        CommandSender sender = new CommandSender(
                silent,
                new ReconcileMetricsListener() {},
                new RejectedCommands(_ -> {}),
                new AddServerCommandBuilder(new HaproxyConfigLocator(Optional.empty(), List.of()), _ -> {}),
                records,
                Ticker.SYSTEM);
        ServerRef first = new ServerRef("pool", "one");
        ActualState actual = pool.haproxy.read();

        assertThatIOException()
                .isThrownBy(() -> sender.send(List.of(new RuntimeApiCommand.SetWeight(first, new Weight(36))), actual));
        sender.confirm(actual);
        assertThat(records.foreignWeights(actual)).containsExactly(first);

        assertThatIOException()
                .isThrownBy(() -> sender.send(List.of(new RuntimeApiCommand.SetWeight(first, new Weight(37))), actual));
        sender.confirm(actual);
        assertThat(records.foreignWeights(actual)).isEmpty();
    }

    @Test
    void anOperatorsWeightStaysThoughAReloadFollowsAtOnce() throws Exception {
        startWithASlowServer(HaproxyVersion.V3_2);
        pool.haproxy.byHand("set weight pool/two 3");
        pool.saveStates();
        pool.reload();

        pool.apply(slow(37));

        assertThat(pool.weights()).isEqualTo("1 3 1");
        assertThat(pool.notes()).contains("pool/two has the weight 3 at run time, but 1 in haproxy.cfg");
    }

    @Test
    void aServerThatIsDownHasItsShareReadyAndAnOldStateFileDoesNotKeepItOut() throws Exception {
        startWithASlowServer(HaproxyVersion.V2_6);
        pool.apply(Plans.service("pool").lowered(HOST, 1, 37).ready(HOST, 2).maint(HOST, 3));
        assertThat(pool.weights()).isEqualTo("37 101 101");
        pool.saveStates();
        pool.apply(healthy());

        pool.reload();
        pool.apply(healthy());

        assertThat(pool.haproxy.server("pool", "three").serving()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"state, 101, 1 1 1", "lost, 101, 1 1 1", "state, 7, 1 7 1", "lost, 50, 1 50 1", "lost, 0, 1 0 1"})
    void theNextStartUndoesAKilledOutridersWeightsAndKeepsTheOperators(String state, int setMeanwhile, String expected)
            throws IOException {
        startWithASlowServer(HaproxyVersion.V2_6);
        pool.kill();
        pool.haproxy.byHand("set weight pool/two " + setMeanwhile);

        pool.start(state);
        pool.apply(healthy());

        assertThat(pool.weights()).isEqualTo(expected);
    }

    @Test
    void anOldStateFileDoesNotKeepOutAServerThatTheOperatorHadDrainedToo() throws Exception {
        startWithASlowServer(HaproxyVersion.V2_6);
        pool.apply(Plans.service("pool").ready(HOST, 1).ready(HOST, 2).maint(HOST, 3));
        pool.haproxy.byHand("set server pool/three state drain");
        pool.saveStates();
        pool.haproxy.byHand("set server pool/three state ready");
        pool.apply(healthy());
        pool.reload();
        pool.apply(healthy());

        pool.haproxy.byHand("set server pool/three state ready");
        pool.apply(healthy());

        assertThat(pool.haproxy.server("pool", "three").serving()).isTrue();
    }

    @Test
    void aRecentHaproxyUndoesThemByItself() throws IOException {
        startWithASlowServer(HaproxyVersion.V3_2);

        pool.kill();

        DrivenHaproxy.eventually(() -> assertThat(pool.weights()).isEqualTo("1 1 1"));
    }

    @ParameterizedTest
    @CsvSource({"one, 37", "two, 101"})
    void aDeployScriptMayPutBackAWeightThatWasOurs(String server, int saved) throws IOException {
        startWithASlowServer(HaproxyVersion.V2_6);
        pool.haproxy.byHand("set weight pool/" + server + " 0");
        pool.apply(healthy());
        assertThat(pool.haproxy.server("pool", server).weight()).isZero();

        pool.haproxy.byHand("set weight pool/" + server + " " + saved);
        pool.apply(healthy());

        assertThat(pool.weights()).isEqualTo("1 1 1");
    }
}
