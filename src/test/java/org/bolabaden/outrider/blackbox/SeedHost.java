package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of one of the first user's hosts. Its programs see a host name and an /etc of their own, so that his files
 * need no edit. The two templates, which he leaves to be filled in, are copies of the built-in ones. {@code systemctl}
 * is a script that signals HAProxy, and that cannot reload Traefik, as the real one cannot.
 */
public final class SeedHost {
    public static final Path RESOURCES = Path.of("src/test/resources").toAbsolutePath();

    private static final Path TEMPLATES = Path.of("src/main/resources/templates");
    private static final Set<String> OWN =
            Set.of("bolabaden", "haproxy", "traefik", "hosts", "hostname", "resolv.conf");

    private final Path home;
    private final Path enter;

    /**
     * Writes the files below {@code home}.
     *
     * @param configuration the directory that becomes /etc/bolabaden
     * @param hosts the lines of /etc/hosts
     * @param api the address of Outrider's API
     */
    public SeedHost(Path home, String name, Path configuration, String hosts, String api) throws IOException {
        this.home = home;
        Files.createDirectories(etc(""));
        linkToTheMachinesEtc();
        Files.writeString(etc("hosts"), "127.0.0.1 localhost\n" + hosts);
        Files.createSymbolicLink(etc("bolabaden"), configuration);
        install();
        enter = script("enter", """
                mount --bind /etc %1$s/machine && mount --bind %1$s/etc /etc && hostname %2$s || exit 3
                export PATH=%1$s:$PATH OUTRIDER_STATE_DIR=%1$s/state OUTRIDER_API_LISTEN=%3$s
                exec "$@"
                """.formatted(home, name, api));
        script("systemctl", """
                [ "$2" != traefik ] || { echo 'Job type reload is not applicable' >&2; exit 3; }
                [ ! -s %1$s ] || kill -USR2 $(cat %1$s)
                """.formatted(pidFile()));
    }

    private void linkToTheMachinesEtc() throws IOException {
        Path machine = Files.createDirectory(home.resolve("machine"));
        try (Stream<Path> entries = Files.list(Path.of("/etc"))) {
            for (String entry : entries.map(one -> one.getFileName().toString())
                    .filter(one -> !OWN.contains(one))
                    .toList()) {
                Files.createSymbolicLink(etc(entry), machine.resolve(entry));
            }
        }
    }

    private void install() throws IOException {
        for (String directory : List.of("haproxy/haproxy.d", "traefik/dynamic", "bolabaden/templates")) {
            Files.createDirectories(etc(directory));
        }
        put(RESOURCES.resolve("registry/good/services-seed.yaml"), "bolabaden/services.yaml");
        put(RESOURCES.resolve("registry/good/watcher-seed.yaml"), "bolabaden/watcher.yaml");
        put(RESOURCES.resolve("seed/observability.yaml"), "bolabaden/observability.yaml");
        put(RESOURCES.resolve("seed/secrets.env"), "bolabaden/secrets.env");
        put(RESOURCES.resolve("seed/traefik.yaml"), "traefik/dynamic/his.yaml");
        put(TEMPLATES.resolve("traefik-http.qute"), "bolabaden/templates/traefik-http.tmpl");
        put(TEMPLATES.resolve("haproxy-tcp.qute"), "bolabaden/templates/tcp.tmpl");
    }

    /** That place below the host's /etc, as the test sees it. */
    public Path etc(String place) {
        return home.resolve("etc").resolve(place);
    }

    /** Copies a file to that place below the host's /etc. */
    public void put(Path file, String place) throws IOException {
        Files.copy(file, etc(place), StandardCopyOption.REPLACE_EXISTING);
    }

    private Path script(String file, String text) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(home.resolve(file), "#!/bin/sh\n" + text),
                PosixFilePermissions.fromString("rwx------"));
    }

    /** The file in which {@code systemctl} looks for HAProxy's process id. */
    public Path pidFile() {
        return home.resolve("haproxy.pid");
    }

    /** The command as it runs on this host. Its mounts are seen by no other process. */
    public String[] inside(String... command) {
        return Stream.concat(Stream.of("unshare", "--mount", "--uts", enter.toString()), Stream.of(command))
                .toArray(String[]::new);
    }
}
