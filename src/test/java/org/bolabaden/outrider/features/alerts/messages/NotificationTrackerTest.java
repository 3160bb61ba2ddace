package org.bolabaden.outrider.features.alerts.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bolabaden.outrider.features.alerts.messages.Heard.down;
import static org.bolabaden.outrider.features.alerts.messages.Heard.filter;
import static org.bolabaden.outrider.features.alerts.messages.Heard.up;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Pace;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver.Selection;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Test;

class NotificationTrackerTest {
    private final Heard heard = new Heard(filter());

    @Test
    void whatComesWithinTheGroupsTimeIsOneMessage() {
        heard.hears(down("web", "node1:80")).after(4).hears(down("web", "node2:80"));

        assertThat(heard.after(5).told()).isEmpty();
        assertThat(heard.after(1).told().orElseThrow().lines())
                .extracting(NotificationLine::kind, line -> line.backend().orElseThrow())
                .containsExactly(
                        tuple(NotificationLine.Kind.BAD, "node1:80"), tuple(NotificationLine.Kind.BAD, "node2:80"));
        assertThat(heard.tracker().due(heard.now())).contains(heard.now().plus(Duration.ofHours(4)));
    }

    @Test
    void aFaultIsToldOnceHoweverOftenItIsReported() {
        heard.hears(down("web", "node1:80")).next();

        heard.after(60).hears(down("web", "node1:80"));

        assertThat(heard.after(60).told()).isEmpty();
    }

    @Test
    void theEndOfWhatWasToldIsTold() {
        heard.hears(down("web", "node1:80")).next();

        heard.after(60).hears(up("web", "node1:80"));

        NotificationLine line = heard.next().lines().getFirst();
        assertThat(line.kind()).isEqualTo(NotificationLine.Kind.OVER);
        assertThat(line.event()).isEqualTo("backend_down");
        assertThat(line.lasted()).contains(Duration.ofSeconds(70));
        assertThat(heard.tracker().due(heard.now())).isEmpty();
    }

    @Test
    void aForgottenServiceEndsAllItsFaultsAndNoneAsRecovered() {
        heard.hears(down("web", "node1:80"))
                .hears(Event.warn("route_lost").service("web"))
                .next();

        heard.after(60).hears(Event.info("route_forgotten").service("web").reason("it is not back"));

        NotificationMessage message = heard.next();
        assertThat(message.lines())
                .extracting(NotificationLine::kind)
                .containsExactly(NotificationLine.Kind.FORGOTTEN, NotificationLine.Kind.FORGOTTEN);
        assertThat(NotificationTextFormatter.lines(message))
                .contains("– web: route lost alert closed without recovery after 70 s: it is not back");
        assertThat(heard.tracker().due(heard.now())).isEmpty();
    }

    @Test
    void aServiceThatIsRemovedBeforeItsFaultWasToldLeavesNoTrace() {
        for (int times = 0; times < 3; times++) {
            heard.hears(down("web", "node1:80"))
                    .after(2)
                    .hears(Event.info("route_removed").service("web"));
        }

        assertThat(heard.tracker().due(heard.now())).isEmpty();
        assertThat(heard.hears(down("shop", "node1:80")).next().lines()).hasSize(1);
    }

    @Test
    void aLostNameDoesNotEndBecauseTheRegistryLacksIt() {
        heard.hears(Event.warn("route_lost").service("web")).next();

        heard.tracker().retain(_ -> false, heard.now());

        assertThat(heard.after(60).told()).isEmpty();
    }

    @Test
    void aClockThatWasPutBackDelaysNoMessage() {
        heard.hears(down("web", "node1:80"));
        Instant before = heard.now().minus(Duration.ofDays(1));

        assertThat(heard.tracker().due(before)).contains(before);
    }

    @Test
    void theEndOfWhatWasNotToldIsNot() {
        heard.hears(up("web", "node1:80"));

        assertThat(heard.tracker().due(heard.now())).isEmpty();
    }

    @Test
    void whatIsOverBeforeItIsToldIsWorthNoMessage() {
        heard.hears(down("web", "node1:80")).after(3).hears(up("web", "node1:80"));

        assertThat(heard.tracker().due(heard.now())).isEmpty();
    }

