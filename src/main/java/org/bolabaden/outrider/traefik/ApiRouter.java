package org.bolabaden.outrider.traefik;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.files.AtomicFile;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.registry.MachineAddresses;
import org.bolabaden.outrider.registry.NodeSettings.Template;

/**
 * A way to Traefik's API that needs no open port: a router at the entry point for visitors, in a file of its own beside the one that is
 * rendered. It takes requests from this machine alone, with a key that is new at each start. Not for several threads.
 *
 * <p>Traefik reads no file of a directory when it may not read one of them. So the key is first written for its group alone, and, when
 * Traefik has not taken it after some seconds, for whom the rendered file is readable.
 */
public final class ApiRouter {
    private static final String FILE = "outrider-api.yaml";
    private static final int KEY_BYTES = 24;
    // Traefik waits for 2 s before it takes a directory that changes again.
    private static final Duration PATIENCE = Duration.ofSeconds(6);
    private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("------rwx");

    private final String key;
    private final Duration patience;
    private Optional<Written> last = Optional.empty();

    /** What was written, and when. */
    private record Written(Path file, String text, boolean again, long at) {}

    /** Writes nothing yet. */
    public ApiRouter() {
        this(PATIENCE);
    }

    ApiRouter(Duration patience) {
        this.patience = patience;
        byte[] random = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(random);
        key = HexFormat.of().formatHex(random);
    }

    /**
     * Where the API answers once Traefik has read the file, which is written where it is missing.
     *
     * @param templates of which one is for Traefik
     * @param edge where visitors reach that Traefik
     * @return empty: Outrider writes nothing for it, or it has no HTTPS
     * @throws IOException when the file cannot be written
     */
    public Optional<TraefikApi> open(List<Template> templates, URI edge) throws IOException {
        Optional<Path> rendered = ProviderFiles.rendered(templates).stream().findFirst();
        if (rendered.isEmpty() || !"https".equals(edge.getScheme())) {
            return Optional.empty();
        }
        MachineAddresses machine = MachineAddresses.read();
        keep(rendered.get(), text(machine));
        String host = String.valueOf(edge.getHost());
        boolean here =
                HostName.isAddress(host.replaceAll("[\\[\\]]", "")) && machine.has(host.replaceAll("[\\[\\]]", ""));
        return Optional.of(TraefikApi.by(
                URI.create("https://" + (here ? host : "127.0.0.1") + (edge.getPort() < 0 ? "" : ":" + edge.getPort())),
                key));
    }

    private void keep(Path rendered, String text) throws IOException {
        Path file = rendered.resolveSibling(FILE);
        long now = System.nanoTime();
        boolean same = last.filter(written -> written.file().equals(file)
                                && written.text().equals(text)
                                && (written.again() || now - written.at() < patience.toNanos()))
                        .isPresent()
                && Files.exists(file);
        if (!same) {
            boolean refused = last.filter(written ->
                            written.file().equals(file) && written.text().equals(text))
                    .isPresent();
            boolean open = refused || isOpen(file);
            // It may as well be a Traefik that reads rules as Traefik 2 did. Others warn of that key.
            write(file, rendered, refused ? text + "      ruleSyntax: \"v3\"\n" : text, open);
            last = Optional.of(new Written(file, text, refused, now));
        }
    }

    /** An earlier process has found out that Traefik needs it. */
    private static boolean isOpen(Path file) throws IOException {
        return Files.exists(file) && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    }

    /** Writes a file for those who may read the rendered one; unless it is open, for its owner and group alone. */
    static void write(Path file, Path rendered, String text, boolean open) throws IOException {
        try (AtomicFile.Pending pending = AtomicFile.prepare(file, text.getBytes(StandardCharsets.UTF_8))) {
            Set<PosixFilePermission> mode = new HashSet<>(PosixFilePermissions.fromString("rw-r--r--"));
            if (Files.exists(rendered)) {
                mode.retainAll(Files.getPosixFilePermissions(rendered));
                try {
                    Files.setAttribute(pending.path(), "unix:gid", Files.getAttribute(rendered, "unix:gid"));
                } catch (FileSystemException foreign) {
                    // Then it is for Outrider's own group, and perhaps for all in a moment.
                }
            }
            if (!open) {
                mode.removeAll(OTHERS);
            }
            Files.setPosixFilePermissions(pending.path(), mode);
            pending.commit();
        }
    }

    private String text(MachineAddresses machine) {
        String here = machine.all().stream()
                .map(InetAddress::getHostAddress)
                .sorted()
                .map(address -> "ClientIP(`" + address + "`)")
                .collect(Collectors.joining(" || "));
        return """
                # Outrider's own way to Traefik's API. The key is new at each start.
                http:
                  middlewares:
                    ":api": {compress: {}}
                  routers:
                    ":api":
                      rule: "PathPrefix(`/api/`) && Header(`%s`, `%s`) && (%s)"
                      priority: 1000000
                      service: "api@internal"
                      middlewares: [":api"]
                      tls: {}
                """.formatted(TraefikApi.KEY_HEADER, key, here);
    }
}
