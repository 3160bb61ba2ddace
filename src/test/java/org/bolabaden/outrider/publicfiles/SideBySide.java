package org.bolabaden.outrider.publicfiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.InternalErrors;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;

/**
 * Two hosts with the same haproxy.cfg before the same servers, in a network without a way out. One of them also runs
 * Outrider.
 */
final class SideBySide implements AutoCloseable {

    static final String BESIDE = "10.99.0.12";

    private final Namespaces network = new Namespaces();
    private final Map<String, NamespaceSockets> sockets = new HashMap<>();
    private final PublicFile file;
    private final Path directory;
    private Process outrider;

    final List<FarmServer> servers = new ArrayList<>();
    ProxyHost alone;
    ProxyHost beside;
    Clients clientsAlone;
    Clients clientsBeside;

    SideBySide(PublicFile file, Path directory) {
        this.file = file;
        this.directory = directory;
    }

    void startProxies() throws Exception {
        network.host("alone", 11).host("beside", 12).host("farm", 100);
        IntStream.rangeClosed(101, 104).forEach(last -> network.address("farm", "10.99.0." + last));
        for (String host : List.of("alone", "beside", "farm")) {
            sockets.put(host, new NamespaceSockets(network.file(host)));
        }
        startServers();
        Pki pki = new Pki(directory.resolve("pki"));
        Pki.Issued certificate = pki.issue("site", "DNS:site.test,DNS:*.site.test");
        clientsAlone = new Clients(sockets.get("farm"), "10.99.0.11", Clients.trusting(pki.ca()));
        clientsBeside = new Clients(sockets.get("farm"), BESIDE, Clients.trusting(pki.ca()));
        alone = new ProxyHost(network, "alone", directory, file, certificate);
        beside = new ProxyHost(network, "beside", directory, file, certificate);
        alone.awaitStart();
        beside.awaitStart();
    }

    private void startServers() throws IOException {
        for (PublicFile.Server place : new LinkedHashSet<>(file.servers())) {
            Stream<String> hosts = place.host().equals("127.0.0.1") ? Stream.of("alone", "beside") : Stream.of("farm");
            servers.add(new FarmServer(file, place, hosts.map(sockets::get).toList()));
            servers.getLast().start();
        }
    }

    void startOutrider() {
        String socket = file.comments("socket").stream().findFirst().orElse(beside.socket());
        outrider = network.start(
                "beside",
                directory.resolve("outrider.log"),
                command("run", "--haproxy", socket).toArray(String[]::new));
        InternalErrors.watch(directory.resolve("outrider.log"));
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(AssertionError.class)
                .until(() -> !outrider.isAlive() || get("/health/started").status() == 200);
    }

    /** Outrider gets an empty /run and a state directory of its own, so that it meets nothing of the machine's. */
    private List<String> command(String... arguments) {
        List<String> words = new ArrayList<>(List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount -n -t tmpfs none /run && exec env \"$@\"",
                "sh",
                "OUTRIDER_STATE_DIR=" + directory.resolve("state")));
        if (Boolean.getBoolean("outrider.public.unreadable")) {
            words.add("OUTRIDER_HAPROXY_CONFIG=/dev/null");
        }
        words.addAll(Artefact.command(arguments));
        return words;
    }

    Sidecar.Response get(String path) {
        return network.get("beside", "http://127.0.0.1:9180" + path, "*/*");
    }

    void stopOutrider() throws InterruptedException {
        outrider.destroy();
        assertThat(outrider.waitFor(1, TimeUnit.MINUTES)).as("Outrider stops").isTrue();
    }

    @Override
    public void close() throws IOException {
        try (network) {
            for (FarmServer server : servers) {
                server.close();
            }
            sockets.values().forEach(NamespaceSockets::close);
        }
    }
}
