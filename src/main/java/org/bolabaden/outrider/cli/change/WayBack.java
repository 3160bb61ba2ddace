package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;
import org.bolabaden.outrider.features.fleet.docker.ContainerSummary;
import org.bolabaden.outrider.features.fleet.docker.DockerApi;
import org.bolabaden.outrider.support.json.JsonTrees;

/**
 * Keeps the images and the settings of a redeploy's running containers, and makes the containers again from them. Compose
 * is not asked, since its files have changed, and only the user's command knows their variables.
 *
 * <p>A second tag keeps an image through a build, and a container that never starts keeps it through {@code image prune --all}.
 */
final class WayBack {
    private static final String KEPT = "outrider-previous";
    // Each changed file costs a request. Those of Compose lie near the root.
    private static final int MAX_CHANGED = 200;
    private static final JsonNode NOTHING = MissingNode.getInstance();
    // This removes the stopped containers first, and then every image without one.
    private static final Pattern PRUNES_ALL = Pattern.compile("system prune[^;&|]* (--all|-[a-z]*a)");

    private final DockerApi docker;
    private final List<ContainerRun> running;
    private final Map<String, ContainerSettings> settings = new HashMap<>();

    WayBack(DockerApi docker, List<ContainerRun> running) {
        this.docker = docker;
        this.running = running;
    }

    /**
     * Returns the way back of these containers. Nothing is changed yet.
     *
     * @throws IOException if there is none
     */
    static WayBack of(ReplacedContainers containers, String command) throws IOException {
        if (PRUNES_ALL.matcher(command).find()) {
            throw none("'system prune --all' would delete the previous images");
        }
        // The sidecar's own socket may be a filter that only reads.
        Optional<DockerApi> docker = ReplacedContainers.commandsSocket(System.getenv())
                .filter(Files::exists)
                .map(DockerApi::new)
                .or(containers::docker);
        List<ContainerRun> running = containers.now(List.of());
        if (docker.isEmpty() || running.isEmpty()) {
            throw none("Docker does not show the containers");
        }
        return new WayBack(
                docker.get(), running.stream().filter(ContainerRun::runs).toList());
    }

    private static IOException none(String why) {
        return new IOException("there is no way back, so nothing was changed: " + why
                + "; to go on without one, leave out --rollback");
    }

    /**
     * Keeps what a rollback needs.
     *
     * @throws IOException if there is no way back
     */
    void secure() throws IOException {
        for (ContainerRun old : running) {
            try {
                secure(old);
            } catch (IOException refused) {
                throw none(old.name() + " cannot be kept with its image " + ContainerSummary.shown(old.tag()) + " ("
                        + refused.getMessage() + ")");
            }
        }
    }

    private void secure(ContainerRun old) throws IOException {
        ContainerSettings own = new ContainerSettings(docker.call("GET", at(old) + "/json", NOTHING));
        settings.put(old.id(), own);
        List<String> changed = docker.call("GET", at(old) + "/changes", NOTHING).findValuesAsText("Path").stream()
                .sorted(Comparator.comparingInt(path -> Path.of(path).getNameCount()))
                .limit(MAX_CHANGED)
                .toList();
        for (String path : changed) {
            if (docker.modified(old.id(), path)
                    .filter(time -> own.wasCopiedIn(path, time))
                    .isPresent()) {
                throw new IOException("Compose has copied " + path + " into it; give that secret or config a file");
            }
        }
        docker.call("POST", tagging(old, keptTag(old)), NOTHING);
        removeKeeper(old);
        ObjectNode keeper = JsonTrees.object().put("Image", keptTag(old)).put("NetworkDisabled", true);
        keeper.putArray("Entrypoint").add("/nothing");
        // It inherits the labels of the image.
        keeper.putObject("Labels").put("com.docker.compose.project", "").put("com.docker.compose.oneoff", "True");
        docker.call("POST", "/containers/create?name=" + KEPT + "-" + old.name(), keeper);
    }

    /** Removes the failed containers, but not their volumes, and starts the earlier ones. */
    void restore(List<ContainerRun> earlier, List<ContainerRun> failed) throws IOException {
        for (ContainerRun one : failed) {
            docker.call("POST", at(one) + "/stop", NOTHING);
            docker.call("DELETE", at(one) + "?force=1", NOTHING);
        }
        Map<String, String> names = running.stream().collect(Collectors.toMap(ContainerRun::id, ContainerRun::name));
        for (ContainerRun old : earlier) {
            ContainerSettings own = Optional.ofNullable(settings.get(old.id()))
                    .orElseThrow(() -> new IOException(old.name() + " has started after this command"));
            docker.call("POST", "/containers/create?name=" + old.name(), own.creation(tagged(old), names));
            for (String network : own.networks().stream().skip(1).toList()) {
                docker.call(
                        "POST",
                        "/networks/" + network + "/connect",
                        JsonTrees.object().put("Container", old.name()).set("EndpointConfig", own.endpoint(network)));
            }
            docker.call("POST", "/containers/" + old.name() + "/start", NOTHING);
        }
    }

    /**
     * Removes what was kept.
     *
     * @param all false to leave its second tag to an image that has lost its own
     */
    void tidy(boolean all) {
        for (ContainerRun old : running) {
            removeKeeper(old);
            if (all || (hasItsTag(old) && !old.tag().equals(keptTag(old)))) {
                var _ = attempt("DELETE", "/images/" + keptTag(old) + "?force=1");
            }
        }
    }

    private void removeKeeper(ContainerRun old) {
        var _ = attempt("DELETE", "/containers/" + KEPT + "-" + old.name() + "?v=1");
    }

    /** Returns a tag of the container's image: its own, unless another image has that now. A prune may have taken all. */
    private String tagged(ContainerRun old) throws IOException {
        if (imageAtTagOf(old).isEmpty()) {
            var _ = attempt("POST", tagging(old, old.tag()));
        }
        docker.call("POST", tagging(old, keptTag(old)), NOTHING);
        return hasItsTag(old) ? old.tag() : keptTag(old);
    }

    private boolean hasItsTag(ContainerRun old) {
        return imageAtTagOf(old).equals(old.imageId());
    }

    private String imageAtTagOf(ContainerRun old) {
        return attempt("GET", "/images/" + old.tag() + "/json").path("Id").asText();
    }

    private static String tagging(ContainerRun old, String tag) {
        return "/images/" + old.imageId() + "/tag?repo=" + tag;
    }

    private JsonNode attempt(String method, String path) {
        try {
            return docker.call(method, path, NOTHING);
        } catch (IOException absent) {
            return NOTHING;
        }
    }

    private static String keptTag(ContainerRun old) {
        return KEPT + ":" + old.name();
    }

    private static String at(ContainerRun container) {
        return "/containers/" + container.id();
    }
}
