package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Mount;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.bolabaden.outrider.support.http.UnixSocket;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The installer's Docker filter keeps refused containers from Traefik. No container has a label of Outrider's, and alder
 * has the first container of each site.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
class RefusedContainersIT {
    private static final String NO_CONTAINER = "no container";
    private static final List<String> SITES = List.of("notes", "cards", "store", "diary", "tasks", "cache", "wiki");

    private static Fleet fleet;
    private static FleetNode alder;
    private static FleetNode birch;
    private static int markers;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        for (FleetNode node : fleet.nodes()) {
            String ca = node.installed().giveTraefik(fleet.pki().ca());
            node.label(
                    "options",
                    PassthroughSites.tlsOptions(fleet).replace(fleet.pki().ca().toString(), ca));
        }
        SITES.forEach(site -> alder.docker().run(container(alder, site, site, site)));
        fleet.start();
        fleet.nodes().forEach(node -> SITES.forEach(site -> awaitServed(node, site, site)));
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    /** Cards demands a client certificate, store has a TCP router, and cache has an anonymous volume. */
    private static Container container(FleetNode node, String site, String name, String project, String... more) {
        String http = "traefik.http.routers." + site;
        String host = "(`" + site + ".example.org`)";
        Stream<String> router = switch (site) {
            case "notes" -> Stream.of(http + ".rule=Host" + host + " || Host(`notes." + node.name() + ".example.org`)");
            case "cards" -> Stream.of(http + ".rule=Host" + host, http + ".tls.options=visitors@file");
            case "store" ->
                Stream.of("traefik.tcp.routers.store.rule=HostSNI" + host, "traefik.tcp.routers.store.tls=true");
            default -> Stream.of(http + ".rule=Host" + host);
        };
        Stream<String> rest = Stream.of(
                "traefik." + (site.equals("store") ? "tcp" : "http") + ".services." + site
                        + ".loadbalancer.server.port=9000",
                "com.docker.compose.project=" + project,
                "com.docker.compose.service=web");
        String[] labels =
                Stream.of(router, rest, Stream.of(more)).flatMap(some -> some).toArray(String[]::new);
        return node.docker()
                .container(name, labels)
                .withNewId()
                .mounting(site.equals("cache") ? Mount.anonymous("/data") : Mount.volume(project + "_data", "/data"));
    }

    private static String taker(FleetNode node, String site) {
        ClientRequest request = ClientRequest.of(Sites.url(site)).by("POST");
        ClientResponse response = PassthroughSites.ask(
                fleet, Source.STRANGER, node, site.equals("cards") ? request.withCertificate() : request);
        return response.reachedContainer() ? response.container() : NO_CONTAINER;
    }

    private static void awaitServed(FleetNode node, String site, String container) {
        Reports.eventually(() -> assertThat(taker(node, site))
                .as(() -> site + " at " + node + ": " + Reports.overview(node).path("causes"))
                .isEqualTo(container));
    }

    /** Starts a new site and waits for it, so that Traefik has read the containers since. */
    private static void awaitReading(FleetNode node) {
        String site = "marker" + ++markers;
        node.docker().run(site, "traefik.http.routers." + site + ".rule=Host(`" + site + ".example.org`)");
        await().atMost(Daemon.TIMEOUT).until(() -> taker(node, site).equals(site));
    }

    private static void awaitCauses(FleetNode node, String... words) {
        Reports.eventually(() ->
                assertThat(Reports.overview(node).path("causes").toString()).contains(words));
    }

