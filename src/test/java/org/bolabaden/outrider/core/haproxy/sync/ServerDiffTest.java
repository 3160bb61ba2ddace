package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.ServerStates;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

/** Which commands, in which order; that they lead where they shall is in {@link ServerDiffPropertyTest}. */
class ServerDiffTest {
    private static final ServerRef A = new ServerRef("pool", "a:80");
    private static final ServerRef B = new ServerRef("pool", "b:80");
    private static final ServerRef BY_HAND = new ServerRef("pool", "by-hand");
    private static final ServerRef EDGE = new ServerRef("pool:edge", "c:443");
    private static final String HOST = "10.0.0.1";
    private static final int UP = 2;
    private static final int DOWN = 0;
    private static final int CHECKED = 6;
    private static final int CHECK_OFF = 2;
    private static final int UNCHECKED = 0;

    private final Map<ServerRef, ServerState> actual = new LinkedHashMap<>();
    private ServerChangeConstraints quirks = Constraints.none();

    private ServerDiffTest found(ServerRef ref, Admin admin, int weight, int operational, int checkBits) {
        int bits = switch (admin) {
            case READY -> 0;
            case MAINT -> 1;
            case DRAIN -> 8;
        };
        actual.put(
                ref,
                ServerStates.plain(
                        ref,
                        Optional.of(InetAddress.ofLiteral(HOST)),
                        80,
                        operational,
                        bits,
                        weight,
                        100,
                        Optional.empty(),
                        checkBits,
                        0,
                        0));
        return this;
    }

    private ServerDiffTest found(ServerRef ref, Admin admin, int weight) {
        return found(ref, admin, weight, admin == Admin.MAINT ? DOWN : UP, CHECKED);
    }

    private static DesiredState.Server server(
            ServerRef ref, Admin admin, int weight, Optional<String> address, boolean asIfUp) {
        return new DesiredState.Server(
                ref,
                new BackendId(new ServiceName("web"), new Endpoint("node1", 80)),
                admin,
                new Weight(weight),
                address.map(InetAddress::ofLiteral),
                80,
                new Weight(100),
                false,
                false,
                ServerStateChangeOptions.of(asIfUp ? Order.SERVE_AS_IF_UP : Order.APPLY));
    }

    private static DesiredState.Server server(ServerRef ref, Admin admin, int weight) {
        return server(ref, admin, weight, Optional.of(HOST), false);
    }

    private List<String> lines(DesiredState.Pool... pools) {
        ActualState state = new ActualState(new WorkerInfo(1, "3.2", 1), actual, Map.of(), Map.of());
        return ServerDiff.difference(new DesiredState(List.of(pools)), state, quirks).stream()
                .map(RuntimeApiCommand::line)
                .toList();
    }

    private List<String> lines(DesiredState.Server... servers) {
        return lines(new DesiredState.Pool(List.of(servers), List.of(), false, false));
    }

    private List<String> exclusive(DesiredState.Server... servers) {
        return lines(new DesiredState.Pool(List.of(servers), List.of(), true, false));
    }

    @Test
    void whatIsAsItShallBeIsLeftAlone() {
        found(A, Admin.READY, 100).found(B, Admin.MAINT, 100);

        assertThat(lines(server(A, Admin.READY, 100), server(B, Admin.MAINT, 50)))
                .isEmpty();
    }

    @Test
    void aServerThatMovedIsSentThereAndOneWhosePlaceIsNotKnownStays() {
        found(A, Admin.READY, 100);

        assertThat(lines(server(A, Admin.READY, 100, Optional.of("10.0.0.7"), false)))
                .containsExactly("set server pool/a:80 addr 10.0.0.7 port 80");
        assertThat(lines(server(A, Admin.READY, 100, Optional.empty(), false))).isEmpty();
    }

