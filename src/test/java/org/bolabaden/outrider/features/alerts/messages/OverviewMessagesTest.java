package org.bolabaden.outrider.features.alerts.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.report.overview.CrashLoops;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.RedeployAlertSuppression;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Test;

/** From a sequence of overviews to what a receiver gets. */
class OverviewMessagesTest {
    private final List<NotificationMessage> sent = new ArrayList<>();
    private Heard heard = new Heard(Heard.filter(Event.Level.ERROR, Set.of(), Set.of()));
    private CrashLoops loops = CrashLoops.NONE;
    private final List<String> headlines = new ArrayList<>();
    private Set<String> muted = Set.of();

    private static OverviewInput.OfService site(String name, String node, boolean up) {
        OverviewInput.OfBackend backend = new OverviewInput.OfBackend(
                node + ":80",
                node,
                up ? BackendVerdict.Status.UP : BackendVerdict.Status.DOWN,
                up,
                false,
                false,
                Heard.START,
                "refused");
        return new OverviewInput.OfService(name, true, List.of(backend), List.of(), Optional.empty(), Optional.empty());
    }

    private static Overview overview(
            OverviewInput.Contact birch, List<Cause> noted, OverviewInput.OfService... services) {
        return Overview.of(input(birch, noted, services));
    }

    private static OverviewInput input(
            OverviewInput.Contact birch, List<Cause> noted, OverviewInput.OfService... services) {
        return new OverviewInput(
                Heard.START,
                List.of(
                        new OverviewInput.OfNode(
                                "alder", OverviewInput.Contact.ANSWERS, Heard.START, "", Map.of(), false),
                        new OverviewInput.OfNode("birch", birch, Heard.START, "timeout", Map.of(), false)),
                List.of(services),
                List.of(),
                Optional.empty(),
                noted,
                List.of());
    }

    private static Overview wiki(boolean up, Cause... noted) {
        return overview(OverviewInput.Contact.ANSWERS, List.of(noted), site("wiki", "alder", up));
    }

    private void lasts(int seconds, Overview overview) {
        for (int second = 0; second < seconds; second++) {
            loops = loops.after(overview, heard.now());
            Overview published = loops.addedTo(overview);
            headlines.add(published.headline());
            var _ = heard.tracker().onAlerts(new FiringAlerts(published, muted::contains), heard.now());
            heard.told().ifPresent(sent::add);
            heard.after(1);
        }
    }

    private List<String> titles() {
        return sent.stream()
                .map(NotificationTextFormatter::title)
                .map(title -> title.replace("node1: ", ""))
                .toList();
    }

    @Test
    void anOutageIsOneFaultWhileItsCauseChanges() {
        lasts(11, wiki(false));
        assertThat(NotificationTextFormatter.lines(sent.getFirst()).getFirst())
                .startsWith("✖ wiki is down: no healthy backend: alder:80: refused → Look at");

        lasts(
                29,
                wiki(
                        false,
                        Cause.ofOutage(CauseKind.GONE, "wiki", "wiki is down", "exited", "Start it.", List.of("wiki"))
                                .began(Heard.START)));
        lasts(60, wiki(true));

        assertThat(titles()).containsExactly("wiki is down", "wiki is back, after 40 s");
    }

    private static Overview unverifiedWiki() {
        Overview well = wiki(true);
        return new Overview(
                Condition.UNKNOWN,
                "wiki is not verified",
                List.of(),
                Map.of("wiki", Condition.UNKNOWN),
                well.nodes(),
                List.of("wiki"),
                Set.of(),
                RedeployAlertSuppression.NONE,
                Set.of());
    }

    @Test
    void anOutageThatARequestHasShownEndsOnlyWhenTheSiteIsSeenToServe() {
        Cause failed = Cause.ofOutage(CauseKind.VISIT, "wiki", "wiki fails", "502", "", List.of("wiki"))
                .began(Heard.START);
        lasts(20, wiki(true, failed));
        lasts(100, unverifiedWiki());
        assertThat(titles()).containsExactly("wiki is down");

        lasts(20, wiki(true));
        assertThat(titles()).containsExactly("wiki is down", "wiki is back, after 2 min");
    }

    @Test
    void theChecksEndTheirOwnOutageOfASiteThatCannotBeVerified() {
        lasts(20, wiki(false));
        lasts(20, unverifiedWiki());

        assertThat(titles()).containsExactly("wiki is down", "wiki is back, after 20 s");
    }

