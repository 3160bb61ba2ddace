package org.bolabaden.outrider.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.discovery.Offers.HERE;
import static org.bolabaden.outrider.discovery.Offers.NOW;
import static org.bolabaden.outrider.discovery.Offers.OTHER;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.discovery.ways.Links;
import org.bolabaden.outrider.registry.Copies;
import org.bolabaden.outrider.registry.NodeMark;
import org.junit.jupiter.api.Test;

/** node1 has had a ledger for a day, and node2 has a younger standby. */
class FleetAgesTest {
    private static final Instant YESTERDAY = NOW.minusSeconds(86_400);
    private static final NodeMark MARK = NodeMark.random();
    private static final OfferedRoute LEDGER =
            Offers.route("ledger.example.org").with(Copies.ONE_AT_A_TIME);

    private static NodeOffers offers(NodeMark mark, OfferedRoute... routes) {
        NodeOffers bare = Offers.at("10.8.0.1", routes);
        EdgeFacts facts =
                new EdgeFacts(true, true, true, List.of(), List.of(), Map.of(), Links.WHOLE, Optional.of(mark));
        return new NodeOffers(
                bare.edge(),
                bare.plainEdge(),
                bare.entryPoints(),
                bare.routes(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.of(facts));
    }

    private static Instant since(NodeOffers offers) {
        return offers.routes().getFirst().since();
    }

    private static List<RememberedAge> toldOf(OfferedRoute first, OfferedRoute second) {
        return FleetAges.toTell(Map.of(HERE, offers(MARK, first), OTHER, offers(MARK, second)), Set.of(OTHER));
    }

    @Test
    void aPeerKeepsTheAgeOfANodeThatReturnsWithAnotherMarkAlsoIfItsFirstReportIsEmpty() {
        NodeMark fresh = NodeMark.random();
        FleetAges ages = FleetAges.NONE.hearing(HERE, offers(MARK, LEDGER.since(YESTERDAY)), offers(fresh), NOW);

        assertThat(since(ages.restored(HERE, offers(fresh, LEDGER.since(NOW.plusSeconds(5))))))
                .isEqualTo(YESTERDAY);
    }

    @Test
    void aNodeThatHasKeptItsStateIsBelieved() {
        NodeOffers anew = offers(MARK, LEDGER.since(NOW));

        assertThat(FleetAges.NONE
                        .hearing(HERE, offers(MARK, LEDGER.since(YESTERDAY)), anew, NOW)
                        .restored(HERE, anew))
                .isSameAs(anew);
    }

    @Test
    void aNodeWithoutStateTakesItsAgeFromAPeersReportButNotForAContainerThatComesMuchLater() {
        ObjectNode report = new ObjectMapper().createObjectNode();
        OffersJson.write(offers(MARK, LEDGER).remembering(toldOf(LEDGER.since(YESTERDAY), LEDGER)), report);
        FleetAges ages = FleetAges.NONE.losing(HERE, Map.of(), NOW).toldBy(OffersJson.read(report).stream(), HERE, NOW);
        Instant later = NOW.plusSeconds(3_600);

        assertThat(since(ages.restored(HERE, offers(MARK, LEDGER.since(NOW))))).isEqualTo(YESTERDAY);
        assertThat(since(ages.restored(HERE, offers(MARK, LEDGER.since(later)))))
                .isEqualTo(later);
    }

    @Test
    void aNodeWithStateIgnoresWhatPeersRemember() {
        NodeOffers peer = offers(MARK, LEDGER).remembering(toldOf(LEDGER.since(YESTERDAY), LEDGER));

        assertThat(FleetAges.NONE.toldBy(Stream.of(peer), HERE, NOW)).isEqualTo(FleetAges.NONE);
    }

    @Test
    void agesAreToldOnlyWhereTheyDecideWhoServes() {
        OfferedRoute shop = Offers.route("shop.example.org");
        OfferedRoute rival = Offers.route(shop.host(), shop.rule(), "rival", 80, NOW);

        assertThat(toldOf(shop, rival)).containsExactly(new RememberedAge(HERE, shop.key(), shop.since()));
        assertThat(toldOf(shop, shop)).isEmpty();
        assertThat(toldOf(LEDGER, shop)).isEmpty();
    }
}
