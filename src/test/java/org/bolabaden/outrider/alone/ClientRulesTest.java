package org.bolabaden.outrider.alone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.bolabaden.outrider.alone.DrawnServer.Role;
import org.junit.jupiter.api.Test;

/** A documented harm is no finding, but a longer or another harm in the same situation is one. */
class ClientRulesTest {
    private static final ServerRow UP = new ServerRow(true, false, false, false, true, 10, 10);
    private static final ServerRow DOWN = new ServerRow(false, false, false, false, true, 10, 10);
    private static final Response SERVED = new Response(Outcome.SERVED, 0, false);
    private static final Response SLOW = new Response(Outcome.SLOW, 1, false);
    private static final Response RATE_LIMITED = new Response(Outcome.FAILED, -1, true);

    @Test
    void aSlowPeerMayServeWhileARestartedServerWaitsForItsRise() {
        History history = restartedAndOutUntil(26);
        history.changes.addFirst(new History.Change(10, 1, Behaviour.SLOW));
        respond(history, 21, 26, SLOW);

        assertThat(ClientRules.worse(history, Outcome.SLOW)).isEmpty();
        assertThat(ClientRules.documentedHarm(history))
                .hasValueSatisfying(harm -> assertThat(harm).contains("RISE_AFTER_A_MISSED_RESTART=50"));
    }

    @Test
    void aRestartedServerThatStaysOutPastItsRiseIsAFinding() {
        History history = restartedAndOutUntil(35);
        history.changes.addFirst(new History.Change(10, 1, Behaviour.SLOW));
        respond(history, 21, 35, SLOW);

        assertThat(ClientRules.worse(history, Outcome.SLOW)).isPresent();
    }

    @Test
    void failuresBesideAHealthyPeerAreAFindingDuringTheRise() {
        History history = restartedAndOutUntil(26);
        respond(history, 21, 26, Response.NONE);

        assertThat(ClientRules.worse(history, Outcome.FAILED)).isPresent();
    }

    @Test
    void aRateLimitMayRefuseAShiftForSomeSeconds() {
        History history = shiftedUntil(28, 0);
        respond(history, 21, 29, RATE_LIMITED);

        assertThat(ClientRules.worse(history, Outcome.FAILED)).isEmpty();
        assertThat(ClientRules.documentedHarm(history))
                .hasValueSatisfying(harm -> assertThat(harm).contains("REFUSED_SHIFT=80"));
    }

    @Test
    void halfAMinuteOfRefusalsIsAFindingUnlessManyPagesAreMissing() {
        History fewMissing = shiftedUntil(50, 3);
        History manyMissing = shiftedUntil(50, 15);
        respond(fewMissing, 21, 50, RATE_LIMITED);
        respond(manyMissing, 21, 50, RATE_LIMITED);

        assertThat(ClientRules.worse(fewMissing, Outcome.FAILED)).isPresent();
        assertThat(ClientRules.worse(manyMissing, Outcome.FAILED)).isEmpty();
    }

    @Test
    void otherFailuresDuringAShiftAreAFinding() {
        History history = shiftedUntil(28, 0);
        respond(history, 21, 28, Response.NONE);

        assertThat(ClientRules.worse(history, Outcome.FAILED)).isPresent();
    }

    @Test
    void refusalsAfterTheShiftHasEndedAreAFinding() {
        History history = shiftedUntil(22, 0);
        respond(history, 25, 29, RATE_LIMITED);

        assertThat(ClientRules.worse(history, Outcome.FAILED)).isPresent();
    }

    /** The first server is dead for second 20, which only Outrider notices. Its rise takes up to seven seconds. */
    private static History restartedAndOutUntil(int second) {
        History history = history(0, DOWN, second);
        history.changes.add(new History.Change(20, 0, Behaviour.DEAD));
        history.changes.add(new History.Change(21, 0, Behaviour.HEALTHY));
        return history;
    }

    private static History shiftedUntil(int second, int missingPercent) {
        return history(missingPercent, UP.withWeight(2), second);
    }

    /** From second 20 until that second, our HAProxy has that row for the first of two servers. */
    private static History history(int missingPercent, ServerRow first, int until) {
        DrawnBackend backend = new DrawnBackend(
                0,
                true,
                false,
                "",
                Affinity.NONE,
                WeightSource.FILE,
                new DrawnCheck(CheckForm.GET, 2, 0, 5, 2),
                List.of(),
                List.of(new DrawnServer(10, Role.ACTIVE), new DrawnServer(10, Role.ACTIVE)));
        Traffic traffic = new Traffic(0, 10, missingPercent, 0, -1, 0, new RateLimit(6, 429));
        Story story = new Story(backend, traffic, List.of(), List.of(), List.of());
        History history = new History(new RoundLog(Scenario.draw(1, IntStream.empty()), List.of()), story);
        IntStream.range(0, 60)
                .forEach(at -> history.samples.add(new History.Sample(
                        at, true, List.of(UP, UP), List.of(at >= 20 && at <= until ? first : UP, UP))));
        return history;
    }

    /** Adds ten requests a second that HAProxy alone serves. */
    private static void respond(History history, int from, int to, Response ours) {
        IntStream.range(from * 10, to * 10)
                .mapToDouble(tenth -> tenth / 10.0)
                .forEach(at -> history.requests.add(new History.Request(
                        at, at + 0.1, new Traffic.PageRequest(1, Traffic.Page.USUAL), SERVED, ours)));
    }
}
