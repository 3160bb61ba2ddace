package org.bolabaden.outrider.alone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.bolabaden.outrider.alone.DrawnServer.Role;
import org.junit.jupiter.api.Test;

/** With {@code inter 2s fall 5}, HAProxy can take a server out after eight seconds at the earliest. */
class SessionRulesTest {
    private static final ServerRow UP = new ServerRow(true, false, false, false, true, 1, 1);

    @Test
    void aWriterThatMovesDuringAQuickRestartIsAFinding() {
        History history = movedAfterOutage(Affinity.NONE, Role.BACKUP, 4);

        assertThat(SessionRules.changedWriter(history)).isPresent();
    }

    @Test
    void aWriterMayMoveAfterAnOutageThatOnlyOneHaproxyHappenedToNotice() {
        History history = movedAfterOutage(Affinity.NONE, Role.BACKUP, 8.5);

        assertThat(SessionRules.changedWriter(history)).isEmpty();
    }

    @Test
    void aSessionThatIsLostDuringAQuickRestartIsAFinding() {
        History history = movedAfterOutage(Affinity.SOURCE_TABLE, Role.ACTIVE, 4);

        assertThat(SessionRules.lostSession(history)).isPresent();
    }

    @Test
    void aReloadMayEmptyAStickTable() {
        History history = movedAfterOutage(Affinity.SOURCE_TABLE, Role.ACTIVE, 4);
        history.round.reloads.add(new RoundLog.Span(21, 22));

        assertThat(SessionRules.lostSession(history)).isEmpty();
    }

    /** The first server is dead from second 20 on. Afterwards only our HAProxy sends the client to the second. */
    private static History movedAfterOutage(Affinity affinity, Role second, double seconds) {
        History history = history(affinity, second);
        history.changes.add(new History.Change(20, 0, Behaviour.DEAD));
        history.changes.add(new History.Change(20 + seconds, 0, Behaviour.HEALTHY));
        IntStream.range(0, 40)
                .forEach(at -> history.samples.add(new History.Sample(at, true, List.of(UP, UP), List.of(UP, UP))));
        history.requests.add(request(19, 0));
        history.requests.add(request(20 + seconds, 1));
        return history;
    }

    private static History history(Affinity affinity, Role second) {
        DrawnBackend backend = new DrawnBackend(
                0,
                false,
                true,
                "",
                affinity,
                WeightSource.FILE,
                new DrawnCheck(CheckForm.CONNECT, 2, 0, 5, 2),
                List.of(),
                List.of(new DrawnServer(1, Role.ACTIVE), new DrawnServer(1, second)));
        Story story = new Story(backend, Traffic.draw(new Dice(0), backend, false), List.of(), List.of(), List.of());
        return new History(new RoundLog(Scenario.draw(0, IntStream.empty()), List.of()), story);
    }

    private static History.Request request(double at, int ourServer) {
        return new History.Request(
                at,
                at + 0.1,
                new Traffic.PageRequest(1, Traffic.Page.USUAL),
                new Response(Outcome.SERVED, 0, false),
                new Response(Outcome.SERVED, ourServer, false));
    }
}
