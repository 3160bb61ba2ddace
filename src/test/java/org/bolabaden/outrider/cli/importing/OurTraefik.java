package org.bolabaden.outrider.cli.importing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;

/** Outrider's edge on Traefik, with the entry points web and websecure. One process serves all registries. */
final class OurTraefik implements OurEdge {
    private final Path directory;
    private final TraefikProcess traefik;
    private int served;

    OurTraefik(Path directory) throws IOException {
        this(directory, TraefikProcess.traefik());
    }

    /** @param builder with whatever else the user's Traefik has */
    OurTraefik(Path directory, TraefikProcess.Builder builder) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.traefik = builder.entryPoint("websecure")
                .oftenChanged()
                .throttle(Duration.ofMillis(10))
                .start();
    }

    /**
     * For files of the user's own, such as middlewares that the import keeps by name. Write them before {@link #serve}.
     */
    TraefikProcess process() {
        return traefik;
    }

    @Override
    public ImportedRegistry serve(String imported, boolean https) throws Exception {
        ImportedRegistry registry =
                new ImportedRegistry(directory, imported, """
                traefik: {http_entrypoint: web%s}
                templates: [{input: "builtin:traefik-http", output: dynamic/outrider.yaml}]
                """.formatted(https ? ", https_entrypoint: websecure" : ""));
        traefik.write("outrider.yaml", registry.rendered().getFirst());
        // Traefik reads all its files at each change, so with this router it has the registry too.
        String mark = "mark" + ++served;
        traefik.write(
                "mark.yaml",
                "http: {routers: {%s: {rule: 'Host(`%<s.invalid`)', service: noop@internal}}}".formatted(mark));
        traefik.awaitRouter(mark);
        return registry;
    }

    @Override
    public EdgePorts ports() {
        return new EdgePorts(traefik.port("web"), traefik.port("websecure"));
    }

    @Override
    public void close() {
        traefik.close();
    }

    @Override
    public String toString() {
        return "our Traefik";
    }
}
