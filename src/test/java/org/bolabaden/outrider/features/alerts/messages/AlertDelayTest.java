package org.bolabaden.outrider.features.alerts.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What three nodes send to a phone with the default delay. */
class AlertDelayTest {
    private static final Cause STOPPED = outage(CauseKind.GONE, "wiki");
    private static final Cause UPDATING = outage(CauseKind.UPDATING, "wiki").as(Condition.PLANNED, List.of());

    private final SharedPhone fleet = new SharedPhone(NotificationReceiver.Pace.DEFAULT);

    private static Cause outage(CauseKind kind, String site) {
        return Cause.ofOutage(kind, site, site + " is down", "why", "next", List.of(site))
                .began(Heard.START);
    }

    @Test
    void backupsOfAHundredSecondsAreSilentHoweverManyThereAre() {
        for (int backup = 0; backup < 5; backup++) {
            fleet.alder.logs(Event.error("primary_withheld").service("redis"));
            fleet.allSee(100, STOPPED, outage(CauseKind.VISIT, "shop"));
            fleet.alder.logs(Event.info("primary_offered").service("redis"));
            fleet.allSee(70);
        }

        assertThat(fleet.messages).isEmpty();
    }

    @Test
    void aRefusedCopyIsToldOnceAndWithoutTheDelay() {
        Cause refused = Cause.of(CauseKind.SECOND_COPY, "wiki birch", "a second copy is denied traffic", "why", "next")
                .began(Heard.START);

        fleet.allSee(15, refused);
        assertThat(fleet.messages).hasSize(1);
        fleet.allSee(600, refused);
        assertThat(fleet.messages).hasSize(1);
    }

    private static Cause lostRecords(String... sites) {
        return Cause.ofOutage(CauseKind.NAME, "lost_address 1", "no address in DNS", "why", "next", List.of(sites))
                .began(Heard.START);
    }

    @Test
    void theConfirmationOfALostRecordCountsTowardsTheTwoMinutes() {
        fleet.allSee(96, lostRecords("wiki"));
        fleet.allSee(600);
        assertThat(fleet.messages).isEmpty();

        fleet.allSee(107, lostRecords("wiki"));
        fleet.allSee(10);
        assertThat(fleet.titles()).containsExactly("alder: wiki is down");
    }

    @Test
    void aSiteThatFailsForAReasonThatWasReportedEarlierGetsItsOwnDelay() {
        fleet.allSee(200, lostRecords("wiki"));
        fleet.allSee(90, lostRecords("wiki", "shop"));
        fleet.allSee(200, lostRecords("wiki"));
        assertThat(fleet.titles()).containsExactly("alder: wiki is down");

        fleet.allSee(120, lostRecords("wiki", "shop"));
        assertThat(fleet.titles()).hasSize(2).last().asString().endsWith("shop is down");
    }

    @Test
    void anUpdateCountsTowardsTheTwoMinutes() {
        fleet.allSee(100, UPDATING);
        assertThat(fleet.messages).isEmpty();

        fleet.allSee(20, STOPPED);
        assertThat(fleet.titles()).containsExactly("alder: wiki is down");
    }

    @Test
    void aFaultOfAnEventIsReportedAfterTwoMinutes() {
        fleet.alder.logs(Event.error("primary_withheld").service("redis"));
        fleet.pass(121);

        assertThat(fleet.titles()).containsExactly("alder: redis: primary withheld");
    }

    @ParameterizedTest
    @CsvSource({"10,0", "25,1"})
    void aCrashIsReportedEarlyUnlessTheContainerIsStartedAgain(int seconds, int messages) {
        fleet.crashed = Set.of("wiki");
        fleet.allSee(seconds, STOPPED);
        assertThat(fleet.messages).hasSize(messages);

        fleet.crashed = Set.of();
        fleet.allSee(60, STOPPED);
        assertThat(fleet.messages).hasSize(messages);
    }

    @Test
    void aFlappingSiteIsOneIncidentThatEndsWhenItHasStayedUp() {
        for (int flap = 0; flap < 5; flap++) {
            fleet.allSee(50, flap % 2 == 0 ? STOPPED : UPDATING);
            fleet.allSee(25);
        }
        fleet.pass(90);
        assertThat(fleet.titles()).containsExactly("alder: wiki is still down after its update");

        fleet.pass(30);
        assertThat(fleet.messages)
                .map(NotificationTextFormatter::title)
                .containsExactly("alder: wiki is still down after its update", "alder: wiki is back, after 5 min");
    }

    @Test
    void aRestartReportsNoEndOfAFaultThatWasNeverReported() {
        fleet.allSee(40, STOPPED);
        fleet.alder.restart();
        fleet.allSee(600);

        assertThat(fleet.messages).isEmpty();
    }

    @Test
    void aRestartOfAllNodesLosesNoRecovery() {
        fleet.allSee(200, STOPPED);
        fleet.nodes.forEach(SharedPhone.Node::restart);
        fleet.allSee(600);

        assertThat(fleet.titles()).containsExactly("alder: wiki is down", "alder: wiki is back");
    }
}