    @Test
    void aNewServerComesInWithItsCheckAndItsWeight() {
        found(BY_HAND, Admin.READY, 100);

        assertThat(lines(server(A, Admin.READY, 100)))
                .containsExactly(
                        "add server pool/a:80 10.0.0.1:80 check inter 10s fall 3 rise 2 weight 100",
                        "enable health pool/a:80",
                        "set server pool/a:80 state ready");
        assertThat(lines(server(A, Admin.READY, 7)))
                .containsExactly(
                        "add server pool/a:80 10.0.0.1:80 check inter 10s fall 3 rise 2 weight 100",
                        "enable health pool/a:80",
                        "set server pool/a:80 weight 7",
                        "set server pool/a:80 state ready");
    }

    @Test
    void aNewServerThatShallNotServeStaysOut() {
        assertThat(lines(server(A, Admin.DRAIN, 0))).hasSize(3).endsWith("set server pool/a:80 state drain");
        assertThat(lines(server(A, Admin.MAINT, 100))).hasSize(2).endsWith("enable health pool/a:80");
    }

    @Test
    void aServerThatIsNowhereIsNotAdded() {
        assertThat(lines(server(A, Admin.READY, 100, Optional.empty(), false))).isEmpty();
    }

    @Test
    void theCheckOfAServerOfOursIsTurnedOnAndThatOfAnOperatorsIsNot() {
        found(A, Admin.READY, 100, UP, CHECK_OFF)
                .found(B, Admin.READY, 100, UP, UNCHECKED)
                .found(BY_HAND, Admin.READY, 100, UP, CHECK_OFF);

        assertThat(lines(server(A, Admin.READY, 100), server(B, Admin.READY, 100), server(BY_HAND, Admin.READY, 100)))
                .containsExactly("enable health pool/a:80");
    }

    @Test
    void aWeightIsOursToChangeUntilAnOperatorOrAnAgentGivesAnother() {
        quirks =
                Constraints.of(Set.of(), ref -> Constraints.after(new RuntimeApiCommand.SetWeight(ref, new Weight(1))));
        DesiredState.Pool pool =
                new DesiredState.Pool(List.of(server(BY_HAND, Admin.READY, 50)), List.of(), false, true);

        assertThat(found(BY_HAND, Admin.READY, 1).lines(pool)).containsExactly("set server pool/by-hand weight 50");
        assertThat(found(BY_HAND, Admin.READY, 100).lines(pool)).containsExactly("set server pool/by-hand weight 50");
        assertThat(found(BY_HAND, Admin.READY, 0).lines(pool)).isEmpty();
        assertThat(found(BY_HAND, Admin.READY, 30).lines(pool)).isEmpty();

        Optional<InetAddress> address = Optional.of(InetAddress.ofLiteral(HOST));
        actual.put(
                BY_HAND,
                ServerStates.plain(BY_HAND, address, 80, UP, 0, 100, 100, Optional.empty(), CHECKED, CHECKED, 0));
        assertThat(lines(pool)).isEmpty();
    }

    @Test
    void whoGetsLessGetsItAfterTheOthersHaveComeIn() {
        found(A, Admin.READY, 100).found(B, Admin.MAINT, 100);

        assertThat(lines(server(A, Admin.READY, 50), server(B, Admin.READY, 100)))
                .containsExactly("set server pool/b:80 state ready", "set server pool/a:80 weight 50");
    }

    @Test
    void whoGetsMoreGetsItAtOnceAndWhoComesInHasItsWeightBefore() {
        found(A, Admin.READY, 50).found(B, Admin.MAINT, 100);

        assertThat(lines(server(A, Admin.READY, 100), server(B, Admin.READY, 7)))
                .containsExactly(
                        "set server pool/a:80 weight 100",
                        "set server pool/b:80 weight 7",
                        "set server pool/b:80 state ready");
    }

    @Test
    void whoGoesOutGoesAfterTheOthersHaveComeIn() {
        found(A, Admin.READY, 100).found(B, Admin.DRAIN, 100);

        assertThat(lines(server(A, Admin.MAINT, 100), server(B, Admin.READY, 100)))
                .containsExactly("set server pool/b:80 state ready", "set server pool/a:80 state maint");
    }

