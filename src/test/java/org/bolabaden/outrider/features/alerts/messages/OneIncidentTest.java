package org.bolabaden.outrider.features.alerts.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.alerts.messages.SharedPhone.deadTraefik;
import static org.bolabaden.outrider.features.alerts.messages.SharedPhone.ofCedar;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One incident is one message and one all-clear from the whole fleet. In doubt a node sends. */
class OneIncidentTest {
    private static final Cause WIKI = crash("wiki");
    private final SharedPhone fleet = new SharedPhone();

    private static Cause crash(String site) {
        return Cause.ofOutage(CauseKind.GONE, site, site + " is down", "exited", "Start it.", List.of(site))
                .began(Heard.START);
    }

    private static Cause deadCedar(String... sites) {
        return ofCedar(CauseKind.NODE, "cedar does not answer", sites);
    }

    @Test
    void eachOutageIsToldOnceAndClearedOnceWheneverEachNodeSeesIt() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            SharedPhone drawn = new SharedPhone();
            for (int outage = 0; outage < 3; outage++) {
                oneAfterTheOther(drawn, random, WIKI);
                assertThat(drawn.titles())
                        .as("seed %d", seed)
                        .hasSize(2 * outage + 1)
                        .last()
                        .asString()
                        .endsWith("wiki is down");
                oneAfterTheOther(drawn, random);
                assertThat(drawn.titles())
                        .as("seed %d", seed)
                        .hasSize(2 * outage + 2)
                        .last()
                        .asString()
                        .endsWith("wiki is back");
            }
        }
    }

    private static void oneAfterTheOther(SharedPhone drawn, Random random, Cause... causes) {
        List<SharedPhone.Node> order = new ArrayList<>(drawn.nodes);
        Collections.shuffle(order, random);
        for (SharedPhone.Node node : order) {
            drawn.pass(random.nextInt(14));
            node.sees(causes);
        }
        drawn.pass(16);
    }

    @Test
    void inAStormOfOutagesNoNodeWaitsSoLongThatItSendsInDoubt() {
        Random random = new Random(1);
        Map<SharedPhone.Node, int[]> seenAt = new HashMap<>();
        fleet.nodes.forEach(node -> seenAt.put(
                node,
                IntStream.range(0, 100)
                        .map(site -> 2 * site + random.nextInt(8))
                        .toArray()));
        IntStream.range(0, 240).forEach(second -> {
            seenAt.forEach((node, times) -> node.sees(IntStream.range(0, 100)
                    .filter(site -> times[site] <= second)
                    .mapToObj(site -> crash("site" + site))
                    .toArray(Cause[]::new)));
            fleet.pass(1);
        });

        assertThat(fleet.messages)
                .flatExtracting(NotificationMessage::lines)
                .extracting(NotificationLine::service)
                .hasSize(100)
                .doesNotHaveDuplicates();
    }

    @Test
    void whatOnlyTheLastNodeSeesIsNotDelayed() {
        fleet.cedar.sees(WIKI);
        fleet.pass(11);

        assertThat(fleet.titles()).containsExactly("cedar: wiki is down");
    }

    @Test
    void theNextNodeSendsIfTheFirstDoesNotReachThePhone() {
        fleet.alder.reachesThePhone = false;
        fleet.allSee(21, WIKI);
        assertThat(fleet.messages).hasSize(1);
        fleet.allSee(10, WIKI);
        fleet.alder.reachesThePhone = true;
        fleet.pass(60);

        assertThat(fleet.titles()).containsExactly("birch: wiki is down");
    }

    @Test
    void anotherNodeGivesTheAllClearIfTheSenderHasDied() {
        fleet.allSee(20, WIKI);
        fleet.alder.runs = false;
        fleet.allSee(60);

        assertThat(fleet.titles()).containsExactly("alder: wiki is down", "birch: wiki is back");
    }

    @Test
    void nodesThatDoNotHearEachOtherBothSendAndLaterAgreeOnOneAllClear() {
        fleet.alder.shares = false;
        fleet.allSee(11, WIKI);
        fleet.alder.shares = true;
        fleet.allSee(60);

        assertThat(fleet.titles()).containsExactly("alder: wiki is down", "birch: wiki is down", "alder: wiki is back");
    }

    @Test
    void thereIsNoAllClearWhileOneNodeStillFails() {
        fleet.allSee(20, WIKI);
        fleet.alder.sees();
        fleet.birch.sees();
        fleet.pass(600);

        assertThat(fleet.titles()).containsExactly("alder: wiki is down");
    }

    @Test
    void anOutageThatOutlastsAPeersAllClearIsToldAgain() {
        fleet.allSee(20, WIKI);
        fleet.alder.shares = false;
        fleet.alder.sees();
        fleet.pass(20);
        fleet.alder.shares = true;
        fleet.pass(60);

        assertThat(fleet.titles()).containsExactly("alder: wiki is down", "alder: wiki is back", "birch: wiki is down");
    }

    @Test
    void aRestartRepeatsNeitherTheMessageNorTheAllClear() {
        fleet.allSee(20, WIKI);
        fleet.alder.restart();
        fleet.pass(60);
        fleet.birch.restart();
        fleet.allSee(120);

        assertThat(fleet.titles()).containsExactly("alder: wiki is down", "alder: wiki is back");
    }

    @Test
    void oneNodeRepeatsAnOutageAfterFourHours() {
        fleet.allSee(4 * 3_600 + 120, WIKI);

        assertThat(fleet.titles()).containsExactly("alder: wiki is down", "alder: still: wiki is down");
    }

    @Test
    void aPowerCutIsOneIncidentAlthoughItsSitesFallAndReturnOneByOne() {
        fleet.cedar.runs = false;
        fleet.alder.logs(Event.warn("peer_down").backend("cedar"));
        fleet.allSee(8, deadCedar("wiki"));
        fleet.allSee(30, deadCedar("wiki", "shop"));
        fleet.birch.logs(Heard.down("blog", "cedar:80"));
        fleet.pass(30);
        fleet.cedar.sees();
        fleet.cedar.restart();
        fleet.cedar.logs(Event.error("unclean_stop"));
        fleet.allSee(50, WIKI);
        fleet.allSee(60);

        assertThat(fleet.titles())
                .containsExactly(
                        "alder: cedar does not answer; wiki and shop are down",
                        "alder: cedar is back; wiki and shop are back");
    }

    @Test
    void aSiteThatStaysDownDelaysTheAllClearOfItsHostOnlyForAWhile() {
        fleet.allSee(30, deadCedar("wiki"));
        fleet.allSee(140, WIKI);

        assertThat(fleet.titles())
                .containsExactly("alder: cedar does not answer; wiki is down", "alder: cedar is back");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8})
    void aDeadProxyIsOneMessageAndHidesNoLaterOutage(int secondsUntilThePeersKnow) {
        fleet.cedar.logs(Event.error("traefik_down"));
        fleet.cedar.sees(deadTraefik("wiki", "shop"));
        fleet.pass(secondsUntilThePeersKnow);
        fleet.alder.sees(ofCedar(CauseKind.NODE, "all backends on cedar are down", "wiki"), deadTraefik());
        fleet.pass(120);
        assertThat(fleet.titles()).singleElement().asString().contains(": Traefik on cedar is down; ");

        fleet.alder.sees(deadTraefik(), WIKI, crash("shop"));
        fleet.pass(11);
        assertThat(fleet.titles()).hasSize(2).endsWith("alder: shop is down");
    }

    @Test
    void aFaultThatTakesSitesDownComesFirst() {
        fleet.allSee(
                60,
                Cause.ofOutage(CauseKind.LOGIN, "sso", "the login server is dead", "", "", List.of("shop", "wiki"))
                        .began(Heard.START));

        assertThat(fleet.titles()).containsExactly("alder: the login server is dead; shop and wiki are down");
        assertThat(NotificationTextFormatter.body(fleet.messages.getFirst(), 1_000))
                .startsWith("✖ the login server is dead");
    }

    @Test
    void eachNodeTellsOfItsOwnDisk() {
        fleet.allSee(
                60,
                Cause.of(CauseKind.PART, "state", "the disk is full", "", "").began(Heard.START));

        assertThat(fleet.messages).extracting(NotificationMessage::node).containsExactly("alder", "birch", "cedar");
    }

    @Test
    void anEventThatAllNodesLogIsToldOnceEachTime() {
        for (int time = 1; time <= 2; time++) {
            fleet.nodes.forEach(
                    node -> node.logs(Event.error("primary_lost_data").service("redis")));
            fleet.pass(60);

            assertThat(fleet.messages).hasSize(time);
        }
    }

    @Test
    void anUncleanStopThatNoPeerHasToldIsSentUnlessTheNodeIsDrained() {
        fleet.birch.own = Condition.PLANNED;
        fleet.birch.logs(Event.error("unclean_stop"));
        fleet.cedar.logs(Event.error("unclean_stop"));
        fleet.pass(60);

        assertThat(fleet.titles()).containsExactly("cedar: unclean stop");
    }
}