    @Test
    void aDeadNodeIsOneMessageThatNamesItsSites() {
        lasts(
                30,
                overview(
                        OverviewInput.Contact.SILENT,
                        List.of(),
                        site("shop", "birch", false),
                        site("wiki", "birch", false)));
        lasts(
                30,
                overview(
                        OverviewInput.Contact.ANSWERS,
                        List.of(),
                        site("shop", "birch", true),
                        site("wiki", "birch", true)));

        assertThat(titles())
                .containsExactly(
                        "birch does not answer; shop and wiki are down",
                        "birch is back, after 30 s; shop and wiki are back, after 30 s");
    }

    @Test
    void theCauseOfSeveralSitesIsSaidOnce() {
        lasts(
                30,
                overview(
                        OverviewInput.Contact.SILENT,
                        List.of(),
                        site("shop", "birch", false),
                        site("wiki", "birch", false)));

        assertThat(NotificationTextFormatter.lines(sent.getFirst()))
                .hasSize(3)
                .endsWith("✖ shop is down", "✖ wiki is down");
    }

    @Test
    void anApplicationThatFailsOnAllNodesBlamesNoNode() {
        lasts(
                30,
                overview(
                        OverviewInput.Contact.ANSWERS,
                        List.of(),
                        copy("api", false, false),
                        copy("admin", false, false)));

        assertThat(titles()).containsExactly("admin and api are down");
        assertThat(NotificationTextFormatter.body(sent.getFirst(), 2_000)).doesNotContain("Docker");
    }

    @Test
    void nodesThatAnswerAreNotCalledDownTogether() {
        lasts(
                30,
                overview(
                        OverviewInput.Contact.ANSWERS,
                        List.of(),
                        site("a", "alder", false),
                        site("b", "alder", false),
                        site("c", "birch", false),
                        site("d", "birch", false)));

        assertThat(titles())
                .singleElement()
                .asString()
                .startsWith("all backends on alder are down; all backends on birch are down; ");
    }

    @Test
    void aRecoveryNamesWhatWasReported() {
        Overview hung = overview(OverviewInput.Contact.SILENT, List.of(), site("wiki", "alder", true));
        lasts(40, hung);
        lasts(30, wiki(true));
        lasts(30, overview(OverviewInput.Contact.SILENT, List.of(), copy("wiki", true, false)));
        lasts(10, hung);
        lasts(30, wiki(true));

        assertThat(titles())
                .containsExactly(
                        "Outrider on birch does not answer",
                        "Outrider on birch answers again, after 40 s",
                        "birch does not answer",
                        "birch is back, after 40 s");
    }

    @Test
    void aSiteThatOtherNodesServeFailsOnlyForTheClientsOfADeadProxy() {
        Function<OverviewInput.OfService, OverviewInput.OfService> behindIt = site -> new OverviewInput.OfService(
                site.name(), true, site.backends(), List.of(), Optional.empty(), Optional.of(OverviewInput.TRAEFIK));
        OverviewInput usual = input(OverviewInput.Contact.ANSWERS, List.of());
        OverviewInput.OfNode alder = new OverviewInput.OfNode(
                "alder",
                OverviewInput.Contact.ANSWERS,
                Heard.START,
                "",
                Map.of(OverviewInput.TRAEFIK, "refused"),
                false);

        lasts(
                30,
                Overview.of(new OverviewInput(
                        Heard.START,
                        List.of(alder, usual.nodes().getLast()),
                        Stream.of(site("wiki", "alder", false), site("shop", "birch", true))
                                .map(behindIt)
                                .toList(),
                        List.of(),
                        Optional.empty(),
                        List.of(),
                        List.of())));

        assertThat(titles())
                .containsExactly("Traefik on alder is down; shop fails only for the clients of alder; wiki is down");
    }

    @Test
    void anUpdateThatOutlastsTheDelayIsCalledDownOnce() {
        Cause updating = Cause.ofService(CauseKind.UPDATING, "wiki", "wiki is updating", "it is not healthy", "")
                .as(Condition.PLANNED)
                .began(Heard.START);

        assertThat(new FiringAlerts(wiki(true, updating), _ -> false)
                        .withUpdates()
                        .firing()
                        .values())
                .extracting(
                        alert -> alert.title() + ": " + alert.asEvent().reason().orElseThrow())
                .containsExactly("wiki is still down after its update: it is not healthy");
    }

