package org.bolabaden.outrider.endtoend.rig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.bolabaden.outrider.acceptance.NginxConfiguration;
import org.bolabaden.outrider.blackbox.Pki;

/**
 * Stands in for Traefik's catalogue of plugins, on a host of the fleet's network. Make it before the nodes are
 * installed.
 */
public final class PluginCatalogue {
    private static final String NAME = "plugins.traefik.io";

    private final Path directory;

    public PluginCatalogue(Fleet fleet) throws IOException {
        directory = Files.createDirectories(fleet.directory().resolve("catalogue"));
        Pki.Issued own = fleet.pki().issue("catalogue", "DNS:" + NAME);
        Path file = Files.writeString(directory.resolve("nginx.conf"), NginxConfiguration.of("""
                listen 443 ssl;
                ssl_certificate %s;
                ssl_certificate_key %s;
                location /public/download/ { alias %s/; }
                location /public/validate/ { return 200; }
                """.formatted(
                        own.certificate(), own.key(), directory)));
        fleet.network()
                .host("catalogue", 54)
                .start(
                        "catalogue",
                        directory.resolve("log"),
                        "nginx",
                        "-p",
                        directory + "/",
                        "-c",
                        file.toString(),
                        "-e",
                        "error.log");
        fleet.nodes().forEach(node -> node.write("etc/hosts", "127.0.0.1 localhost\n10.99.0.54 " + NAME + "\n"));
        await().atMost(Daemon.TIMEOUT).until(() -> Files.exists(directory.resolve("nginx.pid")));
    }

    /** The files of a middleware whose source is the Go package {@code plugin}, by their names. */
    public static Map<String, String> files(String module, String source) {
        return Map.of(
                "go.mod",
                "module " + module + "\n",
                ".traefik.yml",
                "{displayName: Test, type: middleware, import: %s, basePkg: plugin, summary: A test, testData: {}}\n"
                        .formatted(module),
                "plugin.go",
                source);
    }

    public void publish(String module, String version, String source) throws IOException {
        Path archive = Files.createDirectories(directory.resolve(module)).resolve(version);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (Map.Entry<String, String> file : files(module, source).entrySet()) {
                zip.putNextEntry(new ZipEntry(module + "@" + version + "/" + file.getKey()));
                zip.write(file.getValue().getBytes(UTF_8));
            }
        }
    }
}