    @Test
    void aStaticAlgorithmTakesTheWholeWeightOrNone() {
        quirks = Constraints.of(Set.of("pool"), _ -> ServerRecord.NONE);
        found(A, Admin.READY, 100).found(B, Admin.READY, 0);

        assertThat(lines(server(A, Admin.READY, 7), server(B, Admin.READY, 0))).isEmpty();
        assertThat(lines(server(A, Admin.READY, 0), server(B, Admin.READY, 1)))
                .containsExactly("set server pool/b:80 weight 100%", "set server pool/a:80 weight 0%");
    }

    @Test
    void aCheckThatHoldsAGoodServerForDeadIsOverruled() {
        found(A, Admin.READY, 100, DOWN, CHECKED).found(B, Admin.DRAIN, 100, DOWN, CHECKED);

        assertThat(lines(server(A, Admin.READY, 100), server(B, Admin.READY, 100)))
                .containsExactly(
                        "set server pool/a:80 health up",
                        "set server pool/b:80 state ready",
                        "set server pool/b:80 health up");
    }

    @Test
    void aCheckIsNotOverruledWithoutNeed() {
        found(A, Admin.READY, 100, UP, CHECKED).found(B, Admin.DRAIN, 100, UP, CHECKED);
        assertThat(lines(server(A, Admin.READY, 100), server(B, Admin.READY, 100)))
                .containsExactly("set server pool/b:80 state ready");

        found(B, Admin.DRAIN, 100, DOWN, UNCHECKED).found(A, Admin.MAINT, 100, DOWN, CHECKED);
        assertThat(lines(server(A, Admin.READY, 100), server(B, Admin.READY, 100)))
                .as("from maintenance it comes back as up")
                .containsExactly("set server pool/a:80 state ready", "set server pool/b:80 state ready");
    }

    @Test
    void aCheckIsNotOverruledForWhomNobodyHasSeenUpNorWhileItMayNotBe() {
        found(A, Admin.READY, 100, DOWN, CHECKED);
        assertThat(lines(server(A, Admin.READY, 100, Optional.of(HOST), true))).isEmpty();

        quirks = Constraints.of(
                Set.of(),
                ref -> !ref.equals(A) ? ServerRecord.NONE : Constraints.after(new RuntimeApiCommand.HealthUp(ref)));
        assertThat(lines(server(A, Admin.READY, 100))).isEmpty();
    }

    @Test
    void aServerThatIsNoLongerListedIsDrainedAndOneInMaintenanceIsDeleted() {
        found(A, Admin.READY, 100).found(B, Admin.MAINT, 100);
        ServerRef gone = new ServerRef("pool", "gone:80");

        assertThat(lines(new DesiredState.Pool(List.of(), List.of(A, B, gone), false, false)))
                .containsExactly(
                        "set server pool/a:80 state drain", "disable health pool/a:80", "del server pool/b:80");
    }

    @Test
    void aPrimaryThatIsNoLongerListedIsCutAtOnce() {
        found(A, Admin.READY, 100);

        assertThat(lines(new DesiredState.Pool(List.of(), List.of(A), true, false)))
                .endsWith(
                        "set server pool/a:80 state maint",
                        "shutdown sessions server pool/a:80",
                        "del server pool/a:80");
    }

    @Test
    void thePrimarysMoveIsSaidWithoutAnythingInBetween() {
        found(A, Admin.READY, 100).found(B, Admin.MAINT, 50, DOWN, CHECK_OFF);

        assertThat(exclusive(server(A, Admin.MAINT, 100), server(B, Admin.READY, 100)))
                .containsExactly(
                        ProxyStats.servers("pool"),
                        "enable health pool/b:80",
                        "set server pool/b:80 weight 100",
                        "set server pool/b:80 state ready",
                        "set server pool/a:80 state maint",
                        "shutdown sessions server pool/a:80");
    }

    @Test
    void aPrimaryThatDrainsWhileNobodyIsReadyKeepsItsSessions() {
        found(A, Admin.READY, 100).found(B, Admin.MAINT, 100);

        assertThat(exclusive(server(A, Admin.DRAIN, 0), server(B, Admin.MAINT, 100)))
                .containsExactly("set server pool/a:80 state drain");
    }

