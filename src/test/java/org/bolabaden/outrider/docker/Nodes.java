package org.bolabaden.outrider.docker;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.acceptance.Cluster;
import org.bolabaden.outrider.acceptance.Report;
import org.bolabaden.outrider.acceptance.Request;
import org.bolabaden.outrider.acceptance.Traffic;
import org.bolabaden.outrider.acceptance.Visits;
import org.bolabaden.outrider.blackbox.Debian;

/**
 * Hosts that somebody has made nodes of by docs/install.md: first one, which grows to three with a Redis and a Sentinel on each. The
 * site of the manual is on the first two. Either is done for the first who asks.
 */
final class Nodes implements Cluster, AutoCloseable {
    static final String SITE = "www.example.org";
    static final boolean JVM = System.getProperty("outrider.artefact", "jvm").equals("jvm");
    // What sed does to node.env for it.
    static final String CHOOSE_BUILD = JVM ? "s/^#OUTRIDER_BUILD=.*/OUTRIDER_BUILD=jvm/" : "";
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final int COUNT = 3;

    private final DockerHosts hosts;
    private final Path checkout;
    private final Reader reader;
    private final List<DockerHost> nodes = new ArrayList<>();
    private final Report report = new Report("docker");
    private List<String> saidAtFirst = List.of();
    private Traffic traffic;

