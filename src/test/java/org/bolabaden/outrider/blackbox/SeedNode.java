package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;

/** One of the first user's nodes: a {@link SeedHost} with its programs. */
final class SeedNode {
    private final NodesInNamespaces nodes;
    private final String name;
    private final Path home;
    private final SeedHost host;
    private final Sidecar sidecar;

    SeedNode(NodesInNamespaces nodes, int number) throws IOException {
        this(nodes, number, "127.0.0.1:" + nodes.sidecar(number).port());
    }

    SeedNode(NodesInNamespaces nodes, int number, String api) throws IOException {
        this.nodes = nodes;
        name = NodesInNamespaces.name(number);
        home = nodes.home(number);
        sidecar = nodes.sidecar(number);
        // A Docker host has such an interface. Without one, a test in a container would look like Outrider in a bridge
        // network.
        nodes.network().ip(name, "link add docker0 type bridge");
        host = new SeedHost(home, name, sidecar.directory(), nodes.each("%2$s %1$s.bolabaden.org\n", ""), api);
        sidecar.through(host.inside());
    }

    SeedHost host() {
        return host;
    }

    Sidecar sidecar() {
        return sidecar;
    }

    Artefact.Ended outrider(String... arguments) {
        return Artefact.through(nodes.network().on(name, List.of(host.inside())), Path.of("/etc/bolabaden"), arguments);
    }

    /** Gives this node's own name the address 127.0.1.1. */
    void useDebiansHostsFile() {
        try {
            Path hosts = host.etc("hosts");
            Files.writeString(
                    hosts, Files.readString(hosts).replaceFirst("(?m)^\\S+(?= " + name + "\\.)", "127.0.1.1"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    boolean hasRenderedFiles() {
        return Stream.of("haproxy/haproxy.d/bolabaden.cfg", "traefik/dynamic/bolabaden.yaml")
                .allMatch(file -> Files.exists(host.etc(file)));
    }

    /** Starts Traefik and HAProxy, the latter with the rendered file alone. Returns HAProxy's process. */
    Process startProxies() {
        start(
                "traefik",
                TraefikProcess.program().toString(),
                "--entrypoints.web.address=:80",
                "--providers.file.directory=/etc/traefik/dynamic",
                "--global.checknewversion=false");
        return startHaproxy();
    }

    Process startHaproxy() {
        return start(
                "haproxy",
                HaproxyVersion.V2_6.program().toString(),
                "-W",
                "-db",
                "-p",
                host.pidFile().toString(),
                "-f",
                "/etc/haproxy/haproxy.d");
    }

    /** Starts a web server that answers with the text and this node's name. */
    Process startSite(String text, int port) throws IOException {
        Path file = Files.writeString(home.resolve(text + ".cfg"), """
                frontend site
                  mode http
                  timeout client 10s
                  bind :%d
                  http-request return status 200 content-type text/plain string "%s on %s"
                """.formatted(port, text, name));
        return start(text, HaproxyVersion.V2_6.program().toString(), "-db", "-f", file.toString());
    }

    /** Starts a Redis at port 6379 whose {@code dbfilename} is this node's name. */
    Process startRedis() {
        return start(
                "redis",
                "redis-server",
                "--protected-mode",
                "no",
                "--repl-diskless-sync-delay",
                "0",
                "--save",
                "",
                "--dir",
                home.toString(),
                "--dbfilename",
                name);
    }

    Process start(String log, String... command) {
        return nodes.network().start(name, home.resolve(log + ".log"), host.inside(command));
    }

    /** What this node answers for that host. */
    String page(String site) throws IOException {
        return output("curl", "-sS", "-m", "5", "-H", "Host: " + site, "http://127.0.0.1/");
    }

    /** The node whose Redis answers at this node's port 6379. */
    String redis() throws IOException {
        return output("timeout", "5", "redis-cli", "config", "get", "dbfilename")
                .replace("dbfilename\n", "");
    }

    String output(String... command) throws IOException {
        Process process = new ProcessBuilder(nodes.network().on(name, List.of(command)))
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Override
    public String toString() {
        return name;
    }
}