    @Test
    void whatIsOverBeforeItIsToldHasALineInTheNextMessage() {
        heard.hears(down("web", "node1:80")).after(3).hears(up("web", "node1:80"));
        heard.after(60).hears(down("web", "node2:80"));

        assertThat(heard.next().lines())
                .extracting(NotificationLine::kind)
                .containsExactly(NotificationLine.Kind.BAD, NotificationLine.Kind.BRIEF);
    }

    @Test
    void whatComesAndGoesThreeTimesIsTold() {
        for (int i = 0; i < 3; i++) {
            heard.hears(down("web", "node1:80"))
                    .after(3)
                    .hears(up("web", "node1:80"))
                    .after(3);
        }

        assertThat(heard.next().lines())
                .extracting(NotificationLine::kind, NotificationLine::times)
                .containsExactly(tuple(NotificationLine.Kind.BRIEF, 3));
    }

    @Test
    void anEndThatDidNotLastChangesNothingForWhoWasTold() {
        heard.hears(down("web", "node1:80")).next();

        heard.after(60).hears(up("web", "node1:80")).after(5).hears(down("web", "node1:80"));

        assertThat(heard.after(60).told()).isEmpty();
        assertThat(heard.hears(up("web", "node1:80")).next().lines().getFirst().lasted())
                .contains(Duration.ofSeconds(135));
    }

    @Test
    void whatIsStillBadIsToldAgain() {
        heard.hears(down("web", "node1:80")).next();

        assertThat(heard.after(Duration.ofHours(4)).told().orElseThrow().lines())
                .extracting(NotificationLine::kind)
                .containsExactly(NotificationLine.Kind.STILL);
        assertThat(heard.after(Duration.ofHours(3)).told()).isEmpty();
        assertThat(heard.after(Duration.ofHours(1)).told()).isPresent();
    }

    @Test
    void withoutRepetitionItIsNot() {
        Heard quiet = new Heard(new ReceiverEventFilter(
                "phone", Selection.DEFAULT, new Pace(Duration.ZERO, Duration.ofSeconds(10), Duration.ZERO, 20), false));
        quiet.hears(down("web", "node1:80")).next();

        assertThat(quiet.tracker().due(quiet.now())).isEmpty();
    }

    @Test
    void whatGetsWorseIsToldAgain() {
        heard.hears(Event.warn("registry_held").reason("half is gone")).next();

        heard.hears(Event.error("registry_rejected").reason("services.yaml:1:1: broken"));

        assertThat(heard.next().lines())
                .extracting(NotificationLine::kind, NotificationLine::event)
                .containsExactly(tuple(NotificationLine.Kind.BAD, "registry_rejected"));
    }

    @Test
    void mutedEventsAreNotToldEvenToWhoHearsEverything() {
        Heard all = new Heard(filter(Event.Level.INFO, Set.of(), Set.of()));

        all.hears(down("web", "node1:80").muted("maintenance"));
        assertThat(all.tracker().due(all.now())).isEmpty();

        assertThat(all.hears(down("web", "node1:80")).next().lines()).hasSize(1);
        assertThat(all.hears(up("web", "node1:80").muted("maintenance")).next().lines())
                .extracting(NotificationLine::kind)
                .containsExactly(NotificationLine.Kind.OVER);
    }

    @Test
    void theFiltersDecideWhatIsToldAndTheEndFollows() {
        Heard some = new Heard(filter(Event.Level.WARN, Set.of("backend_down"), Set.of("web")));

        some.hears(down("db", "node1:80"))
                .hears(Event.error("haproxy_down"))
                .hears(Event.warn("panic").service("web"));
        assertThat(some.tracker().due(some.now())).isEmpty();

        some.hears(down("web", "node1:80")).next();
        assertThat(some.hears(up("web", "node1:80")).next().lines()).hasSize(1);
    }

    @Test
    void aFailoverIsAnEventToWhoHearsEverythingAndTheEndOfAGapToAll() {
        Event offered = Event.info("primary_offered").service("redis").backend("node2:6379");
        Heard all = new Heard(filter(Event.Level.INFO, Set.of(), Set.of()));

        assertThat(all.hears(offered).next().lines())
                .extracting(NotificationLine::kind)
                .containsExactly(NotificationLine.Kind.NEWS);
        assertThat(heard.hears(offered).tracker().due(heard.now())).isEmpty();

        heard.hears(Event.warn("primary_withheld").service("redis")).next();
        assertThat(heard.hears(offered).next().lines())
                .extracting(NotificationLine::kind)
                .containsExactly(NotificationLine.Kind.OVER);
    }

