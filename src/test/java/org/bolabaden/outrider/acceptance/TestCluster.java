package org.bolabaden.outrider.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.features.distribution.git.GitRepository;

/**
 * Three nodes of one {@link SetUp}, the public DNS and the CA on the internet, and the clients. The
 * site is on node1 and node2, Dozzle on node3, the Redis that begins as the primary on node1. Each test leaves it as it
 * found it.
 */
final class TestCluster implements Cluster, AutoCloseable {
    static final String SITE = "bolabaden.org";
    static final String DOZZLE = "dozzle.bolabaden.org";
    static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int NODES = 3;
    private static final Duration VALIDITY = Duration.ofDays(90);
    private static final String REPOSITORY = "git://" + PublicDns.ADDRESS + "/registry.git";
    private static final Duration POLL = Duration.ofMillis(50);

    private final Path directory;
    private final Fleet fleet;
    private final SetUp setUp;
    private final PublicDns dns;
    private final PebbleCa ca;
    private final List<Node> nodes = new ArrayList<>();
    private final Traffic traffic;
    private final Report report;
    private final RequestLog ledger = new RequestLog(this);
    private final GitRepository registry;

    TestCluster(SetUp setUp) throws IOException {
        this.setUp = setUp;
        report = new Report(setUp.name());

        directory = Files.createTempDirectory("stage");
        registry = new GitRepository(directory);
        fleet = new Fleet(directory, List.of("node1", "node2", "node3"));
        try {
            network().host("internet", 53).host("user", 99);
            dns = new PublicDns(network(), "internet", directory, Map.of(SITE, ""));
            ca = new PebbleCa(network(), "internet", directory, VALIDITY);
            nodes.addAll(setUp.install(fleet, REPOSITORY, dns, ca));
            start();
            traffic = new Traffic(
                    network(), "user", directory, ca.root(), LoadRequests.ofTheSites(setUp.redisPassword()));
            awaitWell();
        } catch (IOException | RuntimeException | AssertionError failed) {
            release();
            throw failed;
        }
    }

    private void release() {
        fleet.close();
        nodes.forEach(Node::release);
    }

    private void start() throws IOException {
        distribute(registry(3));
        network()
                .start(
                        "internet",
                        directory.resolve("git.log"),
                        "git",
                        "daemon",
                        "--export-all",
                        "--base-path=" + directory);
        nodes.forEach(
                node -> node.program(node == node(NODES) ? "dozzle" : "site").start());
        setUp.start(fleet);
        // The clients take the nodes' addresses from DNS, and a node enters DNS when it has a certificate.
        await("all nodes in DNS; see " + directory)
                .atMost(TIMEOUT)
                .until(() -> nodes.stream().allMatch(node -> dns.hasAdded(SITE, node.address())));
    }

    SetUp setUp() {
        return setUp;
    }

    String registry(int... dozzle) {
        return setUp.registry(dozzle);
    }

    /** Pushes this registry, for every node to pull. */
    void distribute(String services) {
        registry.write("services.yaml", services).push();
    }

    /** Removes or restores the repository that the nodes pull the registry from. */
    void sync(boolean works) throws IOException {
        Path there = registry.bare();
        Path away = there.resolveSibling("away.git");
        Files.move(works ? away : there, works ? there : away);
    }

    Namespaces network() {
        return fleet.network();
    }

    Path directory() {
        return directory;
    }

    List<Node> nodes() {
        return List.copyOf(nodes);
    }

    Node node(int number) {
        return nodes.get(number - 1);
    }

    List<Node> others(Node node) {
        return nodes.stream().filter(other -> other != node).toList();
    }

    @Override
    public Traffic traffic() {
        return traffic;
    }

    @Override
    public long lostWrites(List<Request> requests) {
        return ledger.lost(requests);
    }

    @Override
    public Report report() {
        return report;
    }

    PublicDns dns() {
        return dns;
    }

    PebbleCa ca() {
        return ca;
    }

