package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.settings.DiscoverySettings;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.fleet.docker.DockerApi;
import org.bolabaden.outrider.fleet.docker.UnreadyContainer;

/**
 * The containers that a redeployment replaces, and their health according to Docker. A Compose service name does not
 * identify them: many projects have a {@code web}, and an unhealthy one in another project must not keep this one
 * drained.
 *
 * @param docker empty if the command talks to a Docker on another host
 * @param words the name that the user gave, followed by the arguments of the command
 */
record ReplacedContainers(Optional<DockerApi> docker, RedeployAffectedBackends target, List<String> words) {
    private static final String UNIX = "unix://";

    /**
     * Returns a client for the socket of {@code discovery.docker}, or else for the one that the {@code docker} command
     * would use.
     */
    static Optional<DockerApi> docker(NodeSettings settings, Map<String, String> environment) {
        String host = Optional.ofNullable(environment.get("DOCKER_HOST"))
                .filter(value -> !value.isEmpty())
                .orElse(UNIX + "/var/run/docker.sock");
        return settings.discovery()
                .flatMap(DiscoverySettings::docker)
                .or(() ->
                        host.startsWith(UNIX) ? Optional.of(Path.of(host.substring(UNIX.length()))) : Optional.empty())
                .map(DockerApi::new);
    }

    /**
     * Returns a container that is starting, or else one that is unhealthy. The result is also empty if Docker does not
     * answer; Outrider's checks then decide alone.
     */
    Optional<UnreadyContainer> unready() {
        try {
            return docker.isEmpty()
                    ? Optional.empty()
                    : docker.get().unready().stream()
                            .filter(one -> includes(one.container()))
                            .max(Comparator.comparing(UnreadyContainer::starting));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** Returns the image that runs now. After a pull has taken its tag, Docker names it by its id. */
    Optional<String> image() {
        try {
            return docker.isEmpty()
                    ? Optional.empty()
                    : docker.get().containers().stream()
                            .filter(this::includes)
                            .map(Container::image)
                            .filter(name -> !name.isEmpty())
                            .findFirst();
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** Returns the name of the newest container, also if it has crashed. */
    Optional<String> newest() {
        try {
            return docker.isEmpty()
                    ? Optional.empty()
                    : docker.get().allContainers().stream()
                            .filter(container ->
                                    includes(container) || (target.routers().isEmpty() && namesASite(container)))
                            .map(Container::place)
                            .findFirst();
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** Traefik has forgotten the routers of a container that crashed in an earlier redeploy. */
    private boolean namesASite(Container container) {
        return container.labels().entrySet().stream()
                .filter(label -> label.getKey().startsWith("traefik.http.routers."))
                .anyMatch(label -> target.services().stream()
                        .anyMatch(site -> label.getValue().contains("`" + site.name() + "`")));
    }

    boolean includes(Container container) {
        if (words.contains(container.place())) {
            return true;
        }
        // A discovered route is matched by router, because its backend has Traefik's port, not the container's.
        return target.routers().isEmpty()
                ? hasBackendPort(container)
                : target.routers().stream().anyMatch(router -> hasRouter(container, router.replaceFirst("@.*", "")));
    }

    private boolean hasBackendPort(Container container) {
        return container.onHost()
                ? words.contains(container.name())
                : container.ports().stream()
                        .filter(port -> !port.udp())
                        .anyMatch(port -> target.backends().stream()
                                .anyMatch(backend -> backend.backend().endsWith(":" + port.published())));
    }

    /**
     * Returns whether the router belongs to the container. Without router labels, Traefik names the router after the
     * Compose service and project, or after the container.
     */
    private static boolean hasRouter(Container container, String router) {
        String prefix = ("traefik.http.routers." + router + ".").toLowerCase(Locale.ROOT);
        return container.labels().keySet().stream()
                        .anyMatch(label -> label.toLowerCase(Locale.ROOT).startsWith(prefix))
                || Stream.of(
                                container.place(),
                                container.name() + "-"
                                        + container
                                                .label("com.docker.compose.project")
                                                .orElse(""))
                        .anyMatch(name -> name.replaceAll("[^A-Za-z0-9]+", "-").equals(router));
    }
}
