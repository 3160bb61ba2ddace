package org.bolabaden.outrider.endtoend.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import org.bolabaden.outrider.acceptance.ClientEdge;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Debian;

/** A host with a Docker of its own, under a name and an address of the manual. */
final class DockerHost implements ClientEdge {
    // In seconds. One command upgrades three hosts, with what their clients leave of the processors.
    private static final int TIMEOUT = 1_500;

    private final DockerHosts hosts;
    private final int number;
    private final String name;

    DockerHost(DockerHosts hosts, int number, String name) {
        this.name = name;
        this.hosts = hosts;
        this.number = number;
    }

    String name() {
        return name;
    }

    @Override
    public String address() {
        return "10.8.0." + number;
    }

    /** Adds the routes to the simulated internet, and trusts its root certificate. */
    void connect() {
        sh("""
        ip route replace 10.99.0.0/24 dev wg0
        ip route replace default via %s
        cat '%s' >>/etc/ssl/certs/ca-certificates.crt
        """.formatted(PublicDns.ADDRESS, hosts.internet().root()));
    }

    /** Starts an SSH server at which root of every other host can log in. */
    void serveSsh() {
        hosts.tool(30, "ssh", name());
    }

    /** Runs a bash script on the host and returns its output. The script must succeed. */
    String sh(String script) {
        return Debian.succeed(
                TIMEOUT,
                hosts.command("in", name(), "bash", "-c", "set -e\n" + script).toArray(String[]::new));
    }

    /** Runs a bash script on the host, without {@code set -e}. The script may fail. */
    Debian.Ended run(String script) {
        return Debian.run(
                TIMEOUT, hosts.command("in", name(), "bash", "-c", script).toArray(String[]::new));
    }

    /** The host reaches no registry, so the compiler's image gets this machine's copy of what Maven would download. */
    void giveMavensFiles() {
        sh("""
                docker build -q -t docker.io/library/eclipse-temurin:25-jdk -f - "${MAVEN_USER_HOME:-$HOME/.m2}" <<END
                FROM stand-in/eclipse-temurin
                COPY . /maven
                ENV MAVEN_USER_HOME=/maven MAVEN_ARGS="-o -Dmaven.repo.local=/maven/repository"
                END
                """);
    }

    /** Simulates a power failure. */
    void crash() {
        hosts.tool(60, "crash", name());
    }

    /** Boots the host again. Docker restarts the containers that were running. */
    void boot() {
        hosts.tool(120, "up", name());
        connect();
        serveSsh();
    }

    /** Restarts Docker, as {@code systemctl restart docker} does. */
    void restartDocker() {
        hosts.tool(180, "restart", name());
    }

    /** Returns the response of this host's sidecar at that API path. */
    JsonNode api(String path) {
        return hosts.askApi(this, path).json();
    }

    /** Returns the backend's status on this host, such as {@code down}; empty if the sidecar reports none. */
    String verdict(String backend) {
        try {
            for (JsonNode one : api("/api/v1/backends")) {
                if (one.path("backend").asText().equals(backend)) {
                    return one.path("status").asText();
                }
            }
            return "";
        } catch (AssertionError noAnswer) {
            return "";
        }
    }

    boolean isRunning(String container) {
        return run("docker inspect -f '{{.State.Running}}' " + container)
                .said()
                .strip()
                .equals("true");
    }

    @Override
    public long traefikSince() {
        return Instant.parse(sh("docker inspect -f '{{.State.StartedAt}}' bolabaden-traefik-1")
                        .strip())
                .toEpochMilli();
    }

    @Override
    public String toString() {
        return name();
    }
}