    @Test
    void outputsAreToldApartByTheirFiles() {
        heard.hears(Event.error("output_rejected").about("/etc/a.cfg").reason("/etc/a.cfg: no good"))
                .hears(Event.error("output_rejected").about("/etc/b.cfg").reason("/etc/b.cfg: no good"))
                .next();

        heard.hears(Event.info("output_written").about("/etc/a.cfg").reason("/etc/a.cfg: 2 servers"));

        NotificationMessage message = heard.next();
        assertThat(message.lines()).extracting(NotificationLine::kind).containsExactly(NotificationLine.Kind.OVER);
        assertThat(message.open()).isEqualTo(1);
    }

    @Test
    void troubleWithHimselfIsNotToldToHim() {
        heard.hears(Event.warn("notification_failed").backend("phone"));
        assertThat(heard.tracker().due(heard.now())).isEmpty();

        heard.hears(Event.warn("notification_failed").backend("mail"));
        assertThat(heard.tracker().due(heard.now())).isPresent();
    }

    @Test
    void aMessageThatDidNotArriveIsToldAsThingsAreLater() {
        heard.hears(down("web", "node1:80")).hears(down("web", "node2:80")).after(10);
        heard.tracker().message(heard.now());

        heard.after(60).hears(up("web", "node1:80"));

        assertThat(heard.told().orElseThrow().lines())
                .extracting(NotificationLine::kind, line -> line.backend().orElseThrow())
                .containsExactly(
                        tuple(NotificationLine.Kind.BAD, "node2:80"), tuple(NotificationLine.Kind.BRIEF, "node1:80"));
    }

    @Test
    void whatIsNoLongerListedHasNoTroubles() {
        heard.hears(down("web", "node1:80")).hears(down("db", "node1:80")).next();

        NotificationTracker.Listed db = new NotificationTracker.Listed(Optional.of("db"), Optional.of("node1:80"));
        heard.tracker().retain(db::equals, heard.now());

        assertThat(heard.next().lines())
                .extracting(line -> line.service().orElseThrow(), NotificationLine::kind)
                .containsExactly(tuple("web", NotificationLine.Kind.OVER));
    }

    @Test
    void beyondTheLimitOneMessageTellsTheSum() {
        Heard strict = new Heard(new ReceiverEventFilter(
                "phone", Selection.DEFAULT, new Pace(Duration.ZERO, Duration.ofSeconds(10), Duration.ZERO, 4), false));
        strict.hears(down("web", "node1:80")).next();
        strict.hears(down("web", "node2:80")).next();

        strict.hears(down("web", "node3:80")).after(20);
        assertThat(strict.told()).isEmpty();
        strict.hears(up("web", "node2:80")).hears(down("web", "node4:80"));

        NotificationMessage sum = strict.next();
        assertThat(sum.lines())
                .extracting(NotificationLine::kind)
                .containsExactly(NotificationLine.Kind.BAD, NotificationLine.Kind.BAD, NotificationLine.Kind.OVER);
        assertThat(sum.heldBack()).isPresent();
        assertThat(strict.now()).isAfter(Heard.START.plus(Duration.ofMinutes(20)));
    }

    @Test
    void anEventThatComesAgainIsOneLineWithACount() {
        heard.hears(Event.warn("haproxy_drift").service("web").backend("node1:80"))
                .hears(Event.warn("haproxy_drift").service("web").backend("node1:80"));

        assertThat(heard.next().lines())
                .extracting(NotificationLine::kind, NotificationLine::times)
                .containsExactly(tuple(NotificationLine.Kind.NEWS, 2));
        assertThat(heard.tracker().due(heard.now())).isEmpty();
    }

    @Test
    void howManyEventsWereMissedIsTold() {
        heard.tracker().missed(17, heard.now());

        assertThat(heard.next().missed()).isEqualTo(17);
        assertThat(heard.tracker().due(heard.now())).isEmpty();
    }
}