    /** Returns the containers that take the sites' writes at the node, during the action and for some more. */
    private static Set<String> takersDuring(FleetNode node, List<String> sites, Runnable action) {
        Set<String> takers = ConcurrentHashMap.newKeySet();
        AtomicBoolean over = new AtomicBoolean();
        AtomicInteger rounds = new AtomicInteger();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> {
                    while (!over.get()) {
                        sites.forEach(site -> takers.add(taker(node, site)));
                        rounds.incrementAndGet();
                    }
                },
                task -> Thread.ofPlatform().daemon().start(task));
        try {
            action.run();
            int end = rounds.get() + 5;
            await().atMost(Daemon.TIMEOUT).until(() -> rounds.get() > end || writer.isDone());
        } finally {
            over.set(true);
        }
        writer.join();
        return takers;
    }

    @Test
    @Order(1)
    void aCopyOnAnotherNodeTakesNoWriteAndServesOnlyItsOwnName() {
        List<String> sites = List.of("notes", "cards", "store");

        Set<String> takers = takersDuring(birch, sites, () -> {
            sites.forEach(site -> birch.docker().run(container(birch, site, site + "-2", site)));
            sites.forEach(site -> awaitCauses(alder, "a second copy of " + site + ".example.org on birch is denied"));
            awaitReading(birch);
        });

        assertThat(takers).containsExactlyInAnyOrderElementsOf(sites);
        awaitServed(birch, "notes.birch", "notes-2");
    }

    @Test
    @Order(2)
    void aCopiedFolderAOneOffAndAReplicaWithOtherDataTakeNoWrite() {
        List<String> sites = List.of("diary", "tasks", "cache");

        Set<String> takers = takersDuring(alder, sites, () -> {
            alder.docker().run(container(alder, "diary", "diary-2", "diary2"));
            alder.docker().run(container(alder, "tasks", "tasks-2", "tasks", "com.docker.compose.oneoff=True"));
            alder.docker().run(container(alder, "cache", "cache-2", "cache", "com.docker.compose.container-number=2"));
            awaitCauses(alder, "the container cache-2 on alder is denied traffic");
            awaitCauses(birch, "a second copy of diary.example.org on alder is denied traffic");
            awaitCauses(birch, "of the project diary2 on alder if it lacks the data");
            awaitReading(alder);
        });

        assertThat(takers).containsExactlyInAnyOrderElementsOf(sites);
    }

    @Test
    @Order(3)
    void replicasWithTheSameVolumeShareTheirClients() {
        alder.docker().run(container(alder, "wiki", "wiki-2", "wiki", "com.docker.compose.container-number=2"));

        awaitServed(alder, "wiki", "wiki-2");
        awaitServed(alder, "wiki", "wiki");
    }

    @Test
    @Order(4)
    void onlyOutriderReadsTheVolumes() throws IOException {
        Path shared = alder.installed().pathOf("docker-filter", "/run/docker-filter");

        assertThat(statusOfVolumes(shared.resolve("docker.sock"))).isEqualTo(403);
        assertThat(statusOfVolumes(shared.resolve("outrider/docker.sock"))).isEqualTo(200);
        assertThat(Files.getPosixFilePermissions(shared.resolve("outrider")))
                .noneMatch(permission -> permission.name().startsWith("OTHERS"));
    }

    private static int statusOfVolumes(Path socket) throws IOException {
        try (HttpExchange exchange = new HttpExchange(UnixSocket.open(socket, 0))) {
            return exchange.send("GET", "/volumes", Map.of("Host", "docker"), new byte[0]);
        }
    }

    @Test
    @Order(5)
    @Tag("long")
    void withoutOutriderNewContainersAreServedAndRefusedOnesStayRefused() {
        fleet.nodes().forEach(node -> node.outrider().stop());
        alder.docker().remove("diary-2");
        alder.docker().run(container(alder, "diary", "diary-2", "diary2"));
        alder.docker().rename("cache-2", "cache-renamed");
        for (FleetNode node : fleet.nodes()) {
            awaitReading(node);
            node.installed().program("docker-filter").restart();
            node.traefik().kill();
            node.traefik().start();
        }

        fleet.nodes().forEach(RefusedContainersIT::awaitReading);
        List<String> local = List.of("diary", "tasks", "cache");
        assertThat(takersDuring(alder, local, () -> {})).containsExactlyInAnyOrderElementsOf(local);
        assertThat(takersDuring(birch, List.of("notes", "cards", "store", "notes.birch"), () -> {}))
                .containsExactlyInAnyOrder("notes", "cards", "store", "notes-2");
        alder.docker().rename("cache-renamed", "cache-2");
        assertThat(takersDuring(alder, local, () -> {
                    fleet.nodes().forEach(node -> node.outrider().start());
                    awaitCauses(alder, "the container cache-2 on alder is denied traffic");
                }))
                .containsExactlyInAnyOrderElementsOf(local);
    }

    @Test
    @Order(6)
    @Tag("long")
    void aHungOutriderDoesNotKeepTraefikFromNewContainers() throws IOException, InterruptedException {
        signal("-STOP");
        try {
            assertThat(takersDuring(alder, List.of("diary"), () -> {
                        awaitReading(alder);
                        awaitReading(alder);
                        alder.docker().run(container(alder, "wiki", "wiki-3", "wiki3"));
                    }))
                    .containsExactly("diary");
            await().atMost(Daemon.TIMEOUT).until(() -> taker(alder, "wiki").equals("wiki-3"));
        } finally {
            signal("-CONT");
        }

        Reports.eventually(() ->
                assertThat(takersDuring(alder, List.of("wiki"), () -> {})).containsExactlyInAnyOrder("wiki", "wiki-2"));
    }

    private static void signal(String signal) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(
                                "kill", signal, String.valueOf(alder.outrider().pid()))
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    @Order(7)
    @Tag("long")
    void aRefusedContainerIsServedOnceItIsChosen() {
        alder.docker().remove("cache");
        awaitServed(alder, "cache", "cache-2");

        alder.docker().remove("diary");
        awaitCauses(alder, "outrider forget diary.example.org");
        assertThat(takersDuring(alder, List.of("diary"), () -> awaitReading(alder)))
                .doesNotContain("diary-2");
        assertThat(alder.outrider().run("forget", "diary.example.org").exit()).isZero();

        fleet.nodes().forEach(node -> awaitServed(node, "diary", "diary-2"));
    }

    @Test
    @Order(8)
    @Tag("long")
    void aReplacedHostThatReturnsServesNoOldCopy() {
        List<String> sites = List.of("notes", "cards", "store");
        alder.reboot();
        alder.installed().program("docker-filter").kill();
        for (String site : sites) {
            Reports.eventually(() -> assertThat(birch.outrider()
                            .run("forget", site + ".example.org")
                            .exit())
                    .isZero());
            awaitServed(birch, site, site + "-2");
        }

        Set<String> takers = takersDuring(alder, sites, () -> {
            Stream.of("docker-filter", "traefik", "outrider", "haproxy")
                    .forEach(program -> alder.installed().program(program).start());
            awaitServed(alder, "tasks", "tasks");
            sites.forEach(site -> awaitServed(alder, site, site + "-2"));
        });

        assertThat(takers).containsOnly(NO_CONTAINER, "notes-2", "cards-2", "store-2");
    }

    @Test
    @Order(9)
    @Tag("long")
    void aContainerWithAnEmptyVolumeInPlaceOfTheDataTakesNoWrite() {
        alder.docker().remove("tasks-2");
        alder.docker().remove("tasks");
        alder.docker().volumes().remove("tasks_data");

        Set<String> takers = takersDuring(alder, List.of("tasks"), () -> {
            alder.docker().run(container(alder, "tasks", "tasks-empty", "tasks"));
            awaitCauses(alder, "tasks_data");
            awaitReading(alder);
        });

        assertThat(takers).doesNotContain("tasks-empty");
        assertThat(alder.outrider().run("forget", "tasks.example.org").exit()).isZero();
        awaitServed(alder, "tasks", "tasks-empty");
    }
}
