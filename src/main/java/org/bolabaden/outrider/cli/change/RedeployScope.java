package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.change.RedeployExposure.Unheld;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.DockerApi;

/**
 * What one redeploy covers, and how each of its services is protected.
 *
 * @param named the services that the user has asked for: by their name, or as the sites of a project
 * @param running the containers that may be replaced
 * @param localOnly this node's routers that other nodes do not serve
 */
record RedeployScope(
        ReplacedContainers containers,
        ClosedSites closed,
        List<String> named,
        List<Container> running,
        List<DiscoveredRoutesJson.Home> localOnly) {

    /**
     * Asks the sidecar and Docker what the name means, or else the project.
     *
     * @throws IOException if it means nothing on this node; the message says what to type
     */
    static RedeployScope find(
            SidecarClient sidecar, NodeSettings settings, Optional<String> name, TypedComposeCommand compose)
            throws IOException {
        try {
            return of(sidecar, settings, name, compose);
        } catch (IOException absent) {
            String here = " " + settings.node();
            throw RefusedCopies.first(
                            sidecar, subject -> name.map(site -> site + here).equals(Optional.of(subject)))
                    .or(() -> RefusedCopies.first(sidecar, subject -> subject.endsWith(here))
                            .map(refusal -> absent.getMessage() + "; " + refusal))
                    .map(message -> new IOException(
                            message + " To update a refused copy, run your command without redeploy.", absent))
                    .orElse(absent);
        }
    }

    private static RedeployScope of(
            SidecarClient sidecar, NodeSettings settings, Optional<String> name, TypedComposeCommand compose)
            throws IOException {
        List<DrainsJson.Drain> drains = sidecar.list("/api/v1/drains", DrainsJson.Drain.class);
        DrainsLeftByFailedRedeploys left = DrainsLeftByFailedRedeploys.of(drains, settings.node());
        List<ServiceJson.Service> services = sidecar.list("/api/v1/services", ServiceJson.Service.class);
        DiscoveredRoutesJson.Discovered discovered =
                sidecar.get("/api/v1/discovered", DiscoveredRoutesJson.Discovered.class);
        Optional<DockerApi> docker = ReplacedContainers.docker(settings, System.getenv());
        ReplacedContainers containers;
        List<String> named;
        List<Container> running;
        if (name.isPresent()) {
            RedeployAffectedBackends site = byName(name.get(), services, discovered, left);
            running = runningIfKnown(docker);
            named = site.names();
            List<String> words = Stream.concat(
                            name.stream(), compose.words().stream().flatMap(word -> Stream.of(word.split(" "))))
                    .toList();
            containers = new ReplacedContainers(
                    docker, site.withWholeContainers(running, services, left), words, Optional.empty());
        } else {
            DockerApi api =
                    docker.orElseThrow(() -> new IOException("DOCKER_HOST names another host's Docker; name the site"));
            String project = compose.projectAmong(api.allContainers());
            running = api.containers();
            RedeployAffectedBackends all = RedeployAffectedBackends.ofProject(project, running, services, left);
            List<String> sites =
                    all.only(service -> service.section().equals("http")).names();
            named = sites.isEmpty() ? all.names() : sites;
            containers = new ReplacedContainers(docker, all, List.of(), Optional.of(project));
        }
        return new RedeployScope(
                containers,
                ClosedSites.among(containers.target().names(), drains),
                named,
                running.stream()
                        .filter(one -> !one.isOneOff() && containers.includes(one))
                        .toList(),
                discovered.atHome());
    }

    private static RedeployAffectedBackends byName(
            String name,
            List<ServiceJson.Service> services,
            DiscoveredRoutesJson.Discovered discovered,
            DrainsLeftByFailedRedeploys left)
            throws IOException {
        try {
            return RedeployAffectedBackends.find(name, services, discovered.applications(), left);
        } catch (IOException unknown) {
            throw RedeployAffectedBackends.localOnly(name, discovered.atHome())
                    .map(IOException::new)
                    .orElse(unknown);
        }
    }

    /** A named site needs no Docker. */
    private static List<Container> runningIfKnown(Optional<DockerApi> docker) {
        try {
            return docker.isEmpty() ? List.of() : docker.get().containers();
        } catch (IOException silent) {
            return List.of();
        }
    }

    /** Returns the services whose requests have no other copy to go to. */
    List<String> toHold() {
        return containers.target().alone().stream()
                .filter(site -> !closed.includes(site))
                .toList();
    }

    /** Returns the databases of a project that have a standby. Most updates leave them alone, so their writes are not moved. */
    private List<String> unmoved() {
        RedeployAffectedBackends target = containers.target();
        return target.only(service -> containers.project().isPresent()
                        && !named.contains(service.name())
                        && !target.alone().contains(service.name())
                        && (service.primary().isPresent()
                                || service.backends().stream().anyMatch(backend -> backend.up() && !backend.serving())))
                .names();
    }

    /** Returns the services whose clients go to another node meanwhile. */
    Set<String> toDrain() {
        Set<String> services = new HashSet<>(containers.target().names());
        containers.target().alone().forEach(services::remove);
        unmoved().forEach(services::remove);
        return services;
    }

    /** Returns the clients for whose failure the user must give his consent. A standby has none. */
    List<Unheld> unheld(RedeployLease lease) {
        RedeployExposure exposure = exposure(lease);
        Stream<Unheld> databases =
                containers.target().only(service -> unmoved().contains(service.name())).backends().stream()
                        .filter(ServiceJson.Backend::serving)
                        .map(backend -> exposure.ofService(
                                backend.service(),
                                "it is not drained, since that would move its writes; to drain it, name it"));
        Stream<Unheld> alone =
                lease.notHeld().entrySet().stream().map(one -> exposure.ofService(one.getKey(), one.getValue()));
        return Stream.of(alone, databases, exposure.besideTheServices())
                .flatMap(Function.identity())
                .toList();
    }

    RedeployExposure exposure(RedeployLease lease) {
        return new RedeployExposure(containers.target(), running, localOnly, lease.entryPoints(), lease.authServers());
    }
}
