package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.acceptance.LoadRequests;
import org.bolabaden.outrider.acceptance.Request;
import org.bolabaden.outrider.acceptance.Traffic;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.jspecify.annotations.Nullable;

/**
 * The tutorial's three nodes with a Redis, which get 100 requests a second on new connections. The wiki runs on node1
 * and node2, and the blog on node2 alone.
 */
final class VisitedFleet implements AutoCloseable {
    static final String WIKI = "wiki.example.org";
    static final String BLOG = "blog.example.org";
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String REDIS =
            "REDISCLI_AUTH=$(cat /etc/bolabaden/secrets/redis_password) redis-cli -h %s -p %d %s";

    private final DockerHosts hosts = new DockerHosts();
    private final Checkout checkout = Checkout.on(hosts);
    private final List<DockerHost> nodes = new ArrayList<>();
    private Reader reader = new Reader(checkout.directory(), hosts);
    private @Nullable Traffic traffic;

    VisitedFleet() throws IOException {}

    /** A step of a story. */
    interface Step {
        void take() throws IOException;
    }

    /** Follows the tutorial with the checkout as it is, and starts the clients. */
    void install(String options) throws IOException {
        for (int number = 1; number <= 3; number++) {
            nodes.add(hosts.up(number));
        }
        nodes.forEach(checkout::nameImages);
        hosts.internet().publish(nodes);
        List<String> steps = ManualSection.MAKE_THE_FLEET.steps();
        type(node(1), steps.getFirst() + " --profiles 'edge redis' " + options);
        type(node(1), steps.getLast());
        type(node(1), ManualSection.THIRD_HOST.steps().getFirst());
        start(node(1), "wiki");
        start(node(2), "wiki");
        start(node(2), "blog");
        awaitWell();
        await().atMost(TIMEOUT).until(() -> redis(node(3), 6379, "SET greeting hello"), said -> said.contains("OK"));
        traffic = hosts.request(new LoadRequests(
                Internet.DOMAIN, List.of("https://" + WIKI, "https://" + BLOG), Duration.ofMillis(10), false, 0, ""));
        await().atMost(TIMEOUT).until(() -> requestsSince(0).size() > 500);
    }

    /** Starts the tutorial's container under that name. */
    void start(DockerHost node, String site) throws IOException {
        node.sh("docker compose -p %s -f - up -d 2>&1 <<'END'\n%sEND"
                .formatted(site, Reader.pooledSite().replace("wiki", site)));
    }

    DockerHosts hosts() {
        return hosts;
    }

    Checkout checkout() {
        return checkout;
    }

    /** The living nodes. A story replaces or removes one when it moves or dies. */
    List<DockerHost> nodes() {
        return nodes;
    }

    DockerHost node(int number) {
        return nodes.get(number - 1);
    }

    /** The reader then types in an empty directory that all hosts see. */
    void deleteCheckout() throws IOException {
        Debian.succeed(60, "rm", "-rf", checkout.directory().toString());
        reader = new Reader(Files.createDirectory(hosts.directory().resolve("home")), hosts);
    }

    String type(DockerHost node, String commands) {
        long began = System.nanoTime();
        String said = reader.type(node, "exec 2>&1\n" + commands);
        System.out.printf(
                "manual: %d s on %s: %s%n%s", (System.nanoTime() - began) / 1_000_000_000, node, commands, said);
        return said;
    }

    String redis(DockerHost node, int port, String command) {
        return node.run(REDIS.formatted(node.address(), port, command)).said();
    }

    List<Request> requestsSince(long moment) {
        return traffic == null ? List.of() : traffic.since(moment);
    }

    /** Each node serves both sites, says that all is well, and has a Sentinel that knows just the other two. */
    void awaitWell() {
        for (DockerHost node : nodes) {
            await(node + " is well")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        assertThat(List.of(WIKI, BLOG))
                                .allSatisfy(site ->
                                        assertThat(hosts.get(node, site)).startsWith("200 served by"));
                        assertThat(node.run("outrider status").said()).contains("All is well", "peers 2/2");
                        assertThat(redis(node, 26379, "SENTINEL MASTER redis-main")
                                        .replace('\n', ' '))
                                .contains(" flags master ", " num-slaves 2 ", " num-other-sentinels 2 ");
                    });
        }
    }

    /** Takes the step, during which no request may fail. */
    void losesNoRequest(String title, Step step) throws IOException {
        losesOnly(title, request -> false, step);
    }

    /** Takes the step, during which only those requests may fail. After a failure it prints what the nodes say. */
    void losesOnly(String title, Predicate<Request> excused, Step step) throws IOException {
        long began = System.currentTimeMillis();
        try {
            step.take();
            long ended = System.currentTimeMillis();
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> requestsSince(ended).size() > 300);
            List<Request> requests = requestsSince(began);
            List<Request> failed = requests.stream().filter(Request::failed).toList();
            System.out.printf(
                    "figure: %s: %d s, %d requests, %d failed%n",
                    title, (ended - began) / 1_000, requests.size(), failed.size());
            assertThat(failed).as("%s began at %d", title, began).allMatch(excused);
        } catch (RuntimeException | AssertionError failure) {
            System.out.println(nodes.stream()
                    .map(node -> "== " + node + "\n"
                            + node.run("outrider status --all; outrider discovered; docker ps -a;"
                                            + " docker logs --tail 80 bolabaden-outrider-1")
                                    .said())
                    .collect(Collectors.joining()));
            throw failure;
        }
    }

    @Override
    public void close() {
        hosts.close();
    }
}
