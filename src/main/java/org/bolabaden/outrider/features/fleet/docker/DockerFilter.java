package org.bolabaden.outrider.features.fleet.docker;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.http.UnixSocket;

/**
 * The installer's HAProxy between Traefik and Docker, which keeps refused containers from Traefik. Its other half is
 * {@code helm-free-deploy/docker-filter/haproxy.cfg}.
 *
 * @param directory has the sockets and the file that the filter shares with Outrider alone
 */
public record DockerFilter(Path directory) {
    private static final int TIMEOUT_MILLIS = 2_000;

    /** A command has to fit into the filter's buffer of 256 kB, and a line may have several rules. */
    private static final int LINES_IN_A_COMMAND = 16;

    private static final String PREPARED = "New version created: ";

    /** Returns the filter if this node's Traefik is behind it. Only then does the installer make its directory. */
    public static Optional<DockerFilter> of(NodeSettings settings) {
        return settings.discovery().flatMap(DiscoverySettings::docker).flatMap(DockerFilter::at);
    }

    private static Optional<DockerFilter> at(Path socket) {
        return Optional.of(socket.resolveSibling("outrider"))
                .filter(directory -> Files.isDirectory(directory) && socket.endsWith("docker-filter/docker.sock"))
                .map(DockerFilter::new);
    }

    /** Returns the socket to which the filter sends Traefik's requests for the list of containers. */
    Path listSocket() {
        return directory.resolve("list.sock");
    }

    private Path map() {
        return directory.resolve("refused.map");
    }

    /** Returns what the filter reads at its start; nothing if the file is unreadable. */
    public RefusedContainers saved() {
        try {
            return RefusedContainers.parse(Files.readString(map()));
        } catch (IOException unreadable) {
            return RefusedContainers.NONE;
        }
    }

    /**
     * Writes the file for the filter's next start, if it differs.
     *
     * @param waits whether a filter that has just started holds Traefik back until Outrider answers
     * @throws IOException if the file cannot be written
     */
    public void save(RefusedContainers refused, boolean waits) throws IOException {
        String text = (waits ? ":wait yes\n" : "") + String.join("", refused.lines());
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (!Files.exists(map()) || !Arrays.equals(bytes, Files.readAllBytes(map()))) {
            try (AtomicFile.Pending next = AtomicFile.prepare(map(), bytes)) {
                next.commit();
            }
        }
    }

    /**
     * Lets Docker answer Traefik after a boot. The containers in the file stay refused.
     *
     * @throws IOException if the filter does not run
     */
    public void endWait() throws IOException {
        command("add map " + map() + " :held yes", "");
    }

    /**
     * Replaces the map of the running filter in one step. That also tells the filter that Outrider answers.
     *
     * @return false if the filter does not run
     * @throws IOException if it runs, and does not take the map
     */
    public boolean load(RefusedContainers refused) throws IOException {
        if (!Files.exists(admin())) {
            return false;
        }
        try {
            String version = "@" + command("prepare map " + map(), PREPARED) + " " + map();
            for (List<String> lines : refused.lines().stream()
                    .gather(Gatherers.windowFixed(LINES_IN_A_COMMAND))
                    .toList()) {
                command("add map " + version + " <<\n" + String.join("", lines), "");
            }
            command("commit map " + version, "");
            return true;
        } catch (ConnectException stopped) {
            return false;
        }
    }

    /**
     * Makes Traefik list the containers again, which it does about half a second after its stream of events has ended.
     *
     * @throws IOException if the filter does not answer
     */
    public void endTraefiksEvents() throws IOException {
        command("shutdown sessions server events/docker", "");
    }

    private Path admin() {
        return directory.resolve("admin.sock");
    }

    /** Returns the rest of a reply that begins as expected. Most commands have an empty reply. */
    private String command(String command, String expected) throws IOException {
        try (UnixSocket connection = UnixSocket.open(admin(), TIMEOUT_MILLIS)) {
            connection.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
            String reply = new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (expected.isEmpty() ? !reply.isEmpty() : !reply.startsWith(expected)) {
                throw new IOException(
                        admin() + " answered: " + reply.lines().findFirst().orElse("nothing"));
            }
            return reply.substring(expected.length());
        }
    }
}
