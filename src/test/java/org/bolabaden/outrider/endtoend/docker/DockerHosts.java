package org.bolabaden.outrider.endtoend.docker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.LoadRequests;
import org.bolabaden.outrider.acceptance.Traffic;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.blackbox.DescribedResponses;
import org.bolabaden.outrider.blackbox.InternalErrors;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.deployment.Deployment;

/** Docker hosts on a network of their own, on which there are clients and the internet too. */
final class DockerHosts implements AutoCloseable {
    static final String CLIENT = "user";
    private static final int MINUTES_OF_BUILDING = 3_600;

    private volatile boolean otherReleases;
    private final Path directory = Files.createTempDirectory("docker");
    private final Path hosts = directory.resolve("hosts");
    private final Namespaces network = new Namespaces();
    private final Internet internet;
    private boolean up;

    DockerHosts() throws IOException {
        try {
            Files.createDirectories(hosts);
            tool(MINUTES_OF_BUILDING, "images");
            network.host(Internet.HOST, 53).host(CLIENT, 99);
            for (String host : List.of(Internet.HOST, CLIENT)) {
                Debian.succeed(
                        10,
                        network.on(host, List.of("ip", "route", "add", "10.8.0.0/24", "dev", "eth0"))
                                .toArray(String[]::new));
            }
            internet = new Internet(network, directory);
        } catch (IOException | RuntimeException | AssertionError failed) {
            network.close();
            throw failed;
        }
    }

    /** Starts a new host, whose Docker has the images of compose.yaml and no container. */
    DockerHost up(int number) {
        return up(number, "node" + number + ".example.org");
    }

    /** Starts a new host with that host name. */
    DockerHost up(int number, String name) {
        DockerHost host = new DockerHost(this, number, name);
        tool(600, "up", host.name(), host.address());
        if (!up) {
            network.join(switchOfHosts(), "br0");
            up = true;
        }
        host.connect();
        host.serveSsh();
        return host;
    }

    private String switchOfHosts() {
        try {
            return Files.readString(hosts.resolve("switch.pid")).strip();
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Runs {@code .ci/docker-hosts} with these arguments and returns its output. It must succeed. */
    String tool(int seconds, String... words) {
        return Debian.succeed(seconds, command(words).toArray(String[]::new));
    }

    /** Any command may remove a container with its log, so the logs are opened before each. */
    private void watchLogs() {
        if (!otherReleases) {
            children(hosts)
                    .flatMap(host -> children(host.resolve("data/containers")))
                    .flatMap(DockerHosts::children)
                    .filter(file -> file.toString().endsWith("-json.log"))
                    .forEach(InternalErrors::watch);
        }
    }

    private static Stream<Path> children(Path directory) {
        return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of).map(directory::resolve);
    }

    List<String> command(String... words) {
        watchLogs();
        List<String> command = new ArrayList<>(List.of("env", "HOSTS=" + hosts, ".ci/docker-hosts"));
        command.addAll(List.of(words));
        return command;
    }

    /** Requests the site from that host as a client, and returns the status and the body. */
    String get(DockerHost host, String site) {
        String response = Debian.run(
                        20,
                        network.on(
                                        CLIENT,
                                        List.of(
                                                "curl",
                                                "-sS",
                                                "-m",
                                                "5",
                                                "--cacert",
                                                internet.root().toString(),
                                                "--resolve",
                                                site + ":443:" + host.address(),
                                                "-w",
                                                "\n%{http_code}",
                                                "https://" + site + "/"))
                                .toArray(String[]::new))
                .said();
        int end = response.lastIndexOf('\n');
        return response.substring(end + 1) + " "
                + response.substring(0, Math.max(end, 0)).strip();
    }

    /**
     * Starts clients. Those who keep their connections skip requests on a busy machine; the others get the processors
     * first.
     */
    Traffic request(LoadRequests requests) throws IOException {
        Traffic traffic = new Traffic(
                network, CLIENT, Files.createTempDirectory(directory, "visitors"), internet.root(), requests);
        if (!requests.keeping()) {
            tool(30, "favour", String.valueOf(traffic.pid()));
        }
        return traffic;
    }

    Namespaces network() {
        return network;
    }

    Internet internet() {
        return internet;
    }

    /** A directory for the test's files, visible on every host. */
    Path directory() {
        return directory;
    }

    /** The directory that the host sees as /etc/bolabaden. */
    Path settings(DockerHost host) {
        return hosts.resolve(host.name()).resolve("etc");
    }

    void expectOtherReleases() {
        otherReleases = true;
    }

    /** Asks a sidecar, and compares its response with this build's OpenAPI document unless other releases take part. */
    Sidecar.Response askApi(DockerHost host, String path) {
        Map<String, String> headers = new HashMap<>(Map.of("Accept", "application/json"));
        Path token = settings(host).resolve("secrets/status_token");
        if (Files.exists(token)) {
            headers.put("Authorization", "Bearer " + Deployment.text(token).strip());
        }
        Sidecar.Response response = network().get(CLIENT, "http://" + host.address() + ":9180" + path, headers);
        return otherReleases ? response : DescribedResponses.checked("GET", path, response);
    }

    @Override
    public void close() {
        try {
            tool(300, "down");
        } finally {
            internet.close();
            network.close();
        }
        if (!Boolean.getBoolean("outrider.acceptance.keep")) {
            Debian.succeed(60, "rm", "-rf", directory.toString());
        }
    }
}
