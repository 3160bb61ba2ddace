package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.AddServer;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetWeight;
import org.bolabaden.outrider.core.haproxy.socket.ServerOptions;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Test;

class RejectedCommandsTest {
    private static final RuntimeApiCommand WEIGHT = new SetWeight(new ServerRef("site", "a:1"), new Weight(7));
    private static final RuntimeApiCommand ADD = new AddServer(
            new ServerRef("site", "a:1"),
            InetAddress.ofLiteral("10.0.0.1"),
            1,
            new Weight(7),
            false,
            ServerOptions.PLAIN);
    private static final String UNKNOWN = "No such server.";
    private static final String DISABLED = "Proxy is disabled.";

    private final List<Event> told = new ArrayList<>();
    private final RejectedCommands refusals = new RejectedCommands(told::add);

    @Test
    void aRefusalIsToldOnceAndNotTriedBeforeTheNextFullPass() {
        refusals.refused(WEIGHT, UNKNOWN);
        assertThat(refusals.holds(WEIGHT)).isTrue();
        refusals.retry();
        assertThat(refusals.holds(WEIGHT)).isFalse();
        refusals.refused(WEIGHT, UNKNOWN);

        assertThat(told).hasSize(1);
        assertThat(refusals.known(WEIGHT)).isTrue();
    }

    @Test
    void whatWasAcceptedIsToldAgainWhenItIsRefusedAgain() {
        refusals.refused(WEIGHT, UNKNOWN);
        refusals.accepted(WEIGHT);
        assertThat(refusals.known(WEIGHT)).isFalse();
        refusals.refused(WEIGHT, UNKNOWN);

        assertThat(told).hasSize(2);
    }

    @Test
    void aServerThatStillHasConnectionsIsNoEvent() {
        refusals.refused(WEIGHT, "Server still has connections attached to it, cannot remove it.");

        assertThat(told).isEmpty();
        assertThat(refusals.holds(WEIGHT)).isTrue();
    }

    @Test
    void aWorkerThatIsLeavingRefusesEverythingAndThatIsNoEvent() {
        refusals.refused(WEIGHT, DISABLED);
        assertThat(refusals.holds(WEIGHT)).isTrue();
        refusals.forget();
        refusals.refused(WEIGHT, DISABLED);

        assertThat(told).isEmpty();
    }

    @Test
    void aProxyThatStaysDisabledIsToldAtTheSecondPass() {
        refusals.refused(WEIGHT, DISABLED);
        refusals.retry();
        refusals.refused(WEIGHT, DISABLED);
        refusals.retry();
        refusals.refused(WEIGHT, DISABLED);

        assertThat(told).hasSize(1);
        assertThat(told.getFirst().toString()).contains("Proxy is disabled");
    }

    @Test
    void whatWasAcceptedSinceIsDoubtedAnew() {
        refusals.refused(WEIGHT, DISABLED);
        refusals.accepted(WEIGHT);
        refusals.retry();
        refusals.refused(WEIGHT, DISABLED);

        assertThat(told).isEmpty();
    }

    @Test
    void aServerThatIsNotAddedIsToldAsThat() {
        refusals.refused(ADD, UNKNOWN);
        refusals.refused(WEIGHT, UNKNOWN);

        assertThat(told).extracting(Event::name).containsExactly("server_not_added", "haproxy_command_failed");
        assertThat(told.getLast().reason()).contains("'set server site/a:1 weight 7': " + UNKNOWN);
    }

    @Test
    void aServerThatAReloadHasJustBroughtIsNotReportedAsMissing() {
        String exists = "Already exists a server with the same name in backend.";

        refusals.refused(ADD, exists);
        assertThat(told).isEmpty();

        refusals.retry();
        refusals.refused(ADD, exists);
        assertThat(told).extracting(Event::name).containsExactly("server_not_added");
    }

    @Test
    void anotherWorkerIsAskedAnewAndToldOfAnew() {
        refusals.refused(WEIGHT, UNKNOWN);

        refusals.forget();

        assertThat(refusals.holds(WEIGHT)).isFalse();
        assertThat(refusals.known(WEIGHT)).isFalse();
        refusals.refused(WEIGHT, UNKNOWN);
        assertThat(told).hasSize(2);
    }
}