    Nodes() {
        try {
            Path built = JVM
                    ? Path.of(System.getProperty("outrider.build.directory", "target"), "quarkus-app")
                    : Debian.executable();
            hosts = new DockerHosts();
            checkout = hosts.directory().resolve("outrider");
            Debian.succeed(60, "git", "clone", "-q", ".", checkout.toString());
            // So that no host has to build it.
            Debian.succeed(
                    30,
                    "cp",
                    "-r",
                    built.toString(),
                    Files.createDirectory(checkout.resolve("target")).toString());
            reader = new Reader(checkout, hosts.directory().resolve("hosts"));
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** The host with which all begins. */
    DockerHost first() throws IOException {
        if (nodes.isEmpty()) {
            DockerHost host = another();
            // As on many a host.
            host.sh("docker run -d -p 127.0.0.1:8080:80 nginx:1.29");
            saidAtFirst = reader.follow(host, Guide.section("One host"));
        }
        return nodes.getFirst();
    }

    /** What each step of the manual said there. */
    List<String> saidAtFirst() throws IOException {
        first();
        return saidAtFirst;
    }

    private DockerHost another() {
        nodes.add(hosts.up(nodes.size() + 1));
        hosts.internet().publish(nodes);
        return nodes.getLast();
    }

    List<DockerHost> three() throws IOException {
        if (nodes.size() < COUNT) {
            grow();
        }
        return List.copyOf(nodes);
    }

    DockerHost node(int number) throws IOException {
        return three().get(number - 1);
    }

    /** What the manual says below "Three hosts". */
    private void grow() throws IOException {
        DockerHost first = first();
        String three = "sed -i 's/^#NODES=/NODES=/; s/^PROFILES=.*/PROFILES=\"edge redis\"/' /etc/bolabaden/node.env\n";
        Registry registry = new Registry(hosts.settings(first).resolve("services.yaml"));
        first.sh(three);
        registry.addWhatIsMissing(reader.type(first, "sudo helm-free-deploy/bootstrap.sh 2>&1"));
        registry.addBelow(
                "      - {host: node1.example.org, port: 8080}", "      - {host: node2.example.org, port: 8080}\n");
        while (nodes.size() < COUNT) {
            DockerHost host = another();
            host.sh("""
                sed 's/^NODE=.*/NODE=%s/; s/^NODE_ADDRESS=.*/NODE_ADDRESS=%s/; %s' %s/helm-free-deploy/node.env.example >/etc/bolabaden/node.env
                """.formatted(host.name(), host.address(), CHOOSE_BUILD, checkout) + three);
            registry.copyTo(List.of(hosts.settings(host).resolve("services.yaml")));
            reader.follow(host, Guide.section("Three hosts"));
        }
        serveTheSite(node(2));
    }

    /** Starts the manual's container there. */
    void serveTheSite(DockerHost host) {
        host.sh("docker run -d --name www --restart unless-stopped -p " + host.address() + ":8080:80 nginx:1.29");
    }

    Reader reader() {
        return reader;
    }

    Path checkout() {
        return checkout;
    }

    /** What that node answers a visitor who asks for the site over TLS. */
    String site(DockerHost node) {
        return hosts.get(node, SITE);
    }

    /** From now on a request is made that often. */
    void visitEvery(Duration time) throws IOException {
        if (traffic != null) {
            traffic.stop();
            // The next visitors count from one again.
            redis(nodes.getFirst(), "DEL writes");
        }
        traffic = new Traffic(
                hosts.network(),
                DockerHosts.VISITOR,
                Files.createTempDirectory(hosts.directory(), "visitors"),
                hosts.internet().root(),
                new Visits(Internet.DOMAIN, List.of("https://" + SITE), time, true, 6379, password()));
    }

    private String password() {
        return nodes.getFirst().sh("cat /etc/bolabaden/secrets/redis_password").strip();
    }

    @Override
    public Traffic traffic() {
        return traffic;
    }

    @Override
    public Report report() {
        return report;
    }

    @Override
    public long lostWrites(List<Request> visits) {
        Set<String> missing = new TreeSet<>(visits.stream()
                .filter(visit -> visit.isWrite() && !visit.failed())
                .map(visit -> visit.asked().substring("redis:".length()))
                .toList());
        redis(nodes.getFirst(), "ZRANGE writes 0 -1").lines().map(String::strip).forEach(missing::remove);
        return missing.size();
    }

    /** What the primary of Redis says to who asks by that node. */
    String redis(DockerHost node, String command) {
        return redis(node, 6379, command);
    }

    private String redis(DockerHost node, int port, String command) {
        return Debian.run(
                        20,
                        network(
                                "sh",
                                "-c",
                                "REDISCLI_AUTH=%s redis-cli -h %s -p %d %s"
                                        .formatted(password(), node.address(), port, command)))
                .said();
    }

    private String[] network(String... command) {
        return hosts.network().on(DockerHosts.VISITOR, List.of(command)).toArray(String[]::new);
    }

    @Override
    public void awaitWell() {
        String[] last = {""};
        try {
            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(() -> {
                last[0] = whatIsWrong();
                return last[0].isEmpty();
            });
        } catch (ConditionTimeoutException never) {
            throw new AssertionError("not well after " + PATIENCE + ": " + last[0], never);
        }
    }

    private String whatIsWrong() {
        for (DockerHost node : nodes) {
            String wrong = wrongOn(node);
            if (!wrong.isEmpty()) {
                return node + ": " + wrong;
            }
        }
        String sentinel =
                redis(nodes.getFirst(), 26379, "SENTINEL MASTER redis-main").replace("\n", " ");
        return sentinel.contains(" flags master ")
                        && sentinel.contains(" num-slaves 2 ")
                        && sentinel.contains(" num-other-sentinels 2 ")
                ? ""
                : "Sentinel misses somebody: " + sentinel;
    }

    private String wrongOn(DockerHost node) {
        try {
            JsonNode status = node.api("/api/v1/status");
            if (!status.path("status").asText().equals("ok")
                    || status.path("peers").path("healthy").asInt() != COUNT - 1
                    || status.path("backends").path("healthy").asInt()
                            != status.path("backends").path("total").asInt(-1)) {
                return status.toString();
            }
        } catch (AssertionError noAnswer) {
            return "" + noAnswer.getMessage();
        }
        String answer = site(node);
        return answer.startsWith("200 ") ? "" : "the site answers " + answer;
    }

    @Override
    public void close() throws IOException {
        try {
            report.write();
        } finally {
            hosts.close();
        }
    }
}