    /** Runs a command of the sidecar on that node; it has to succeed. */
    void run(Node node, String... arguments) {
        Pki.Programs.Ended ended = node.sidecar().run(arguments);
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    @Override
    public void awaitWell() {
        String[] last = {""};
        try {
            await().atMost(TIMEOUT).pollInterval(POLL).until(() -> {
                last[0] = whatIsWrong();
                return last[0].isEmpty();
            });
        } catch (org.awaitility.core.ConditionTimeoutException never) {
            throw new AssertionError("not well after " + TIMEOUT + ": " + last[0] + "; see " + directory, never);
        }
    }

    private String whatIsWrong() {
        for (Node node : nodes) {
            String wrong = wrongOn(node);
            if (!wrong.isEmpty()) {
                return node + ": " + wrong;
            }
        }
        return "";
    }

    private String wrongOn(Node node) {
        for (String what : node.stack()) {
            if (!node.program(what).isRunning()) {
                return what + " does not run";
            }
        }
        JsonNode status = node.sidecar().json("/api/v1/status");
        if (!status.path("status").asText().equals("ok")
                || status.path("peers").path("healthy").asInt() != NODES - 1
                || status.path("backends").path("healthy").asInt()
                        != status.path("backends").path("total").asInt(-1)) {
            return "its status is " + status;
        }
        String written = output(node.name(), List.of("cat", node.http().toString()));
        if (!Stream.of(node(1).serverAt(Node.SITE), node(2).serverAt(Node.SITE), ":9999")
                .allMatch(written::contains)) {
            return "Traefik's file misses somebody";
        }
        return sentinelIsContent(node) ? sites(node) : "the sentinel misses somebody";
    }

    private String sites(Node node) {
        for (String site : List.of(SITE, DOZZLE)) {
            for (String scheme : List.of("http", "https")) {
                String response = get(node, scheme, site);
                if (!response.startsWith("200 ")
                        || (site.equals(SITE) && node != node(3) && !response.endsWith(node.name()))) {
                    return scheme + "://" + site + " answers " + response;
                }
            }
        }
        return "";
    }

    /** Its sentinel sees a primary that is up, all replicas and two other sentinels. */
    private boolean sentinelIsContent(Node node) {
        Map<String, String> seen = new HashMap<>();
        String[] words = redis(node.address(), Node.SENTINEL, "SENTINEL", "MASTER", "redis-main")
                .split("\n");
        for (int i = 0; i + 1 < words.length; i += 2) {
            seen.put(words[i], words[i + 1]);
        }
        long replicas =
                nodes.stream().filter(one -> one.stack().contains("redis")).count() - 1;
        return "master".equals(seen.get("flags"))
                && Long.toString(replicas).equals(seen.get("num-slaves"))
                && "2".equals(seen.get("num-other-sentinels"))
                && redis(seen.get("ip"), Node.REDIS, "INFO", "replication").contains("connected_slaves:" + replicas);
    }

    /** Runs redis-cli on the clients' host against a Redis or a Sentinel, and returns its output. */
    String redis(String address, int port, String... words) {
        List<String> command = new ArrayList<>(List.of("redis-cli", "-h", address, "-p", "" + port));
        if ((port == Node.REDIS || port == Node.SENTINEL)
                && !setUp.redisPassword().isEmpty()) {
            command.addAll(0, List.of("env", "REDISCLI_AUTH=" + setUp.redisPassword()));
        }
        command.addAll(List.of(words));
        return output("user", command);
    }

    /** The node that has the Redis primary, as most sentinels name it. */
    Node primary() {
        Map<String, Long> named = nodes.stream()
                .map(node -> redis(node.address(), Node.SENTINEL, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "redis-main"))
                .collect(Collectors.groupingBy(response -> response.split("\n", 2)[0], Collectors.counting()));
        String most = named.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
        return nodes.stream()
                .filter(node -> node.address().equals(most))
                .findFirst()
                .orElseThrow();
    }

    /** Requests the site from that node as a client, and returns the status and the body. */
    String get(Node node, String scheme, String site) {
        int port = scheme.equals("https") ? 443 : 80;
        String response = output(
                "user",
                List.of(
                        "curl",
                        "-sS",
                        "-m",
                        "5",
                        "--cacert",
                        ca.root().toString(),
                        "--resolve",
                        site + ":" + port + ":" + node.address(),
                        "-w",
                        "\n%{http_code}",
                        scheme + "://" + site + "/"));
        int end = response.lastIndexOf('\n');
        return response.substring(end + 1) + " "
                + response.substring(0, Math.max(end, 0)).strip();
    }

    /** Runs a command on the host and returns its output. */
    String output(String host, List<String> command) {
        return Commands.on(fleet, host, command).text();
    }

    /** Waits until every sidecar reports the backend as up. */
    void awaitUp(String backend) {
        await().atMost(TIMEOUT)
                .until(() ->
                        nodes.stream().allMatch(node -> verdict(node, backend).equals("up")));
    }

    /** Waits until every node serves the site from {@code server}, then gives Traefik time to read its latest file. */
    void awaitServedBy(Node server, String site) {
        await().atMost(TIMEOUT)
                .until(() ->
                        nodes.stream().allMatch(node -> get(node, "http", site).endsWith("served by " + server)));
        pause(Duration.ofSeconds(3));
    }

    /** Waits until no Traefik sends requests to that backend any more. */
    void awaitLeftOut(Node node, int port) {
        String there = node.serverAt(port);
        await().atMost(TIMEOUT)
                .until(() -> nodes.stream()
                        .noneMatch(other -> output(
                                        other.name(),
                                        List.of("cat", other.http().toString()))
                                .contains(there)));
        // Traefik applies a changed file within its providersThrottleDuration.
        pause(Duration.ofSeconds(3));
    }

    private static void pause(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }

    /** Fills the disks that hold the sidecar's state and the proxies' files. */
    void fill(Node node) {
        for (Path disk : InstallersNode.of(node).disks()) {
            assertThat(output(
                            node.name(),
                            List.of(
                                    "env",
                                    "LC_ALL=C",
                                    "dd",
                                    "if=/dev/zero",
                                    "of=" + disk.resolve("ballast"),
                                    "bs=4096")))
                    .contains("No space left");
        }
    }

    void free(Node node) {
        InstallersNode.of(node)
                .disks()
                .forEach(disk -> output(
                        node.name(), List.of("rm", disk.resolve("ballast").toString())));
    }

    /** Sets how far the clock of the node's sidecar is off, in seconds. */
    void jump(Node node, String seconds) throws IOException {
        Files.writeString(InstallersNode.of(node).clock(), seconds + "\n");
    }

    /** When the node's sidecar checked that backend last, by its own clock. */
    Instant checkedAt(Node node, String backend) {
        return Instant.parse(node.backend(backend).path("last_check").path("at").asText());
    }

    /** Waits until the time of the backend's last check is less than {@code ahead} ahead of the test's clock. */
    void awaitCheckedBefore(Node node, String backend, Duration ahead) {
        await().atMost(TIMEOUT)
                .until(() -> checkedAt(node, backend).isBefore(Instant.now().plus(ahead)));
    }

    /** Returns the serial number of the certificate that the node presents. */
    String certificate(Node node) {
        return output(
                "user",
                List.of(
                        "sh",
                        "-c",
                        "openssl s_client -connect " + node.address() + ":443 -servername " + SITE
                                + " </dev/null 2>/dev/null | openssl x509 -noout -serial"));
    }

    /** Returns the backend's status on that node, such as {@code up}; empty if the sidecar reports none. */
    String verdict(Node by, String backend) {
        return by.backend(backend).path("status").asText();
    }

    @Override
    public void close() throws IOException {
        release();
        report.write();
        if (Boolean.getBoolean("outrider.acceptance.keep")) {
            System.out.println("all that the nodes said is kept in " + directory);
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        }
    }
}
