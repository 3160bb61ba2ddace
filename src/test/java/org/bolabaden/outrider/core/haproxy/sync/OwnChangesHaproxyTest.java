package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.support.events.Cause;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Outrider's changes to a hand-written backend never outlast their reason, and an operator's changes stay. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class OwnChangesHaproxyTest {
    private static final String POOL = "pool";
    private static final String HOST = "127.0.0.1";
    private static final List<String> ADDRESSES = List.of("127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3");

    @TempDir
    Path state;

    private TcpServer checked;
    private HaproxyProcess haproxy;
    private HaproxyReconcileLoop reconcileLoop;
    private long sequence;
    private ReconcileMetricsListener listener = ReconcileMetricsListener.NONE;
    private HaproxyVersion version = HaproxyVersion.V2_6;
    private List<String> names = List.of("one", "two", "three");

    /** Starts HAProxy with three servers. A check of theirs always passes. */
    private void start(String options, String... byHand) throws IOException {
        checked = TcpServer.echo();
        String check = " addr 127.0.0.1 port " + checked.port();
        haproxy = HaproxyProcess.of(version)
                .backend("watch", "server all 127.0.0.1:9 check" + check)
                .backend(
                        POOL,
                        "default-server weight 10" + check,
                        "server " + names.get(0) + " 127.0.0.1:1 " + options,
                        "server " + names.get(1) + " 127.0.0.1:2 " + options,
                        "server " + names.get(2) + " 127.0.0.1:3 " + options)
                .start();
        Stream.of(byHand).forEach(haproxy::byHand);
        startApplier();
    }

    private void startApplier() {
        reconcileLoop = DrivenHaproxy.reconcileLoop(
                haproxy.runtime(),
                Optional.of(new ServerOverridesFile(state, event -> {})),
                event -> {},
                listener,
                actual -> 0,
                Ticker.SYSTEM);
        reconcileLoop.start();
    }

    private void restart() {
        reconcileLoop.close();
        startApplier();
    }

    @AfterEach
    void stop() throws Exception {
        reconcileLoop.close();
        haproxy.close();
        checked.close();
    }

    private static Plans pool() {
        return Plans.service(POOL).http();
    }

    private void apply(Plans plans) {
        reconcileLoop.submit(plans.plan(++sequence));
        eventually(() -> assertThat(reconcileLoop.proven().map(AppliedDesiredStateVersion::sequence))
                .contains(sequence));
    }

    private List<String> serving() {
        return haproxy.read().byBackend().get(POOL).stream()
                .filter(ServerState::serving)
                .map(server -> server.ref().server())
                .toList();
    }

    private void awaitServing(String... wanted) {
        eventually(() -> assertThat(serving()).containsExactly(wanted));
    }

    private String differences() {
        return ConfigMismatchWarnings.of(reconcileLoop.snapshot().orElseThrow())
                .map(Cause::why)
                .collect(Collectors.joining());
    }

    @Test
    void aRestartTellsItsOwnDrainAndWeightFromTheOperators() throws IOException {
        start("check", "set server pool/three weight 7");
        apply(pool().drain(HOST, 1).ready(HOST, 2, 0).ready(HOST, 3));
        awaitServing("three");

        restart();
        apply(pool().ready(HOST, 1).ready(HOST, 2).ready(HOST, 3));

        awaitServing("one", "two", "three");
        assertThat(haproxy.server(POOL, "three").weight()).isEqualTo(7);
    }

    @Test
    void anOperatorsHealthDownOutlastsAnOutageOfTheServer() throws IOException {
        start("no-check", "set server pool/one health down");
        apply(pool().maint(HOST, 1).ready(HOST, 2));

        apply(pool().ready(HOST, 1).ready(HOST, 2));

        assertThat(serving()).containsExactly("two", "three");
    }

    @Test
    void anOperatorsMaintenanceOnTopOfOurDrainStays() throws IOException {
        start("check");
        apply(pool().drain(HOST, 1).ready(HOST, 2));
        haproxy.byHand("set server pool/one state maint");

        restart();
        apply(pool().ready(HOST, 1).ready(HOST, 2));

        assertThat(serving()).containsExactly("two", "three");
    }

    @Test
    void aServiceThatLeftTheRegistryDuringARestartGetsItsServersBack() throws IOException {
        start("check");
        apply(pool().drain(HOST, 1).ready(HOST, 2, 0).ready(HOST, 3));

        restart();
        apply(Plans.service("other").ready(HOST, 8));

        awaitServing("one", "two", "three");
    }

    @Test
    void aDamagedRecordStillLeavesUsTheChangesThatAgreeWithThePlan() throws IOException {
        start("check");
        apply(pool().drain(HOST, 1).ready(HOST, 2, 0).ready(HOST, 3));
        reconcileLoop.close();
        Files.writeString(state.resolve("haproxy-changes.json"), "{\"servers\": [{\"backend\": \"a;b\"}]}");

        startApplier();
        apply(pool().drain(HOST, 1).ready(HOST, 2, 0).ready(HOST, 3));
        apply(pool().ready(HOST, 1).ready(HOST, 2).ready(HOST, 3));

        awaitServing("one", "two", "three");
    }

    @Test
    void aDrainThatEndsWhileItsServerIsDownLeavesNothingBehind() throws IOException {
        start("check inter 500ms");
        apply(pool().drain(HOST, 1).ready(HOST, 2));
        apply(pool().maint(HOST, 1).ready(HOST, 2));

        reconcileLoop.close();

        awaitServing("one", "two", "three");
    }

    @Test
    void aServerWithTheWeightZeroServesWhenNoOtherIsLeft() throws IOException {
        start("check");
        apply(pool().ready(HOST, 1).ready(HOST, 2, 0).drain(HOST, 3));
        awaitServing("one");

        haproxy.byHand("set server pool/one state maint");

        awaitServing("two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check inter 500ms", "check inter 50ms rise 1", "track watch/all", "no-check"})
    void replicasThatPassHaproxysCheckStayOutUntilOutriderStops(String options) throws IOException {
        start(options);
        apply(pool().exclusive().ready(HOST, 1).maint(HOST, 2).maint(HOST, 3));
        await().during(Duration.ofMillis(2_500)).until(this::serving, List.of("one")::equals);

        apply(pool().exclusive().maint(HOST, 1).ready(HOST, 2).maint(HOST, 3));
        assertThat(serving()).as("a failover waits for no check").contains("two");
        awaitServing("two");

        reconcileLoop.close();
        awaitServing("one", "two", "three");
    }

    @Test
    void aReplicaWithAQuickCheckStaysOutThoughOutriderWasLateOnce() throws IOException {
        listener = new ReconcileMetricsListener() {
            @Override
            public void applied(long sequence, Duration sinceCause, int commands) {
                await().pollDelay(Duration.ofMillis(600)).until(() -> serving().size() > 1);
            }
        };
        start("check inter 50ms rise 1");

        apply(pool().exclusive().ready(HOST, 1).maint(HOST, 2).maint(HOST, 3));

        await().during(Duration.ofMillis(2_500)).until(this::serving, List.of("one")::equals);
    }

    @Test
    void theReplicasThatAreInMaintenanceWithoutARecordAreGivenBack() throws IOException {
        start("check inter 500ms", "set server pool/two state maint", "set server pool/three state maint");
        apply(pool().exclusive().ready(HOST, 1).maint(HOST, 2).maint(HOST, 3));

        reconcileLoop.close();

        awaitServing("one", "two", "three");
    }

    @Test
    void anAddressThatPassesHaproxysCheckStaysAndEachDifferenceIsNamed() throws IOException {
        start("check", "set server pool/two weight 0");

        apply(pool().ready("one", 1, "127.0.0.7").ready(HOST, 2));

        assertThat(differences())
                .contains(
                        "pool/one sends clients to 127.0.0.1:1, but Outrider checks one:1",
                        "pool/two has the weight 0",
                        "pool/three (127.0.0.1:3) is not in services.yaml");
    }

    @Test
    void theLastServerDoesNotWaitForItsRiseIfOnlyOutriderTookItOut() throws IOException {
        start("check inter 100ms rise 10000");
        int port = checked.port();
        haproxy.byHand("set server pool/one addr 127.0.0.1 port " + port);
        eventually(() -> assertThat(haproxy.byHand("show stat pool 4 -1")).contains("L4OK"));
        restart();
        apply(pool().maint(HOST, port).ready(HOST, 2).drain(HOST, 3));
        apply(pool().maint(HOST, port).drain(HOST, 2).drain(HOST, 3));

        apply(pool().ready(HOST, port).drain(HOST, 2).drain(HOST, 3));

        assertThat(serving()).containsExactly("one");
    }

    @Test
    void theLastServerGetsItsWeightBackEvenIfItFailsOurCheck() throws IOException {
        start("check inter 500ms");
        apply(pool().ready(HOST, 1).ready(HOST, 2, 0).drain(HOST, 3));

        apply(pool().drain(HOST, 1).maint(HOST, 2).drain(HOST, 3));

        awaitServing("two");
    }

    @Test
    void aWeightOfZeroEndsWithOutrider() throws IOException {
        start("check");
        apply(pool().ready(HOST, 1).ready(HOST, 2, 0).drain(HOST, 3));
        assertThat(differences()).contains("'server two 127.0.0.1:2 check backup'");

        reconcileLoop.close();

        assertThat(serving()).containsExactly("one", "two");
    }

    @ParameterizedTest
    @CsvSource({"no-check, check", "track watch/all, check inter 1s rise 2"})
    void aServerThatAnOldHaproxyWouldKeepOutAfterAKillIsNamedWithItsLine(String options, String needed)
            throws IOException {
        start(options);

        apply(pool().exclusive().ready(HOST, 1).maint(HOST, 2));

        assertThat(differences()).contains("if Outrider were killed. It needs 'server two 127.0.0.1:2 " + needed + "'");
    }

    @ParameterizedTest
    @CsvSource({"V3_2", "V3_4"})
    void haproxyRunsOnlyTheLastCommandsThatWereLeftWithIt(HaproxyVersion recent) throws IOException {
        version = recent;
        start("no-check", "set server pool/one health down", "set server pool/two health down");

        try (UndoOnExitCommands atOurEnd = new UndoOnExitCommands(haproxy.runtime(), Ticker.SYSTEM)) {
            for (String name : List.of("one", "two", "one", "two")) {
                List<RuntimeApiCommand> commands = List.of(new RuntimeApiCommand.HealthUp(new ServerRef(POOL, name)));
                await().ignoreExceptions()
                        .until(() -> atOurEnd.leave(commands, haproxy.read()).isEmpty());
            }
            assertThat(serving()).containsExactly("three");
        }

        awaitServing("two", "three");
    }

    @ParameterizedTest
    @CsvSource({
        "V3_2, 1, 10, false",
        "V3_4, 2, 10, false",
        "V3_2, 10, 2, false",
        "V3_4, 10, 1, false",
        "V3_2, 3, 10, true",
        "V3_4, 10, 3, true"
    })
    void commandsAreLeftWithHaproxyOnlyIfItsSocketKeepsRoomForTheOperator(
            HaproxyVersion recent, int ofAllSockets, int ofThisSocket, boolean left) throws IOException {
        version = recent;
        start("no-check");
        reconcileLoop.close();
        haproxy.kill();
        String limits = "level admin maxconn " + ofThisSocket + "\n  stats maxconn " + ofAllSockets;
        Files.writeString(haproxy.file(), Files.readString(haproxy.file()).replace("level admin", limits));
        haproxy.restart();
        List<RuntimeApiCommand> commands = List.of(new RuntimeApiCommand.HealthUp(new ServerRef(POOL, "one")));

        try (UndoOnExitCommands atOurEnd = new UndoOnExitCommands(haproxy.runtime(), Ticker.SYSTEM)) {
            await().until(() -> atOurEnd.leave(commands, haproxy.read()).isEmpty() == left);

            assertThat(haproxy.byHand("show info")).contains("Pid");
        }
    }

    @ParameterizedTest
    @CsvSource({"V3_2", "V3_4"})
    void anEndRightAfterTheCommandsLeavesNoServerOut(HaproxyVersion recent) throws IOException {
        version = recent;
        start("no-check");
        reconcileLoop.close();
        ReconcileMetricsListener killed = new ReconcileMetricsListener() {
            @Override
            public void commands(int accepted, int refused) {
                throw new IllegalStateException("killed");
            }
        };
        HaproxyReconciler sync = new HaproxyReconciler(
                haproxy.runtime(),
                new HaproxyConfigLocator(Optional.empty(), List.of()),
                Optional.empty(),
                event -> {},
                killed,
                PrimaryFailoverListener.NONE,
                Ticker.SYSTEM);

        assertThatThrownBy(() -> sync.converge(
                        pool().ready(HOST, 1).maint(HOST, 2).ready(HOST, 3, 0).plan(1)))
                .hasMessage("killed");
        assertThat(serving()).containsExactly("one");
        sync.close();

        awaitServing("one", "two", "three");
    }

    @Test
    void serversNamedByHostAndPortAreTheUsersButForThoseThatOutriderHasAdded() throws IOException {
        names = ADDRESSES;
        start("check inter 500ms");
        haproxy.byHand("add server pool/127.0.0.1:4 127.0.0.1:4");

        apply(pool().exclusive().ready(HOST, 1).maint(HOST, 2));
        eventually(() -> assertThat(haproxy.read().byBackend().get(POOL)).hasSize(3));
        reconcileLoop.close();

        awaitServing(ADDRESSES.toArray(String[]::new));
    }

    @Test
    void filesThatAgreeGetNoNote() throws IOException {
        start("check");

        apply(pool().ready(HOST, 1).maint(HOST, 2).drain(HOST, 3));

        assertThat(differences()).isEmpty();
    }
}
