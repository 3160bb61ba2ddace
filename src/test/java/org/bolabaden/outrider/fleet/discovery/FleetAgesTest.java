package org.bolabaden.outrider.fleet.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.fleet.discovery.Offers.HERE;
import static org.bolabaden.outrider.fleet.discovery.Offers.NOW;
import static org.bolabaden.outrider.fleet.discovery.Offers.OTHER;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Copies;
import org.bolabaden.outrider.config.registry.NodeMark;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.load.ConfigurationDirectory;
import org.bolabaden.outrider.fleet.discovery.ways.Links;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"9, true", "11, false"})
    void aNodeThatWasDeadForLongIsANewMachineAlsoIfItsFirstAnswerHasNoOffers(
            int minutesDead, boolean keepsItsAge, @TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "node: node2\ndiscovery: {}\n");
        Files.writeString(
                directory.resolve("services.yaml"),
                "version: 1\nnodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}\n");
        ConfigurationDirectory read = new ConfigurationDirectory(directory, Map.of());
        Configuration files = new Configuration(read.settings(), read.registry(read.settings()), NOW);
        FleetOffers standby = new FleetOffers(directory, event -> {}, restored -> restored);
        Optional<NodeOffers> own = Optional.of(offers(NodeMark.random(), LEDGER));
        Map<NodeName, Instant> dead = Map.of(HERE, NOW.minusSeconds(60L * minutesDead));

        standby.update(files, Map.of(HERE, Optional.of(offers(MARK, LEDGER.since(YESTERDAY)))), own, dead, NOW);
        standby.update(files, Map.of(HERE, Optional.empty()), own, Map.of(), NOW);
        assertThat(standby.published(own.orElseThrow()).ages()).hasSize(keepsItsAge ? 1 : 0);
        standby.update(
                files, Map.of(HERE, Optional.of(offers(NodeMark.random(), LEDGER.since(NOW)))), own, Map.of(), NOW);

        assertThat(since(standby.byNode().get(HERE))).isEqualTo(keepsItsAge ? YESTERDAY : NOW);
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
