package org.bolabaden.outrider.damage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.NginxConfiguration;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;
import org.bolabaden.outrider.endtoend.rig.YamlFile;

/** A running set-up with its clients, its phone and the changes that can damage it. */
final class Rig implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(500);
    private static final Duration BETWEEN_OVERVIEWS = Duration.ofSeconds(1);

    final Fleet fleet;
    final Damages damages = new Damages();
    final Phone phone = new Phone();

    private final Map<Client, Sampler<String>> clients = new LinkedHashMap<>();
    private final Map<FleetNode, Sampler<Said>> overviews = new HashMap<>();
    private final List<NamespaceSockets> sockets = new ArrayList<>();

    Rig(Path directory, List<String> nodes) throws IOException {
        fleet = new Fleet(Files.createDirectories(directory), nodes);
        fleet.nodes().forEach(phone::listenAt);
    }

    /**
     * Returns the command of the build under test for a root whom the modes of files bind. It runs a copy, since the build may lie in a closed home
     * directory.
     */
    List<String> outriderBoundByModes() {
        Path build = Path.of(Artefact.command().getLast());
        Path original = Artefact.isNative() ? build : build.getParent();
        Path copy = fleet.directory().resolve(original.getFileName());
        Pki.Programs.run(fleet.directory(), "cp", "-rL", original.toString(), copy.toString());
        return Stream.concat(
                        Stream.of(
                                "env",
                                "SSL_CERT_FILE=" + fleet.pki().ca(),
                                "setpriv",
                                "--inh-caps=-all",
                                "--bounding-set=-all"),
                        Artefact.command().stream().map(word -> word.replace(original.toString(), copy.toString())))
                .toList();
    }

    /** Adds the phone to a watcher.yaml. The same backends fail in round after round, so damping is off. */
    static void instrument(Path watcher) {
        new YamlFile(watcher)
                .edit(text -> (text.contains("\nhealth_checks:\n")
                                ? text.replace("\nhealth_checks:\n", "\nhealth_checks:\n  flap: off\n")
                                : text + "health_checks: {flap: off}\n")
                        .concat(Phone.SETTING + "\n")
                        .replaceAll("(?m)^.*\\b(flap|notify|listen): .*$", "$0" + Damages.INSTRUMENT));
    }

    /** Starts an nginx with those lines in its server. */
    static Daemon nginx(FleetNode node, String name, String server) {
        Path file = node.write(name + "/nginx.conf", NginxConfiguration.of(server));
        Daemon nginx =
                node.application(name, "nginx", "-p", file.getParent() + "/", "-c", file.toString(), "-e", "error.log");
        nginx.start();
        return nginx;
    }

    static Daemon site(FleetNode node, String name, String address) {
        return nginx(
                node,
                name,
                "listen %s; location = / { return 200 '%s %s'; } location / { return 404; }"
                        .formatted(address, Client.PAGE, name));
    }

    /** Starts {@code redis-server} or {@code redis-sentinel} on a file with those lines. */
    static Daemon redis(FleetNode node, String name, String program, String lines) {
        Path file = node.write(
                name + "/redis.conf",
                "dir %s\nprotected-mode no\n%s\n".formatted(node.directory().resolve(name), lines));
        Daemon redis = node.application(name, program, file.toString());
        redis.start();
        return redis;
    }

    NamespaceSockets socketsOf(FleetNode node) {
        try {
            sockets.add(new NamespaceSockets(fleet.network().file(node.name())));
            return sockets.getLast();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    void add(Client client) {
        clients.put(client, new Sampler<>(BETWEEN_ATTEMPTS, client.attempt(), "no answer in time"));
        overviews.computeIfAbsent(
                client.node(), node -> new Sampler<>(BETWEEN_OVERVIEWS, () -> Said.by(node), Said.NOTHING));
    }

    Map<Client, Timeline> since(long nanos) {
        Map<Client, Timeline> seen = new LinkedHashMap<>();
        clients.forEach((client, attempts) -> seen.put(
                client,
                new Timeline(
                        client.node().name(),
                        client.service(),
                        attempts.since(nanos),
                        overviews.get(client.node()).since(nanos))));
        return seen;
    }

    /**
     * Waits until all clients are served, all nodes are calm and the phone is quiet. Returns what is still wrong if
     * that never happens.
     */
    Optional<String> awaitWhole() {
        long began = System.nanoTime();
        return Wait.until(TIMEOUT, () -> wrong(began).isEmpty()) ? Optional.empty() : wrong(began);
    }

    void requireWhole() {
        assertThat(awaitWhole())
                .as("what is wrong without any damage, in %s", fleet.directory())
                .isEmpty();
    }

    private Optional<String> wrong(long since) {
        return since(since).values().stream()
                .filter(client -> client.attempts().size() < 4
                        || client.failsAt(System.nanoTime())
                        || !client.lastOverview().isCalm()
                        || !client.lastOverview().lists(client.service()))
                .findFirst()
                .map(client -> client + "; it says " + client.lastOverview())
                .or(() -> phone.isQuiet() ? Optional.empty() : Optional.of("no message has ended the phone's alarm"));
    }

    @Override
    public void close() {
        clients.values().forEach(Sampler::close);
        overviews.values().forEach(Sampler::close);
        sockets.forEach(NamespaceSockets::close);
        fleet.close();
    }
}
