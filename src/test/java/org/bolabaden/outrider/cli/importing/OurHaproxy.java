package org.bolabaden.outrider.cli.importing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Outrider's edge on HAProxy, with http and tcp services. Each registry gets a new process, which takes some
 * milliseconds.
 */
final class OurHaproxy implements OurEdge {
    private final Path directory;
    private final Path certificate;
    private final EdgePorts ports = EdgePorts.free();
    private PlainHaproxy running;

    OurHaproxy(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.certificate = OurEdge.certificate(directory);
        try (var script = getClass().getResourceAsStream("/templates/outrider-auth.lua")) {
            Files.write(directory.resolve("outrider-auth.lua"), script.readAllBytes());
        }
    }

    @Override
    public ImportedRegistry serve(String imported, boolean https) throws Exception {
        close();
        ImportedRegistry registry = new ImportedRegistry(directory, imported, """
                haproxy: {http_bind: "127.0.0.1:%d", https_bind: "127.0.0.1:%d", tcp_bind: 127.0.0.1%s}
                templates: [{input: "builtin:haproxy-tcp", output: tcp.cfg}, {input: "builtin:haproxy-http", output: http.cfg}]
                """.formatted(
                        ports.plain(), ports.secure(), https ? ", certificate: " + certificate : ""));
        // A loaded machine may take longer to connect than the templates wait.
        String text = String.join("\n", registry.rendered()).replace("timeout connect 500ms", "timeout connect 20s");
        running = new PlainHaproxy(directory, text);
        return registry;
    }

    @Override
    public EdgePorts ports() {
        return ports;
    }

    @Override
    public void close() {
        if (running != null) {
            running.close();
        }
    }

    @Override
    public String toString() {
        return "our HAProxy";
    }
}
