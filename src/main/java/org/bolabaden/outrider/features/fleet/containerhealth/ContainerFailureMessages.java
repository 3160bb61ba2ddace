package org.bolabaden.outrider.features.fleet.containerhealth;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Words the symptoms of this node's containers, each with the label that fixes it. Pure.
 *
 * @param running Docker's containers, which tell the ports that an application is meant to have
 */
record ContainerFailureMessages(ContainerFailureDiagnosis diagnosis, List<Container> running) {

    SiteRequestPathFault fault() {
        DiscoveredBackend backend = diagnosis.backend();
        boolean failsUnseen = diagnosis.kind() == ContainerFailureDiagnosis.Kind.NO_TLS;
        return new SiteRequestPathFault(
                NodeRoute.hostOf(backend.route()),
                Optional.of(backend.backend().id().service().value()),
                new RequestPathStepFault(
                        RequestPathStep.CONTAINER,
                        diagnosis.kind().word(),
                        "a container that Traefik cannot use",
                        why(),
                        remedy(),
                        failsUnseen && !backend.copy()));
    }

    private String why() {
        String traefik = "Traefik on " + diagnosis.backend().backend().node();
        String address = diagnosis.container().ports().stream()
                .findFirst()
                .map(Endpoint::toString)
                .orElse("");
        return switch (diagnosis.kind()) {
            case NO_SERVER ->
                traefik + " has no healthy server in its service "
                        + diagnosis.container().service();
            case NEVER_OPEN -> traefik + " sends the requests to " + address + ", where no program listens";
            case CLOSED -> traefik + " sends the requests to " + address + ", where the application no longer listens";
            case ONE_REPLICA ->
                traefik + " spreads the requests over "
                        + diagnosis.container().ports().size() + " containers, and not all of them take connections";
            case UNREACHABLE -> traefik + " sends the requests to " + address + ", and that address does not answer";
            case NO_ANSWER -> address + " takes connections, but " + traefik + " gets no HTTP answer from it";
            case NO_TLS ->
                traefik + " speaks HTTPS to " + address + ", and returns an error to clients, probably"
                        + " because the TLS handshake fails";
        };
    }

    private String remedy() {
        return switch (diagnosis.kind()) {
            case NO_SERVER ->
                "If the container runs, Traefik's own health check fails: correct " + key("healthcheck.path")
                        + ". Traefik's log shows the response to that check.";
            case NEVER_OPEN -> ofPort();
            case CLOSED ->
                "Read the container's log: 'docker logs "
                        + container().map(Container::place).orElse("CONTAINER") + "'.";
            case ONE_REPLICA ->
                "Read 'docker compose logs', and restart the container that fails. Traefik skips a failing"
                        + " container automatically if the service has a healthcheck in its Compose file.";
            case UNREACHABLE -> ofNetwork();
            case NO_ANSWER ->
                "If the application speaks HTTPS or gRPC at that port, set " + key("server.scheme")
                        + " to https or h2c. If its log shows no request, Traefik does not reach it. " + ofNetwork();
            case NO_TLS ->
                "If the application speaks plain HTTP, remove " + key("server.scheme")
                        + ". If it has a self-signed certificate, give the service a serversTransport that trusts it.";
        };
    }

    private String ofNetwork() {
        return "Put the container into a network that Traefik reaches, and name that network in the label traefik.docker.network.";
    }

    private String ofPort() {
        int port = diagnosis.container().ports().getFirst().port();
        List<Container.Port> ports = container().stream()
                .flatMap(container -> container.ports().stream())
                .filter(one -> !one.udp())
                .toList();
        List<Integer> exposed =
                ports.stream().map(Container.Port::inside).distinct().sorted().toList();
        if (exposed.isEmpty() || exposed.contains(port)) {
            return "If the application listens at 127.0.0.1, let it listen at 0.0.0.0. If it has another port, set "
                    + key("server.port") + ". If it is still starting, wait.";
        }
        return ports.stream()
                .filter(one -> one.published() == port)
                .findFirst()
                .map(one -> port + " is the host's port, and Traefik needs the container's. " + setPort(one.inside()))
                .orElseGet(() -> "The container exposes "
                        + exposed.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ". "
                        + (exposed.size() == 1
                                ? setPort(exposed.getFirst())
                                : "Write the HTTP port into " + key("server.port") + "."));
    }

    private String setPort(int port) {
        return "Set the label '" + label("server.port") + "=" + port + "'.";
    }

    private String key(String key) {
        return diagnosis.container().service().endsWith("@" + LabelConfigParser.PROVIDER)
                ? "the label " + label(key)
                : "the " + key.replace('.', ' ') + " of the service "
                        + diagnosis.container().service();
    }

    private String label(String key) {
        return "traefik.http.services." + diagnosis.container().service().replaceFirst("@.*", "") + ".loadbalancer."
                + key;
    }

    private Optional<Container> container() {
        String route = diagnosis.backend().route();
        String router = route.substring(route.indexOf(' ') + 1);
        if (!router.endsWith("@" + LabelConfigParser.PROVIDER)) {
            return Optional.empty();
        }
        String rule = "traefik.http.routers." + router.replaceFirst("@.*", "") + ".rule";
        return running.stream().filter(one -> one.label(rule).isPresent()).findFirst();
    }
}
