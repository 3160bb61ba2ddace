package org.bolabaden.outrider.features.fleet.holders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;

/** Alder has booted, and held the shop before. Its routing has not decided since birch first answered. */
class HolderAdmissionTest {
    private static final NodeName ALDER = new NodeName("alder");
    private static final NodeName BIRCH = new NodeName("birch");
    private static final HolderRecord SHOP = held("shop", ALDER, 1);

    private final HolderStep waiting = new HolderStep(
            StoredHolders.of(StoredHolders.Knowledge.INFORMED, false, report(SHOP))
                    .afterBoot(),
            view(new PeerHolderReports(Map.of(), Set.of(), Set.of(BIRCH))),
            new HolderCandidates(Map.of(), Map.of(), false, false),
            Map.of());

    private static HolderRecord held(String site, NodeName node, long term) {
        return HolderRecord.first(
                ClaimedPlace.route(site + ".example.org", rule(site)),
                term,
                new ApplicationCopyId(node, new ApplicationId(site + "@docker", Optional.of(site))),
                CopyPolicy.ONE_PROJECT,
                HolderRecord.State.HOLDS);
    }

    private static String rule(String site) {
        return "Host(`" + site + ".example.org`)";
    }

    private static HolderReport report(HolderRecord... holders) {
        return new HolderReport(List.of(holders), List.of(), Map.of(), Map.of(), List.of(), false);
    }

    private static FleetView view(PeerHolderReports reports) {
        return new FleetView(ALDER, Set.of(BIRCH), Map.of(), reports, Map.of(), false, true);
    }

    private static FleetView birchKnows(HolderRecord... holders) {
        return view(new PeerHolderReports(Map.of(BIRCH, Optional.of(report(holders))), Set.of(BIRCH), Set.of()));
    }

    private static HolderAdmission admission(HolderStep step) {
        return new HolderAdmission(step, step.holderOutcome());
    }

    private static boolean admits(HolderStep step, String site) {
        return !admission(step)
                .wouldRefuse(new HolderAdmission.Request(
                        new ClaimedHost(site + ".example.org"),
                        site + "@docker",
                        rule(site),
                        site,
                        CopyPolicy.ONE_PROJECT));
    }

    @Test
    void theHolderWaitsForThePeersAnswerAndForNothingElse() {
        HolderStep answered = waiting.afterFirstAnswers(birchKnows(SHOP));

        assertThat(admission(waiting).awaitsFirstAnswers()).isTrue();
        assertThat(admits(waiting, "shop")).isFalse();
        assertThat(admission(answered).awaitsFirstAnswers()).isFalse();
        assertThat(admits(answered, "shop")).isTrue();
    }

    @Test
    void aCopyOfASiteThatThePeerHasBegunMeanwhileIsRefused() {
        HolderStep answered = waiting.afterFirstAnswers(birchKnows(SHOP, held("blog", BIRCH, 1)));

        assertThat(admits(answered, "blog")).isFalse();
        assertThat(admits(answered, "wiki")).isTrue();
    }

    @Test
    void theFirstAnswersDoNotOverruleALaterStep() {
        HolderStep replaced = waiting.afterFirstAnswers(birchKnows(held("shop", BIRCH, 2)));

        assertThat(replaced.afterFirstAnswers(birchKnows(SHOP))).isSameAs(replaced);
        assertThat(admits(replaced, "shop")).isFalse();
    }
}
