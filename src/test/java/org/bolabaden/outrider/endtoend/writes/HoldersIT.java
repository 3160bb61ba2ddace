package org.bolabaden.outrider.endtoend.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.writes.WrittenFleet.awaitCause;
import static org.bolabaden.outrider.endtoend.writes.WrittenFleet.causes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetPhone;
import org.bolabaden.outrider.endtoend.rig.OpenSessions;
import org.bolabaden.outrider.endtoend.rig.Operator;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;

/** Which copy takes the writes, on three installed nodes. Each story has projects of its own. */
@GuardsOrWrites
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(value = HoldersIT.NODES, mode = ResourceAccessMode.READ, target = ResourceLockTarget.CHILDREN)
class HoldersIT {
    /** A story that disturbs whole nodes runs alone. */
    static final String NODES = "the nodes of HoldersIT";

    static final Door[] EACH_KIND = {Door.ROUTER, Door.TCP_ROUTER, Door.HTTP_LABEL, Door.TCP_LABEL};

    private static Fleet fleet;
    private static FleetPhone phone;
    private static FleetNode alder;
    private static FleetNode birch;

    private final WrittenFleet sites = new WrittenFleet(fleet);

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fleet = WrittenFleet.install(directory, 3);
        alder = fleet.node(1);
        birch = fleet.node(2);
        phone = new FleetPhone(fleet.node(3));
        fleet.nodes().forEach(node -> node.outrider().set("notify", "[" + phone.receiver("warn", "") + "]"));
        fleet.start();
        new Markers(fleet).awaitHeard((_, _) -> true);
    }

    @AfterEach
    void clear() {
        sites.close();
        fleet.nodes().forEach(node -> assertThat(node.outrider().log()).doesNotContain("output_rejected"));
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    @Test
    void aCopyOnAnotherNodeACopiedFolderAndAOneOffTakeNoWriteAlsoWhileTheHolderIsStopped() {
        List<Copy> holders = Stream.of(Door.values())
                .map(door -> sites.project(Kind.values()[door.ordinal() % Kind.values().length], "", door))
                .map(project -> sites.up(project, alder))
                .toList();
        sites.awaitServedBy(holders);

        holders.forEach(Copy::updateWithoutDependencies);
        sites.awaitServedBy(holders);
        holders.forEach(Copy::startOneOff);
        holders.forEach(holder -> sites.up(holder.project(), alder, holder.project() + "-test"));
        holders.stream()
                .map(holder -> sites.up(holder.project(), birch))
                .toList()
                .forEach(sites::awaitRefused);
        sites.awaitHeard();
        sites.awaitServedBy(holders);
        Project ownName = holders.get(Door.OWN_NAME.ordinal()).project();
        assertThat(fleet.client(Source.LAN)
                        .awaitStatus(200, birch, Sites.url(ownName + ".birch"))
                        .seen("copy"))
                .isEqualTo(ownName + " on birch");
        holders.forEach(Copy::stop);
        sites.awaitHeard();

        sites.awaitUnserved(holders);
        holders.forEach(sites::assertWritesWentTo);
    }

    @Test
    void copiesThatSayPoolServeTheirOwnNodesAndFailOver() {
        Project pool = sites.project("pool", Door.ROUTER);
        Copy first = sites.up(pool, alder);
        Copy second = sites.up(pool, birch);
        sites.awaitServedBy(first, List.of(alder));
        sites.awaitServedBy(second, List.of(birch));

        first.stop();

        sites.awaitServedBy(second);
    }

    @Test
    void containersOfOneProjectShareTheirClientsWhateverTheyMount() {
        Copy site = sites.up(sites.project(Kind.BIND, "", Door.ROUTER), alder);
        sites.awaitServedBy(site);

        site.scaleUp();
        sites.awaitContainers(site.project(), 2);
        site.rollOut();

        sites.awaitServedBy(site);
    }

    @Test
    void aReleaseWithANewVolumeAMoveAndARenamedFolderNeedNoCommand() {
        Project project = sites.project(Kind.VOLUME, "", Door.ROUTER);
        Copy here = sites.up(project, alder);
        Copy there = sites.folder(project, birch, project.name());
        Copy renamed = sites.folder(project, alder, project + "-renamed");
        sites.awaitServedBy(here);

        Pki.Programs.Ended released =
                new Operator(fleet, alder).redeploys(here::updateWithANewVolume, project.service());
        assertThat(released.exit()).as(released.text()).isZero();
        there.create();
        sites.awaitHeard();
        for (List<Copy> move : List.of(List.of(here, there), List.of(there, here), List.of(here, renamed))) {
            move.getFirst().down();
            move.getLast().paced(Duration.ofSeconds(1)).up();
            sites.awaitServedBy(move.getLast());
        }

        sites.assertWritesWentTo(here, there, here, renamed);
    }

    @Test
    void aCopyThatRanBesideTheHolderIsReportedOnceAndInheritsOnlyByForget() {
        Copy holder = sites.serve(alder, Door.ROUTER).getFirst();
        String name = holder.project().service();
        Copy rival = sites.up(holder.project(), birch);
        sites.awaitRefused(rival);

        Pki.Programs.Ended updated = birch.outrider().run("redeploy", name, "--timeout", "5s", "--", "true");
        assertThat(updated.exit()).isNotZero();
        assertThat(updated.text()).contains("outrider forget " + name);
        Reports.eventually(() -> assertThat(phone.since(Instant.EPOCH, "warn"))
                .filteredOn(message -> message.text().contains(name))
                .singleElement()
                .matches(message -> !message.rings()));
        for (Runnable command : List.<Runnable>of(holder::down, rival::stop, rival::up, rival::update)) {
            command.run();
            sites.awaitHeard();
        }
        sites.awaitUnserved(List.of(holder));
        sites.assertWritesWentTo(holder);
        sites.forget(holder.project(), alder);

        sites.awaitServedBy(rival);
    }

    @Test
    void noCopyStandsInForACrashedHolderUntilItIsForgottenAndThenTheOldOneIsRefused() {
        Project vault = sites.project("single", EACH_KIND);
        Copy holder = sites.up(vault, birch);
        sites.awaitServedBy(holder);
        Copy rival = sites.up(vault, alder);
        sites.awaitRefused(rival);

        holder.crash();
        try (WebServer _ = birch.serveContainers(holder.publishedAddress())) {
            sites.awaitHeard();
            sites.awaitUnserved(List.of(holder));
        }
        sites.forget(vault, alder);
        sites.awaitServedBy(rival);
        holder.up();
        sites.awaitRefused(holder);
        sites.awaitServedBy(rival);

        sites.assertWritesWentTo(holder, rival);
    }

    @Test
    @ResourceLock(NODES)
    void aDrainPassesTheTurnWithItsSessionsAndNoSwitchHasTwoWriters() throws IOException {
        Project ledger = sites.project("one-at-a-time", EACH_KIND);
        Project cards = sites.project("one-at-a-time", Door.MTLS);
        Copy first = sites.up(ledger, birch);
        Copy vault = sites.up(sites.project("single", Door.ROUTER, Door.TCP_ROUTER), birch);
        Copy firstWithCards = sites.up(cards, birch);
        sites.awaitServedBy(List.of(first, firstWithCards, vault));
        sites.awaitHeard();
        Copy standby = sites.up(ledger, alder);
        Copy standbyWithCards = sites.up(cards, alder);
        Operator operator = new Operator(fleet, birch);

        awaitRelays(first);
        sites.awaitServedBy(first);

        try (OpenSessions withLedger = sessions(ledger);
                OpenSessions withVault = sessions(vault.project())) {
            Pki.Programs.Ended refused = birch.outrider().run("drain", "birch");
            assertThat(refused.exit()).isNotZero();
            assertThat(refused.text()).doesNotContain(ledger.name());
            operator.types("drain", "birch", "--accept-downtime");

            Reports.eventually(() -> assertThat(withLedger.open()).isEmpty());
            assertThat(withVault.open()).hasSize(6);
            sites.awaitServedBy(List.of(standby, standbyWithCards, vault));
        } finally {
            operator.types("undrain", "birch");
        }
        standby.crash();

        sites.awaitServedBy(List.of(first, firstWithCards));

        sites.assertWritesWentTo(first, standby, first);
        sites.assertWritesWentTo(firstWithCards, standbyWithCards, firstWithCards);
        assertThat(alder.outrider().log()).contains("turn_passed");
    }

    private static OpenSessions sessions(Project project) throws IOException {
        return new OpenSessions(fleet, project.name(), project + "-passed");
    }

    /** Waits until each node's Traefik leads long connections through HAProxy, which can end them. */
    private void awaitRelays(Copy inTurn) {
        Project project = inTurn.project();
        for (FleetNode node : fleet.nodes()) {
            awaitCause(node, "lasting_sessions", Door.HTTP_LABEL.host(project));
            Reports.eventually(() -> {
                assertThat(causes(node, "lasting_sessions", project.name())).hasSize(1);
                assertThat(node.haproxy().rendered()).content().contains(project.service() + ":websockets");
            });
        }
        sites.awaitHeard();
        for (FleetNode node : fleet.nodes()) {
            ClientResponse upgraded =
                    PassthroughSites.ask(fleet, Source.STRANGER, node, OpenSessions.upgrade(Sites.url(project.name())));
            assertThat(Stream.of("copy", "x-outrider-hop", "x-forwarded-for").map(upgraded::seen))
                    .containsExactly(inTurn.toString(), "1", Source.STRANGER.address());
        }
    }

    @Test
    @ResourceLock(NODES)
    void afterAPowerCutTwoOfThreeHostsServeTheirHoldersAsSoonAsAPool() {
        List<FleetNode> two = List.of(alder, birch);
        Copy pool = sites.up(sites.project("pool", Door.ROUTER), birch);
        List<Copy> all = List.of(
                pool,
                sites.up(sites.project("", Door.ROUTER, Door.TCP_LABEL), alder),
                sites.up(sites.project("", Door.ROUTER, Door.TCP_LABEL), birch));
        sites.awaitServedBy(all);
        List<Trouble> cuts = fleet.nodes().stream()
                .map(node -> new Trouble(Trouble.Type.POWER_OFF, node))
                .toList();
        cuts.forEach(cut -> cut.begin(fleet, all));

        cuts.get(0).end(fleet, all);
        Reports.eventually(() -> assertThat(Reports.headline(alder)).isNotEmpty());
        cuts.get(1).end(fleet, all);
        sites.reconnect();
        try {
            Instant started = birch.outrider().startedAt();
            Duration ofAll = Duration.between(started, sites.servedSince(all, two));
            Duration ofPool = Duration.between(started, sites.servedSince(List.of(pool), two));
            System.out.printf(
                    "figure: all sites are served %d ms after the second node's start, and a pool after %d ms%n",
                    ofAll.toMillis(), ofPool.toMillis());
            assertThat(ofAll).isLessThan(ofPool.plusSeconds(10));
            two.forEach(node -> assertThat(causes(node, "own_record", "")).isEmpty());
        } finally {
            cuts.get(2).end(fleet, all);
            sites.awaitHeard();
        }
    }
}
