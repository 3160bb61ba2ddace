package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;
import org.bolabaden.outrider.features.fleet.docker.DockerApi;
import org.bolabaden.outrider.features.fleet.docker.LabelDeclaredRouter;

/**
 * The containers that a redeployment replaces. A Compose service name does not identify them: many projects have a
 * {@code web}, and an unhealthy one in another project must not keep this one drained.
 *
 * @param docker empty if the command talks to a Docker on another host
 * @param words the name that the user gave, followed by the arguments of the command
 * @param project the Compose project, if all its containers count
 */
record ReplacedContainers(
        Optional<DockerApi> docker, RedeployAffectedBackends target, List<String> words, Optional<String> project) {

    private static final String UNIX = "unix://";

    /**
     * Returns a client for the socket of {@code discovery.docker}, or else for the one that the {@code docker} command
     * would use.
     */
    static Optional<DockerApi> docker(NodeSettings settings, Map<String, String> environment) {
        return settings.discovery()
                .flatMap(DiscoverySettings::docker)
                .or(() -> commandsSocket(environment))
                .map(DockerApi::new);
    }

    /** Returns the socket that the {@code docker} command uses; empty if it talks to another host. */
    static Optional<Path> commandsSocket(Map<String, String> environment) {
        String host = Optional.ofNullable(environment.get("DOCKER_HOST"))
                .filter(value -> !value.isEmpty())
                .orElse(UNIX + "/var/run/docker.sock");
        return host.startsWith(UNIX) ? Optional.of(Path.of(host.substring(UNIX.length()))) : Optional.empty();
    }

    /**
     * Returns the containers as they are now, the newest first, with the successors of some earlier ones. It is empty if
     * Docker does not answer; Outrider's checks then decide alone.
     */
    List<ContainerRun> now(List<ContainerRun> earlier) {
        Predicate<Container> follows = container -> earlier.stream()
                .map(ContainerRun::container)
                .anyMatch(old ->
                        old.name().equals(container.name()) && old.project().equals(container.project()));
        return runs(follows.or(this::includes));
    }

    /** Returns the other containers of these containers' projects that have clients of their own. */
    List<ContainerRun> beside(List<ContainerRun> own) {
        return runs(other -> !other.project().isEmpty()
                && own.stream().anyMatch(one -> one.container().project().equals(other.project()))
                && own.stream().noneMatch(one -> one.container().name().equals(other.name()))
                && (other.ports().stream().anyMatch(port -> port.published() > 0)
                        || LabelDeclaredRouter.of(other).findAny().isPresent()));
    }

    private List<ContainerRun> runs(Predicate<Container> wanted) {
        try {
            return docker.isEmpty() ? List.of() : docker.get().runs(wanted.and(container -> !container.isOneOff()));
        } catch (IOException silent) {
            return List.of();
        }
    }

    /** Traefik has forgotten the routers of a container that crashed in an earlier redeploy. */
    private boolean namesASite(Container container) {
        return container.labels().entrySet().stream()
                .filter(label -> label.getKey().startsWith("traefik.http.routers."))
                .anyMatch(label -> target.services().stream()
                        .anyMatch(site -> label.getValue().equals("Host(`" + site.name() + "`)")));
    }

    boolean includes(Container container) {
        if (project.isPresent()) {
            return project.get().equals(container.project());
        }
        if (words.contains(container.place())
                || RedeployAffectedBackends.containersOf(target.services().stream())
                        .contains(container.place())) {
            return true;
        }
        // A discovered route is matched by router, because its backend has Traefik's port, not the container's.
        return target.routers().isEmpty()
                ? hasBackendPort(container) || namesASite(container)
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
    static boolean hasRouter(Container container, String router) {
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
