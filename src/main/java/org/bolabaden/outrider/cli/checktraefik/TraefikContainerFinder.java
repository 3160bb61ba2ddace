package org.bolabaden.outrider.cli.checktraefik;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the Traefik for clients among a host's containers. */
final class TraefikContainerFinder {
    private static final int HTTPS = 443;

    private TraefikContainerFinder() {}

    /** The named container, else the only Traefik, else the only one that publishes port 443. */
    static TraefikContainer among(List<JsonNode> running, Optional<String> named) throws TraefikInspectionException {
        List<TraefikContainer> all = running.stream().map(TraefikContainer::new).toList();
        if (named.isPresent()) {
            return supported(all.stream()
                    .filter(container -> container.name().equals(named.get()))
                    .findFirst()
                    .orElseThrow(() -> new TraefikInspectionException(
                            "no container named " + named.get() + " runs: docker ps shows the names")));
        }
        List<TraefikContainer> traefiks =
                all.stream().filter(TraefikContainer::isTraefik).toList();
        if (traefiks.isEmpty()) {
            throw new TraefikInspectionException(
                    "no container of Traefik runs on this host: start it, or name its container with --container");
        }
        List<TraefikContainer> chosen = traefiks.stream()
                .filter(container -> traefiks.size() == 1
                        || container.isInHostNetwork()
                        || container.ports().stream().anyMatch(port -> port.published() == HTTPS))
                .toList();
        if (chosen.size() != 1) {
            throw new TraefikInspectionException("several containers of Traefik run ("
                    + traefiks.stream().map(TraefikContainer::name).sorted().collect(Collectors.joining(", "))
                    + "): choose the one that serves clients with --container");
        }
        return supported(chosen.getFirst());
    }

    private static TraefikContainer supported(TraefikContainer traefik) throws TraefikInspectionException {
        if (!traefik.label("com.docker.swarm.service.name").isEmpty()) {
            throw new TraefikInspectionException(
                    traefik
                            + " is a task of Docker Swarm, which routes between hosts itself: run Traefik as a plain container");
        }
        if (traefik.networkMode().startsWith("container:")) {
            throw new TraefikInspectionException(traefik + " uses the network of another container, so its ports are"
                    + " unknown: give it a bridge network or the host's");
        }
        return traefik;
    }
}
