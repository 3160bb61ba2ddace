package org.bolabaden.outrider.core.report.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.EventMutingRules;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.plan.Situation;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.features.fleet.docker.ContainerUpdateAnnouncement;
import org.bolabaden.outrider.features.fleet.docker.ContainerUpdatePhase;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedName;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedNames;
import org.bolabaden.outrider.features.fleet.traefik.PlannedProxyFiles;
import org.bolabaden.outrider.features.redeploy.RedeployGraceTimers;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The evidence decides, with every finder switched off. The site's checks pass throughout. */
class OverviewEvaluatorTest {

    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
    private static final Backend BACKEND = Situation.peer("birch");
    private static final Plan PLAN = new Situation().up(BACKEND).decide().plan();

    private static PathObservation way(String name, Result result) {
        return new PathObservation(
                name,
                name,
                result,
                RequestPathStep.CONTAINER,
                "GET / is answered with 502",
                "Write a line.",
                "Requests go to birch:80");
    }

    private static Overview judge(NodeState state) {
        return Overview.of(state, Set.of());
    }

    private static NodeState state(Plan plan, PathObservation... ways) {
        return new NodeState(
                NOW,
                plan,
                Map.of(BACKEND.id(), BackendHealth.adopted(NOW, InetAddress.getLoopbackAddress())),
                BackendsReceivingTraffic.SILENT,
                EventMutingRules.planned(new Registry("1", Map.of(), Map.of(), false), Drains.NONE, false, NOW),
                List.of(new OverviewInput.OfNode("alder", OverviewInput.Contact.ANSWERS, NOW, "", Map.of(), false)),
                Optional.empty(),
                Map.of(),
                List.of(),
                LocalProxyObservations.of(List.of(ways)),
                new DiagnosedCauses(List.of(), List.of(), Map.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "ANSWERED,WELL,true",
        "SPARED,WELL,true",
        "PENDING,UNKNOWN,true",
        "UNVERIFIED,UNKNOWN,true",
        "PARTLY_FAILED,TROUBLE,true",
        "FAILED,DOWN,false"
    })
    void theWayDecidesAndOnlyAFailureChangesTheExitCode(Result seen, Condition expected, boolean ok) {
        Overview overview = judge(state(PLAN, way("site", seen)));

        assertThat(overview.condition()).isEqualTo(expected);
        assertThat(overview.services()).containsEntry("site", expected);
        assertThat(overview.isOk()).isEqualTo(ok);
    }

    @Test
    void theCauseOfASiteWithoutBackendsBeginsWithItsRequestPath() {
        ServicePlan site = PLAN.services().get(BACKEND.id().service());
        ServicePlan empty = new ServicePlan(site.service(), List.of(), Optional.empty(), Map.of(), false);

        Overview overview =
                judge(state(new Plan(1, Map.of(BACKEND.id().service(), empty)), way("site", Result.PENDING)));

        assertThat(overview.causes()).extracting(Cause::why).containsExactly("Requests go to birch:80");
    }

    @Test
    void thePlanAloneMakesNoSiteWellButCountsForItsUptime() {
        Overview overview = judge(state(PLAN));

        assertThat(overview.headline()).isEqualTo("All checks pass; site is not verified yet");
        assertThat(overview.byChecks().services()).containsEntry("site", Condition.WELL);
    }

    /** HAProxy has moved the server, has it as a backup behind a new one, or has it without a weight. */
    @ParameterizedTest
    @CsvSource({",UNKNOWN", "1,UNKNOWN", "0,DOWN"})
    void aFollowedBackendIsNotDownWhileHaproxyIsAheadOfThePlan(Integer weight, Condition expected) {
        Backend followed = new Backend(
                BACKEND.id(),
                BACKEND.node(),
                BACKEND.address(),
                false,
                BACKEND.weight(),
                BACKEND.url(),
                BACKEND.backendTls(),
                BACKEND.check(),
                BACKEND.protocol(),
                Optional.of(new FollowedServer("site", "s0", false, false, false, FollowedServer.Checking.REGULARLY)));
        NodeState planned = state(new Situation().up(followed).decide().plan(), way("site", Result.ANSWERED));
        BackendsReceivingTraffic moved = _ -> new BackendsReceivingTraffic.Served(Map.of(
                BACKEND.id(),
                new BackendsReceivingTraffic.Server(
                        false,
                        Optional.empty(),
                        Optional.ofNullable(weight).map(now -> new BackendsReceivingTraffic.Weights(now, 1)),
                        false)));

        Overview overview = judge(new NodeState(
                NOW,
                planned.plan(),
                planned.health(),
                moved,
                planned.planned(),
                planned.nodes(),
                Optional.empty(),
                Map.of(),
                List.of(),
                planned.proxyObservations(),
                planned.diagnosed()));

        assertThat(overview.services()).containsEntry("site", expected);
    }

    @Test
    void aFailureSaysWhatWasSeenUnlessAFinderKnowsWhy() {
        NodeState failing = state(PLAN, way("site", Result.FAILED));
        Cause found = Cause.ofOutage(CauseKind.LOGIN, "site", "its login server is dead", "", "", List.of("site"))
                .began(NOW);

        assertThat(judge(failing).causes())
                .extracting(Cause::why)
                .containsExactly("GET / is answered with 502. Requests go to birch:80");
        assertThat(judge(failing.with(new DiagnosedCauses(List.of(found), List.of(), Map.of())))
                        .causes())
                .containsExactly(found);
    }

    @Test
    void aWantedNameThatHasBecomeNoServiceIsJudgedToo() {
        RequestedNames names = new RequestedNames(Stream.of("alder", "birch")
                .map(node -> new RequestedName(
                        "on." + node,
                        443,
                        RequestedName.Source.HTTP_ROUTER,
                        Optional.of(new NodeName(node)),
                        "web@docker",
                        Optional.empty()))
                .toList());
        Plan plan = new Plan(
                1,
                Map.of(),
                PLAN.hopConfig(),
                new PlannedRouting(
                        names, List.of(), List.of(), PlannedProxyFiles.NONE, false, false, GoneServices.NONE));

        Overview overview = judge(state(plan, way("on.alder", Result.FAILED)));

        assertThat(overview.services()).containsEntry("on.alder", Condition.DOWN);
        assertThat(overview.unverified()).containsExactly("on.birch");
    }

    @Test
    void anOverviewIsPublishedOnlyWhenItChanges() {
        LatestOverview latest = new LatestOverview();
        List<Condition> told = new ArrayList<>();
        latest.follow(overview -> told.add(overview.condition()));
        Overview down = judge(state(PLAN, way("site", Result.FAILED)));

        latest.publish(down);
        latest.publish(down.with(cause -> cause.began(NOW.plusSeconds(2))));
        latest.publish(judge(state(PLAN, way("site", Result.ANSWERED))));

        assertThat(told).containsExactly(Condition.DOWN, Condition.WELL);
    }

    @Test
    void aStartingContainerIsANoteUnlessItsSiteIsDown() {
        NodeState served = state(PLAN, way("site", Result.ANSWERED));
        Cause note = StartingContainerDiagnostics.note(BACKEND.id().service(), BACKEND.node())
                .began(NOW);
        Cause gone = Cause.ofOutage(CauseKind.GONE, "site", "site is down", "", "", List.of("site"))
                .began(NOW);

        assertThat(judge(served.with(new DiagnosedCauses(List.of(note), List.of(), Map.of()))))
                .returns(Condition.WELL, Overview::condition)
                .returns(List.of(note), Overview::causes);
        assertThat(judge(served.with(new DiagnosedCauses(List.of(note, gone), List.of(), Map.of())))
                        .causes()
                        .getFirst()
                        .sentence())
                .isEqualTo("site is down: its container is starting");
    }

    @Test
    void aSiteThatIsNotVerifiedIsNotCalledUpBesideAnotherFault() {
        Cause other = Cause.of(CauseKind.DNS, "", "a record is wrong", "", "").began(NOW);

        assertThat(judge(state(PLAN, way("site", Result.UNVERIFIED))
                                .with(new DiagnosedCauses(List.of(other), List.of(), Map.of())))
                        .headline())
                .isEqualTo("site is not verified; a record is wrong");
    }

    @ParameterizedTest
    @CsvSource({"ERRORS,false", "PARTLY_FAILED,true", "FAILED,true"})
    void errorsAtSomeAddressesAreOnlyAWarning(Result seen, boolean error) {
        assertThat(judge(state(PLAN, way("site", seen)))
                        .causes()
                        .getFirst()
                        .kind()
                        .failsClients())
                .isEqualTo(error);
    }

    /** Each phase has its seconds, the announced step or a dash, the evidence, and perhaps the update's number. */
    @ParameterizedTest
    @CsvSource({
        "an update,10 UNDER_WAY FAILED;2 STOPPED FAILED;100 STARTED FAILED,site is updating",
        "a bad release,10 UNDER_WAY FAILED;112 STARTED FAILED,1 service is down: site",
        "a mere stop,1 UNDER_WAY FAILED;16 STOPPED FAILED,1 service is down: site",
        "a restart in an outage,10 - FAILED;1 UNDER_WAY FAILED;3 STARTED PENDING;3 STARTED FAILED,1 service is down: site",
        "a fault after the update,5 STARTED FAILED;15 STARTED ANSWERED;1 STARTED FAILED,1 service is down: site",
        "a second update,100 STARTED FAILED;15 STARTED ANSWERED;100 STARTED FAILED 2,site is updating",
        "endless restarts,70 STARTED FAILED;1 UNDER_WAY FAILED;70 STARTED FAILED,1 service is down: site"
    })
    void anOrderlyUpdateHasTwoMinutes(String story, String phases, String headline) {
        RedeployGraceTimers updates = RedeployGraceTimers.NONE;
        Instant now = NOW;
        String said = "";
        for (String phase : phases.split(";")) {
            String[] words = phase.split(" ");
            for (int second = 0; second < Integer.parseInt(words[0]); second++) {
                now = now.plusSeconds(1);
                updates = updates.withAnnounced(
                        words[1].equals("-")
                                ? Map.of()
                                : Map.of(
                                        "site",
                                        new ContainerUpdateAnnouncement(
                                                ContainerUpdatePhase.valueOf(words[1]),
                                                words.length > 3 ? Long.parseLong(words[3]) : 1)),
                        now);
                Overview overview =
                        Overview.of(state(PLAN, way("site", Result.valueOf(words[2]))), updates.excused(now));
                updates = updates.after(overview, now);
                said = overview.headline();
            }
        }
        assertThat(said)
                .as(story)
                .isEqualTo(headline.endsWith("updating") ? headline : headline + " (GET / is answered with 502)");
    }

    @ParameterizedTest
    @CsvSource({"true,PLANNED", "false,DOWN"})
    void whatOnlyADrainedNodeCarriesIsOutAsPlanned(boolean drained, Condition expected) {
        NodeState usual = state(PLAN);
        Cause refused = Cause.ofOutage(CauseKind.TURN, "site", "site is refused", "", "", List.of("site"))
                .began(NOW);
        OverviewInput.OfNode birch = new OverviewInput.OfNode(
                BACKEND.node().value(), OverviewInput.Contact.SILENT, NOW, "", Map.of(), drained);

        Overview overview = judge(new NodeState(
                NOW,
                PLAN,
                usual.health(),
                usual.proxies(),
                usual.planned(),
                List.of(usual.self(), birch),
                Optional.empty(),
                Map.of(),
                List.of(refused),
                usual.proxyObservations(),
                new DiagnosedCauses(List.of(), List.of(), Map.of())));

        assertThat(overview.condition()).isEqualTo(expected);
        assertThat(overview.causes().isEmpty()).isEqualTo(drained);
    }

    @ParameterizedTest
    @CsvSource({"500,false", "404,true", "503,true"})
    void aSuccessorThatKeepsAnsweringWithItsOwnErrorIsNoLongerUpdating(int status, boolean excused) {
        RedeployGraceTimers updates = RedeployGraceTimers.NONE.withAnnounced(
                Map.of("site", new ContainerUpdateAnnouncement(ContainerUpdatePhase.STARTED, 1)), NOW);
        Overview overview = Overview.of(
                state(
                        PLAN,
                        PathObservation.of("site", "site", Result.FAILED, "is answered with " + status)
                                .marked(
                                        status == 500
                                                ? Set.of(Cause.Mark.INTERNAL_ERROR)
                                                : status == 400 ? Set.of(Cause.Mark.BAD_REQUEST) : Set.of())),
                Set.of("site"));
        Instant later = NOW.plusSeconds(30);

        assertThat(updates.after(overview, NOW).excused(NOW)).contains("site");
        assertThat(updates.after(overview, later).excused(later).contains("site"))
                .isEqualTo(excused);
    }
}