    @Test
    void aSilentNodeWithoutBackendsIsReportedButARestartOfItsOutriderIsNot() {
        Overview silent = overview(OverviewInput.Contact.SILENT, List.of(), site("wiki", "alder", true));
        lasts(15, silent);
        lasts(60, wiki(true));
        assertThat(sent).isEmpty();

        lasts(21, silent);
        assertThat(titles()).containsExactly("Outrider on birch does not answer");
    }

    @Test
    void aCauseOfAnyKindHasABeginningAndAnEnd() {
        heard = new Heard(Heard.filter());
        lasts(
                20,
                wiki(
                        true,
                        Cause.of(CauseKind.OTHER, "", "the disk is slow", "why", "next")
                                .began(Heard.START)));
        lasts(20, wiki(true));

        assertThat(titles()).containsExactly("the disk is slow", "resolved after 20 s: the disk is slow");
    }

    @Test
    void theLevelErrorHasTheFaultsByWhichClientsFail() {
        lasts(
                20,
                wiki(
                        true,
                        Cause.of(CauseKind.DNS, "", "a record is stale", "", "").began(Heard.START),
                        Cause.ofService(CauseKind.REPLICA, "wiki", "writes go to a replica", "", "")
                                .began(Heard.START)));

        assertThat(sent.getFirst().lines()).hasSize(1);
        assertThat(titles()).containsExactly("writes go to a replica");
    }

    @Test
    void aFaultIsNotOverBecauseItsServiceIsDownNow() {
        heard = new Heard(Heard.filter());
        lasts(
                20,
                wiki(
                        true,
                        Cause.ofService(CauseKind.CRASHED, "wiki", "a copy has failed", "", "")
                                .began(Heard.START)));
        lasts(60, wiki(false));

        assertThat(sent)
                .flatExtracting(NotificationMessage::lines)
                .extracting(NotificationLine::kind)
                .containsExactly(NotificationLine.Kind.BAD, NotificationLine.Kind.BAD);
    }

    @Test
    void anOutageThatEndsDuringARestartIsReportedAsOver() {
        heard.tracker().resume(wiki(false).causes(), heard.now());
        lasts(120, wiki(true));

        assertThat(titles()).singleElement().asString().startsWith("wiki is back");
    }

    @Test
    void anOutageThatOutlastsARestartEndsOnce() {
        heard.tracker().resume(wiki(false).causes(), heard.now());
        lasts(15, wiki(false));
        lasts(120, wiki(true));

        assertThat(titles()).containsExactly("wiki is down", "wiki is back, after 15 s");
    }

    @Test
    void quickUpdatesSendNothing() {
        for (int update = 0; update < 10; update++) {
            lasts(3, wiki(false));
            lasts(60, wiki(true));
        }

        assertThat(sent).isEmpty();
    }

    @Test
    void aCrashLoopHasOneHeadlineAndOneMessageAtEachEnd() {
        heard = new Heard(Heard.filter());
        for (int crash = 0; crash < 30; crash++) {
            heard.hears(Heard.down("wiki", "alder:80"));
            lasts(3, wiki(false));
            heard.hears(Heard.up("wiki", "alder:80"));
            lasts(4, wiki(true));
        }
        assertThat(headlines.subList(14, headlines.size())).containsOnly("wiki keeps going down");
        assertThat(sent).singleElement().satisfies(only -> assertThat(only.at()).isBefore(Heard.START.plusSeconds(30)));

        lasts(60, wiki(true));
        assertThat(titles())
                .hasSize(2)
                .startsWith("wiki is down")
                .last()
                .asString()
                .startsWith("wiki is back");
        assertThat(headlines.getLast()).isEqualTo("All is well");
    }

    @Test
    void anOutageDoesNotWaitForTheLimitAndCannotFloodTheReceiver() {
        for (int lesser = 0; lesser < 12; lesser++) {
            heard.hears(Event.error("primary_lost_data"));
            lasts(11, wiki(true));
        }
        sent.clear();

        lasts(11, wiki(false));
        assertThat(titles()).containsExactly("wiki is down");

        for (int again = 0; again < 60; again++) {
            lasts(40, wiki(true));
            lasts(20, wiki(false));
        }
        assertThat(sent).hasSizeLessThanOrEqualTo(21);
    }

