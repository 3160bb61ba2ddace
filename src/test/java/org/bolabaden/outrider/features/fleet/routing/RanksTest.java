package org.bolabaden.outrider.features.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.holders.ClaimRank;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** node2 has a host name, and another application on node1 asks for it too. Their HTTP routers say that they are pools, so that no holder decides. */
class RanksTest {

    private static final String HOST = "shop.example.org";
    private static final String NODES = "nodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}\n";
    private static final String WATCHER = """
            templates: [{input: 'builtin:traefik-http', output: /etc/traefik/dynamic/outrider.yaml}]
            public: false
            discovery: {docker: /run/docker.sock}
            """;

    @TempDir
    Path directory;

    private Instant now = NOW;
    private Host holder;
    private Host rival;

    enum Label {
        HTTP_ROUTER,
        TCP_ROUTER,
        OUTRIDER_HTTP
    }

    private final class Host {
        final NodeName name;
        final Label label;
        final DecidingNode node;
        Duration behind = Duration.ZERO;
        boolean runs;
        boolean up = true;
        RoutingDecision last;

        Host(NodeName name, Label label) throws Exception {
            this.name = name;
            this.label = label;
            node = new DecidingNode(name, directory, now).reconfigured(WATCHER, NODES, now);
            decide();
        }

        void decide() {
            PublishedPortService site = new PublishedPortService(RegistrySection.HTTP, HOST, 0, 8080, Optional.empty());
            last = (runs && label == Label.OUTRIDER_HTTP ? node.runs(site) : node.runs())
                    .reads(Configs.api(
                            "[{name: websecure, address: ':443', proxyProtocol: {trustedIPs: [10.8.0.0/24]}}]",
                            lists(Label.HTTP_ROUTER, "Host", "{url: 'http://app:8080'}"),
                            lists(Label.TCP_ROUTER, "HostSNI", "{address: 'app:8080'}")))
                    .decides(now.minus(behind));
        }

        private ApiConfigParser.Lists lists(Label kind, String matcher, String server) {
            String router =
                    "[{name: %s@docker, rule: '%s(`%s`)', entryPoints: [websecure], service: app, tls: {}, middlewares: [%s]}]";
            return Configs.lists(
                    runs && label == kind
                            ? router.formatted(name, matcher, HOST, kind == Label.HTTP_ROUTER ? "pool@docker" : "")
                            : "[]",
                    "[{name: app@docker, loadBalancer: {servers: [" + server + "]}}]",
                    kind == Label.HTTP_ROUTER
                            ? "[{name: pool@docker, headers: {customRequestHeaders: {X-Outrider-Copies: pool}}}]"
                            : "[]");
        }

        void restart() throws Exception {
            start(SimulatedDecisions.reopened(
                    last.discovered().orElseThrow().saved(), Files.createTempDirectory(directory, "state")));
        }

        /** The new process reads its containers, and tells them, before it hears its peer. */
        void start(SavedRouting saved) {
            up = true;
            node.restarted(saved, now.minus(behind));
            decide();
        }

        /** Returns the time in its report, by which the nodes of every release order the rivals. */
        Instant told() {
            return FleetRouteClaims.of(
                            name, last.report().routes(), last.report().containers())
                    .all()
                    .getFirst()
                    .since();
        }
    }

    private void holderRuns(Label label) throws Exception {
        holder = new Host(OTHER, label);
        rival = new Host(HERE, label == Label.TCP_ROUTER ? label : Label.HTTP_ROUTER);
        holder.runs = true;
        pass(60);
    }

    private void rivalStarts() {
        rival.runs = true;
        pass(1);
    }

    private void pass(int minutes) {
        for (int round = 0; round < 4; round++) {
            now = now.plusSeconds(round == 2 ? 60L * minutes : 1);
            rival.node.hears(holder.last.report());
            rival.decide();
            if (holder.up) {
                holder.node.hears(rival.last.report());
                holder.decide();
            }
        }
    }

    private void assertFirst(Host first) {
        pass(0);
        assertThat(first.told()).isBefore((first == holder ? rival : holder).told());
        if (holder.label != Label.TCP_ROUTER) {
            assertThat(first.last.running().registry().backends())
                    .extracting(Backend::node)
                    .containsOnly(first.name);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRivalWhoseClockIsADayBehindDoesNotGetTheName(Label label) throws Exception {
        holderRuns(label);
        rival.behind = Duration.ofDays(1);
        rivalStarts();
        assertFirst(holder);

        rival.start(SavedRouting.NONE);
        assertFirst(holder);
    }

    @ParameterizedTest
    @EnumSource
    void theHolderKeepsTheNameThoughItLosesItsStateWhileAllRestart(Label label) throws Exception {
        holderRuns(label);
        holder.up = false;
        rivalStarts();

        holder.start(SavedRouting.NONE);
        holder.restart();
        rival.restart();

        assertFirst(holder);
    }

    @ParameterizedTest
    @EnumSource
    void aContainerKeepsItsRankOverEachShortStopAndLosesItAfterALongOne(Label label) throws Exception {
        holderRuns(label);
        for (int minutes : List.of(8, 8, 11)) {
            holder.runs = false;
            rivalStarts();
            holder.restart();
            pass(minutes);
            holder.runs = true;

            assertFirst(minutes < 10 ? holder : rival);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aNodeThatWasDeadForLongKeepsItsRankOnlyIfItHasItsState(Label label) throws Exception {
        holderRuns(label);
        rivalStarts();

        holderIsDeadForAnHour();
        holder.restart();
        assertFirst(holder);

        holderIsDeadForAnHour();
        holder.start(SavedRouting.NONE);
        assertFirst(rival);
    }

    private void holderIsDeadForAnHour() {
        holder.up = false;
        rival.node.knowsDead(Map.of(OTHER, now));
        pass(60);
        rival.node.knowsDead(Map.of());
    }

    @Test
    void theRanksComeToRestBesideANodeThatTakesALivingOneForDead() throws Exception {
        holderRuns(Label.HTTP_ROUTER);
        rivalStarts();
        rival.node.knowsDead(Map.of(OTHER, now));
        pass(60);
        HolderReport settled = holder.last.report().holders();

        pass(60);

        assertThat(holder.last.report().holders()).isEqualTo(settled);
    }

    @Test
    void aRouteThatIsNoLongerSharedLeavesTheRoutesAndTheLineAtOnce() throws Exception {
        holderRuns(Label.HTTP_ROUTER);
        rivalStarts();

        holder.node.reconfigured(WATCHER, NODES + "discovery: {names: [other.example.org]}", now);
        holder.decide();

        assertThat(holder.last.report().routes().orElseThrow().routes()).isEmpty();
        assertThat(holder.last.report().holders().ranks())
                .filteredOn(ClaimRank::ended)
                .extracting(rank -> rank.claim().node())
                .containsExactly(OTHER);
    }

    @Test
    void aSiteWithoutARivalNeedsNoRecord() throws Exception {
        holderRuns(Label.HTTP_ROUTER);

        assertThat(holder.last.report().holders()).isEqualTo(HolderReport.EMPTY);
    }
}