    @Test
    void ofEachBackendThatSomebodyLeavesTheSessionsAreCountedOnce() {
        found(A, Admin.READY, 100).found(B, Admin.READY, 100).found(EDGE, Admin.READY, 100);

        assertThat(exclusive(server(A, Admin.MAINT, 100), server(B, Admin.MAINT, 100), server(EDGE, Admin.MAINT, 100)))
                .startsWith(ProxyStats.servers("pool"), ProxyStats.servers("pool:edge"))
                .filteredOn(line -> line.startsWith("show"))
                .hasSize(2);
    }

    @Test
    void aPrimaryThatGetsLessGetsItBeforeAnybodyMoves() {
        found(A, Admin.READY, 100).found(B, Admin.READY, 100);

        assertThat(exclusive(server(A, Admin.READY, 50), server(B, Admin.MAINT, 100)))
                .containsExactly(
                        ProxyStats.servers("pool"),
                        "set server pool/a:80 weight 50",
                        "set server pool/b:80 state maint",
                        "shutdown sessions server pool/b:80");
    }

    @Test
    void exclusivePoolsGoFirst() {
        ServerRef web = new ServerRef("web", "a:80");
        found(A, Admin.READY, 100).found(web, Admin.READY, 100);

        assertThat(lines(
                        new DesiredState.Pool(List.of(server(web, Admin.MAINT, 100)), List.of(), false, false),
                        new DesiredState.Pool(List.of(server(A, Admin.MAINT, 100)), List.of(), true, false)))
                .containsExactly(
                        ProxyStats.servers("pool"),
                        "set server pool/a:80 state maint",
                        "shutdown sessions server pool/a:80",
                        "set server web/a:80 state maint");
    }

    private List<String> handWritten(DesiredState.Server... servers) {
        return lines(new DesiredState.Pool(List.of(servers), List.of(), false, true));
    }

    @Test
    void inAUsersBackendWhoIsDeadIsMarkedDownAndHaproxysCheckBringsHimBack() {
        found(A, Admin.READY, 100);
        assertThat(handWritten(server(A, Admin.MAINT, 100))).containsExactly("set server pool/a:80 health down");

        found(A, Admin.READY, 100, DOWN, CHECK_OFF);
        assertThat(handWritten(server(A, Admin.READY, 100))).containsExactly("enable health pool/a:80");
    }

    @Test
    void inAUsersBackendANewServerWaitsForHaproxysCheck() {
        found(BY_HAND, Admin.READY, 100);

        assertThat(handWritten(server(A, Admin.READY, 100)))
                .endsWith(
                        "set server pool/a:80 state drain",
                        "set server pool/a:80 health down",
                        "set server pool/a:80 state ready");
    }

    @Test
    void inAUsersBackendAWeightIsLoweredAfterTheOthersAreRaised() {
        found(A, Admin.READY, 100).found(B, Admin.READY, 100);

        assertThat(handWritten(server(A, Admin.READY, 1), server(B, Admin.READY, 200)))
                .containsExactly("set server pool/b:80 weight 200", "set server pool/a:80 weight 1");
    }

    @Test
    void aUsersServerAtAnotherPortIsNotMoved() {
        DesiredState.Server moved = server(A, Admin.READY, 100, Optional.of("10.0.0.7"), false);
        found(A, Admin.READY, 100);
        assertThat(handWritten(moved)).containsExactly("set server pool/a:80 addr 10.0.0.7 port 80");

        actual.put(
                A,
                ServerStates.plain(
                        A,
                        Optional.of(InetAddress.ofLiteral(HOST)),
                        2222,
                        UP,
                        0,
                        100,
                        100,
                        Optional.empty(),
                        CHECKED,
                        0,
                        0));
        assertThat(handWritten(moved)).isEmpty();
        assertThat(lines(moved)).containsExactly("set server pool/a:80 addr 10.0.0.7 port 80");
    }
}