    @Test
    void aMutedOutageIsReportedWhenItOutlastsItsWindow() {
        muted = Set.of("wiki");
        lasts(60, wiki(false));
        assertThat(sent).isEmpty();

        muted = Set.of();
        lasts(11, wiki(false));
        assertThat(titles()).containsExactly("wiki is down");
    }

    @Test
    void aSiteThatIsRemovedHasNotRecovered() {
        lasts(20, wiki(false));
        lasts(20, overview(OverviewInput.Contact.ANSWERS, List.of()));

        assertThat(titles())
                .containsExactly(
                        "wiki is down", "wiki is removed or in maintenance (not recovered); alert closed after 20 s");
    }

    @Test
    void aReceiverThatSelectsEventsGetsNothingElse() {
        heard = new Heard(Heard.filter(Event.Level.WARN, Set.of("backend_down"), Set.of()));
        lasts(60, wiki(false));

        assertThat(sent).isEmpty();
    }

    @Test
    void theTextLeavesOutTheEventsOfAnOutageAndTheWebhookKeepsThem() {
        heard = new Heard(Heard.filter()).hears(Heard.down("wiki", "alder:80"));
        lasts(11, wiki(false));

        assertThat(NotificationTextFormatter.lines(sent.getFirst())).hasSize(1);
        assertThat(WebhookBody.of(sent.getFirst())).contains("site_down", "backend_down");
        assertThat(AlertmanagerBody.of(sent.getFirst(), Duration.ZERO))
                .contains("outrider_site_down", "outrider_backend");
    }

    /**
     * Shop and wiki have a container on alder, which is up or not, and each one on birch that has the given state. Both
     * are being updated.
     */
    private static Overview copies(
            boolean onAlder, boolean shopOnBirch, boolean wikiOnBirch, OverviewInput.Contact birch) {
        OverviewInput input =
                input(birch, List.of(), copy("shop", onAlder, shopOnBirch), copy("wiki", onAlder, wikiOnBirch));
        Overview overview = Overview.of(input);
        return overview.allowing(
                RedeployAlertSuppression.of(input, overview, Set.of("shop", "wiki"), Set.of("shop", "wiki")));
    }

    private static OverviewInput.OfService copy(String name, boolean onAlder, boolean onBirch) {
        return new OverviewInput.OfService(
                name,
                true,
                List.of(
                        site(name, "alder", onAlder).backends().getFirst(),
                        site(name, "birch", onBirch).backends().getFirst()),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    private void wikiFailsOnBirch(int seconds, boolean shopToo) {
        lasts(20, copies(true, true, true, OverviewInput.Contact.ANSWERS));
        heard.hears(Heard.down("wiki", "birch:80"));
        lasts(seconds, copies(true, !shopToo, false, OverviewInput.Contact.ANSWERS));
    }

    @Test
    void slowUpdatesOfACopyOrOfAllContainersOfANodeSendNothing() {
        heard = new Heard(Heard.filter());
        for (int update = 0; update < 8; update++) {
            wikiFailsOnBirch(90, update % 2 == 0);
            heard.hears(Heard.up("wiki", "birch:80"));
        }
        wikiFailsOnBirch(12, false);
        heard.hears(Event.info("backend_absent").service("wiki").backend("birch:80"));
        lasts(600, copies(true, true, true, OverviewInput.Contact.ANSWERS));

        assertThat(sent).isEmpty();
    }

    @Test
    void aCopyThatDoesNotComeBackIsOneMessage() {
        heard = new Heard(Heard.filter());
        wikiFailsOnBirch(130, false);

        assertThat(sent).hasSize(1);
        assertThat(WebhookBody.of(sent.getFirst()))
                .contains("backend_down", "fault")
                .doesNotContain("held_back_s");
    }

    @Test
    void anOutageDuringAnUpdateDoesNotWait() {
        wikiFailsOnBirch(20, false);
        lasts(11, copies(false, true, false, OverviewInput.Contact.ANSWERS));

        assertThat(titles()).containsExactly("all backends on alder are down; wiki is down");
    }

    @Test
    void aDeadNodeDoesNotWaitAlthoughCopiesServe() {
        lasts(11, copies(true, false, false, OverviewInput.Contact.SILENT));

        assertThat(titles()).containsExactly("birch does not answer");
    }
}
