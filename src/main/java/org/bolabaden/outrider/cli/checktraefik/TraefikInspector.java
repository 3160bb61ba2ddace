package org.bolabaden.outrider.cli.checktraefik;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.docker.DockerInspection;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;

/** Inspects the user's own Traefik container on this host, for {@code outrider check-traefik}. */
public record TraefikInspector(DockerInspection docker) {
    private static final int USUAL_API_PORT = 8080;

    /**
     * Finds the changes that the user's Traefik needs, by asking Docker and, if it is open, Traefik's API.
     *
     * @param container the name of Traefik's container, if the user gave one
     * @param spare the directory on the host for Outrider's files, if Traefik's file provider has none there
     * @throws IOException if Docker does not answer, or it is unknown what that Traefik needs
     */
    public TraefikRequirements requirements(Optional<String> container, TrustedProxyAddresses trusted, Path spare)
            throws IOException {
        TraefikContainer traefik = TraefikContainerFinder.among(docker.containers(), container);
        StaticConfiguration settings =
                StaticConfiguration.of(traefik, path -> docker.file(traefik.name(), path.toString()));
        return new TraefikRequirements(
                traefik, settings, openApi(traefik, settings).flatMap(TraefikInspector::version), trusted, spare);
    }

    /**
     * Where {@code api.insecure} answers. The host reaches a container's own address also at ports that are not
     * published.
     */
    private static Optional<URI> openApi(TraefikContainer traefik, StaticConfiguration settings) {
        if (!settings.tree().at("api", "insecure").exists()) {
            return Optional.empty();
        }
        Optional<EntryPoint> own = Optional.ofNullable(settings.entryPoints().get("traefik"));
        Optional<String> host = traefik.isInHostNetwork()
                ? Optional.of(own.map(EntryPoint::host)
                        .filter(bound -> bound.matches("[1-9][0-9.]+"))
                        .orElse("127.0.0.1"))
                : traefik.ofNetworks("IPAddress").stream().findFirst();
        return host.map(found ->
                URI.create("http://" + found + ":" + own.map(EntryPoint::port).orElse(USUAL_API_PORT)));
    }

    private static Optional<TraefikVersion> version(URI api) {
        try {
            return TraefikApi.at(api).version();
        } catch (IOException silent) {
            return Optional.empty();
        }
    }
}
