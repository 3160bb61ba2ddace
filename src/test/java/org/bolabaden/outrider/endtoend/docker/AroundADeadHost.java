package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.FloatingAddress;
import org.bolabaden.outrider.acceptance.LoadRequests;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.acceptance.Traffic;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Clients get round a dead host: first by keepalived's floating address, and then by the records that the nodes keep in
 * a BIND.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class AroundADeadHost {
    private static final String WIKI = "wiki.example.org";
    private static final String ROUTER = "router.example.org";
    private static final String FLOATING = "10.8.0.10";
    private static final List<String> NAMES = List.of("example.org", "*.example.org");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static DockerHosts hosts;
    private static Reader reader;
    private static Traffic traffic;
    private static FloatingAddress floating;
    private static final List<DockerHost> NODES = new ArrayList<>();
    private static final Set<DockerHost> DEAD = new HashSet<>();

    @RegisterExtension
    static final AfterTestExecutionCallback EVIDENCE = context -> context.getExecutionException()
            .ifPresent(_ -> NODES.forEach(node -> System.out.println(node + ":\n"
                    + node.run(
                                    "outrider status; outrider dns plan; tail -n 20 /run/keepalived.log; docker logs --tail 30 bolabaden-outrider-1")
                            .said())));

    @BeforeAll
    static void theTutorialsFleetWithTheWikiOnEveryNode() throws IOException {
        hosts = new DockerHosts();
        Checkout checkout = Checkout.on(hosts);
        reader = new Reader(checkout.directory(), hosts);
        for (int number = 1; number <= 3; number++) {
            NODES.add(hosts.up(number));
        }
        hosts.internet().publish(NODES);
        hosts.internet().records().addresses(List.of(ROUTER), List.of(FLOATING));
        reader.follow(node(1), ManualSection.MAKE_THE_FLEET);
        reader.follow(node(1), ManualSection.THIRD_HOST);
        Files.writeString(
                Files.createDirectory(checkout.directory().resolve("wiki")).resolve("compose.yaml"),
                Reader.pooledSite());
        for (DockerHost node : NODES) {
            reader.type(node, ManualSection.START_A_CONTAINER.steps().getFirst());
        }
        awaitAllServe();
    }

    @AfterAll
    static void down() {
        hosts.close();
    }

    private static DockerHost node(int number) {
        return NODES.get(number - 1);
    }

    private static void awaitAllServe() {
        for (DockerHost node : NODES) {
            await(node + " serves")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> hosts.get(node, WIKI), response -> response.startsWith("200 "));
            await(node + " hears the others")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> node.run("outrider peers").exit() == 0);
        }
    }

    private static void crash(DockerHost node) {
        DEAD.add(node);
        node.crash();
    }

    private static void boot(DockerHost node) {
        node.boot();
        DEAD.remove(node);
    }

    /** The hosts have no systemd, so this runs what Debian's unit runs. */
    private static void startKeepalived(DockerHost node) {
        node.sh("setsid env -i /usr/sbin/keepalived --dont-fork --log-console >/run/keepalived.log 2>&1 </dev/null &");
    }

    private static boolean holds(int number) {
        return !DEAD.contains(node(number))
                && !node(number).sh("ip -brief address show to " + FLOATING).isBlank();
    }

    private static void drain(String name) {
        reader.type(node(2), "sudo outrider drain " + name + " --reason \"kernel update\" --for 30m");
    }

    private static void undrain(String name) {
        reader.type(node(2), "sudo outrider undrain " + name);
    }

    @Test
    @Order(1)
    void aDrainMovesTheAddressAndCutsOnlyOpenConnections() throws IOException {
        for (int number = 1; number <= 3; number++) {
            node(number)
                    .sh("cat >/etc/keepalived/keepalived.conf <<'END'\n"
                            + FloatingAddress.configuration(number, "wg0", FLOATING) + "END");
            startKeepalived(node(number));
        }
        await().atMost(TIMEOUT).until(() -> holds(1));
        traffic = hosts.request(
                new LoadRequests(ROUTER, List.of("https://" + WIKI), FloatingAddress.EVERY, false, 0, ""));
        floating = new FloatingAddress(traffic, AroundADeadHost::holds);
        floating.awaitServedBy(1);

        floating.movesGently("a drain of the holder", 1, 2, () -> drain("node1"));
        floating.movesGently("the end of that drain", 2, 1, () -> undrain("node1"));
    }

    @Test
    @Order(2)
    void aPowerFailureAtTheHolderCostsFiveSecondsAtMostAndStatusNamesItsRecord() {
        try {
            floating.survives("a power failure at the holder", 2, () -> crash(node(1)));
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(
                            () -> assertThat(node(2).run("outrider status").said())
                                    .contains("take 10.8.0.1 out of the records of " + WIKI));
        } finally {
            boot(node(1));
            startKeepalived(node(1));
        }
        floating.awaitServedBy(1);
        awaitAllServe();
    }

    @Test
    @Order(3)
    void withoutOutriderADrainStillHoldsAndTheAddressStillMoves() {
        try {
            drain("node1");
            floating.awaitServedBy(2);
            NODES.forEach(node -> node.sh("docker stop bolabaden-outrider-1"));

            floating.movesGently(
                    "a stop of the holder's Traefik, without Outrider",
                    2,
                    3,
                    () -> node(2).sh("setsid docker stop bolabaden-traefik-1 >/dev/null 2>&1 </dev/null &"));
            floating.movesGently(
                    "the start of that Traefik, without Outrider",
                    3,
                    2,
                    () -> node(2).sh("docker wait bolabaden-traefik-1; docker start bolabaden-traefik-1"));
            floating.survives("a power failure at the holder, without Outrider", 3, () -> crash(node(2)));
        } finally {
            traffic.stop();
            List.copyOf(DEAD).forEach(AroundADeadHost::boot);
            NODES.forEach(node -> node.sh("docker start bolabaden-traefik-1 bolabaden-outrider-1"));
            awaitAllServe();
            undrain("node1");
        }
    }

    private static List<String> addresses(String name) {
        List<String> dig = List.of("dig", "+short", "@" + PublicDns.ADDRESS, name, "A");
        return Debian.succeed(20, hosts.network().on(DockerHosts.CLIENT, dig).toArray(String[]::new))
                .lines()
                .sorted()
                .toList();
    }

    /** Waits until the addresses of both names are as wanted. No response on the way may be empty. */
    private static void awaitZone(Predicate<List<String>> wanted) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .pollInSameThread()
                .until(() -> NAMES.stream().map(AroundADeadHost::addresses).toList(), responses -> {
                    assertThat(responses).as("the addresses of %s", NAMES).noneMatch(List::isEmpty);
                    return responses.stream().allMatch(wanted);
                });
    }

    private static void awaitZone(int... numbers) {
        awaitZone(
                IntStream.of(numbers).mapToObj(number -> node(number).address()).toList()::equals);
    }

    private static Duration timed(String title, Runnable steps) {
        long began = System.nanoTime();
        steps.run();
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        System.out.printf("figure: %s: %.1f s%n", title, took.toMillis() / 1e3);
        return took;
    }

    @Test
    @Order(4)
    void aNodeWithoutPowerIsOutOfTheZoneWithinTwoMinutesAndBackAfterItsBoot() throws IOException {
        hosts.internet().publishAddresses(List.of());
        String install = ManualSection.DYNAMIC_UPDATES.steps().getFirst();
        String lines = ManualSection.DYNAMIC_UPDATES.file().replace("10.8.0.53", PublicDns.ADDRESS);
        for (DockerHost node : NODES) {
            reader.type(
                    node,
                    install.replace(
                            "outrider.key", hosts.internet().records().key().toString()));
            node.sh("cat >>/etc/bolabaden/watcher.yaml <<'END'\n" + lines.replace("198.51.100.11", node.address())
                    + "END");
        }
        await().atMost(TIMEOUT)
                .until(() -> NAMES.stream().allMatch(name -> addresses(name).size() == 3));
        assertThat(node(1).sh("outrider lint 2>&1")).doesNotContain("dns.");

        try {
            assertThat(timed("a node without power is out of the zone", () -> {
                        crash(node(3));
                        awaitZone(1, 2);
                    }))
                    .isLessThan(Duration.ofMinutes(2));
        } finally {
            timed("it is back, counted from the start of its boot", () -> {
                boot(node(3));
                awaitZone(1, 2, 3);
            });
        }
        assertThat(hosts.get(node(3), WIKI)).startsWith("200 ");
    }

    private static void partition(String verb) {
        Stream.of(node(1), node(2))
                .forEach(other -> node(3).sh(
                                "iptables -w %1$s INPUT -s %2$s -j DROP; iptables -w %1$s OUTPUT -d %2$s -j DROP"
                                        .formatted(verb, other.address())));
    }

    @Test
    @Order(5)
    void aPartitionNeverRemovesTheLastRecord() {
        awaitAllServe();
        drain("node1");
        drain("node2");
        awaitZone(3);

        partition("-I");
        timed(
                "the node with the last record is cut off, and the drained majority has replaced it",
                () -> awaitZone(addresses -> !addresses.contains(node(3).address())));
        partition("-D");
        undrain("node1");
        undrain("node2");

        timed("all records are back after the partition, and no answer was empty", () -> awaitZone(1, 2, 3));
    }
}
