package org.bolabaden.outrider.endtoend.docker;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.acceptance.Cluster;
import org.bolabaden.outrider.acceptance.LoadRequests;
import org.bolabaden.outrider.acceptance.Report;
import org.bolabaden.outrider.acceptance.Request;
import org.bolabaden.outrider.acceptance.Traffic;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;

/**
 * Hosts set up as nodes by following the manual: first one node, then three with a Redis and a Sentinel on each.
 * The manual's site runs on the first two. Each stage is set up when a test first needs it.
 */
final class Nodes implements Cluster, AutoCloseable {
    static final String SITE = "www.example.org";
    static final boolean JVM = System.getProperty("outrider.artefact", "jvm").equals("jvm");
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final int COUNT = 3;

    private final DockerHosts hosts;
    private final Checkout checkout;
    private final Reader reader;
    private final List<DockerHost> nodes = new ArrayList<>();
    private final Report report = new Report("docker");
    private List<String> saidAtFirst = List.of();
    private Traffic traffic;

    Nodes() {
        try {
            hosts = new DockerHosts();
            checkout = Checkout.on(hosts);
            reader = new Reader(checkout.directory(), hosts);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Returns the first node, and sets it up at the first call. */
    DockerHost first() throws IOException {
        if (nodes.isEmpty()) {
            DockerHost host = another();
            // Port 8080 of loopback is already taken, as on many real hosts.
            host.sh("docker run -d -p 127.0.0.1:8080:80 nginx:1.31");
            saidAtFirst = new ArrayList<>(reader.follow(host, ManualSection.FIRST_HOST));
            saidAtFirst.addAll(reader.follow(host, ManualSection.WITHOUT_LABELS));
        }
        return nodes.getFirst();
    }

    /** Returns the output of each step of the manual on the first host. */
    List<String> saidAtFirst() throws IOException {
        first();
        return saidAtFirst;
    }

    private DockerHost another() {
        nodes.add(hosts.up(nodes.size() + 1));
        hosts.internet().publish(nodes);
        return nodes.getLast();
    }

    /** Sets up a fleet of two, without Redis. */
    List<DockerHost> two() throws IOException {
        first();
        add(another());
        return List.copyOf(nodes);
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

    /** The first host gets a Redis, and the manual's command adds the others. */
    private void grow() throws IOException {
        DockerHost first = first();
        Registry registry = new Registry(hosts.settings(first).resolve("services.yaml"));
        registry.addWhatIsMissing(
                reader.type(first, "sudo helm-free-deploy/bootstrap.sh --profiles 'edge redis' 2>&1"));
        while (nodes.size() < COUNT) {
            add(another());
        }
        registry.addBelow(
                "      - {host: node1.example.org, port: 8080}", "      - {host: node2.example.org, port: 8080}\n");
        serveTheSite(node(2));
    }

    /** Types the manual's command on the first host. A host that is a node already is upgraded by it. */
    String add(DockerHost host) throws IOException {
        String command = ManualSection.ADD_A_HOST.steps().getFirst().replace("10.8.0.2", host.address());
        return reader.type(nodes.getFirst(), command + " 2>&1");
    }

    /** Starts the manual's container there. */
    void serveTheSite(DockerHost host) {
        host.sh("docker run -d --name www --restart unless-stopped -p " + host.address() + ":8080:80 nginx:1.31");
    }

    DockerHosts hosts() {
        return hosts;
    }

    Reader reader() {
        return reader;
    }

    Path checkout() {
        return checkout.directory();
    }

    /** Requests the site from that node over TLS, and returns the status and the body. */
    String site(DockerHost node) {
        return hosts.get(node, SITE);
    }

    /** Starts or restarts the traffic, with that time between requests. */
    void requestEvery(Duration time) throws IOException {
        if (traffic != null) {
            traffic.stop();
            // The next load generator numbers its writes from one again.
            redis(nodes.getFirst(), "DEL writes");
        }
        traffic = hosts.request(
                new LoadRequests(Internet.DOMAIN, List.of("https://" + SITE), time, true, 6379, password()));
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
    public long lostWrites(List<Request> requests) {
        Set<String> missing = new TreeSet<>(requests.stream()
                .filter(request -> request.isWrite() && !request.failed())
                .map(request -> request.asked().substring("redis:".length()))
                .toList());
        redis(nodes.getFirst(), "ZRANGE writes 0 -1").lines().map(String::strip).forEach(missing::remove);
        return missing.size();
    }

    /** Sends a command to the Redis primary through that node, and returns the response. */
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
        return hosts.network().on(DockerHosts.CLIENT, List.of(command)).toArray(String[]::new);
    }

    @Override
    public void awaitWell() {
        String[] last = {""};
        try {
            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).until(() -> {
                last[0] = whatIsWrong();
                return last[0].isEmpty();
            });
        } catch (ConditionTimeoutException never) {
            throw new AssertionError("not well after " + TIMEOUT + ": " + last[0], never);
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
        String response = site(node);
        return response.startsWith("200 ") ? "" : "the site answers " + response;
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
