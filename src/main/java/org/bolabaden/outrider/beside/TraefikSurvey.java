package org.bolabaden.outrider.beside;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.docker.DockerInspection;
import org.bolabaden.outrider.registry.TraefikVersion;
import org.bolabaden.outrider.traefik.TraefikApi;
import org.bolabaden.outrider.traefik.model.EntryPoint;

/** Looks at this host's Traefik. */
public record TraefikSurvey(DockerInspection docker) {
    private static final int USUAL_API_PORT = 8080;

    /**
     * Asks Docker, and Traefik's API if that is open.
     *
     * @param container Traefik's, if the user has named it
     * @param spare the host's directory for a Traefik that has none
     * @throws IOException if Docker does not answer, or it is unknown what that Traefik needs
     */
    public TraefikNeeds needs(Optional<String> container, FleetAddresses fleet, Path spare) throws IOException {
        TraefikContainer traefik = TraefikChoice.among(docker.containers(), container);
        StaticConfiguration settings =
                StaticConfiguration.of(traefik, path -> docker.file(traefik.name(), path.toString()));
        return new TraefikNeeds(
                traefik, settings, openApi(traefik, settings).flatMap(TraefikSurvey::version), fleet, spare);
    }

    /** Where {@code api.insecure} answers. The host reaches a container's own address also at ports that are not published. */
    private static Optional<URI> openApi(TraefikContainer traefik, StaticConfiguration settings) {
        Optional<EntryPoint> own = Optional.ofNullable(settings.entryPoints().get("traefik"));
        Optional<String> host = traefik.isInHostNetwork()
                ? Optional.of(own.map(EntryPoint::host)
                        .filter(bound -> bound.matches("[1-9][0-9.]+"))
                        .orElse("127.0.0.1"))
                : traefik.ofNetworks("IPAddress").stream().findFirst();
        return host.filter(any -> settings.tree().at("api", "insecure").exists())
                .map(found -> URI.create(
                        "http://" + found + ":" + own.map(EntryPoint::port).orElse(USUAL_API_PORT)));
    }

    private static Optional<TraefikVersion> version(URI api) {
        try {
            return TraefikApi.at(api).version();
        } catch (IOException silent) {
            return Optional.empty();
        }
    }
}
