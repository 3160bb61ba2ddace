package org.bolabaden.outrider.cli.checktraefik;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.blackbox.Pki;

/** The files of all set-ups of one proxy, laid out for this run: its own, its backends' and the sidecar's. */
final class SetUpFiles {
    private static final Path WRITTEN = Path.of("src/test/resources/beside");

    private final String proxy;
    private final Loopback network;
    private final Path directory;
    private final List<SetUp> setUps;

    /**
     * Finds them.
     *
     * @param proxy {@code haproxy} or {@code traefik}
     * @param directory where they go
     */
    SetUpFiles(String proxy, Loopback network, Path directory) throws IOException {
        this.proxy = proxy;
        this.network = network;
        this.directory = directory;
        this.setUps = SetUp.ALL.stream()
                .filter(one -> one.files().startsWith(proxy + "/"))
                .toList();
        Pki pki = new Pki(directory.resolve("pki"));
        Pki.Issued server = pki.issue("server");
        Files.copy(pki.ca(), directory.resolve("ca.pem"));
        Files.copy(server.certificate(), directory.resolve("server.pem"));
        Files.copy(server.key(), directory.resolve("server.key"));
    }

    List<SetUp> setUps() {
        return setUps;
    }

    Path directory() {
        return directory;
    }

    /** Lays that file of a set-up there, with the addresses and paths of this run. */
    Path lay(String file, Path target) throws IOException {
        return Files.writeString(target, text(WRITTEN.resolve(file)));
    }

    /** All files of that name in one, behind the proxy's own. */
    Path together(String name) throws IOException {
        StringBuilder text = new StringBuilder();
        if (Files.exists(WRITTEN.resolve(proxy).resolve(name))) {
            text.append(text(WRITTEN.resolve(proxy).resolve(name)));
        }
        for (SetUp setUp : setUps) {
            Path file = WRITTEN.resolve(setUp.files()).resolve(name);
            if (Files.exists(file)) {
                text.append(text(file)).append('\n');
            }
        }
        return Files.writeString(directory.resolve(name), text);
    }

    /** Each file of that name, as one of its set-up's name. */
    void apart(String name, Path target) throws IOException {
        Files.createDirectories(target);
        for (SetUp setUp : setUps) {
            if (Files.exists(WRITTEN.resolve(setUp.files()).resolve(name))) {
                lay(setUp.files() + "/" + name, target.resolve(setUp.name() + ".yaml"));
            }
        }
    }

    /** What the sidecar beside the proxy reads. */
    void services(Path configuration) throws IOException {
        Files.createDirectories(configuration);
        lay(proxy + "/services.yaml", configuration.resolve("services.yaml"));
        apart("services.yaml", configuration.resolve("services.d"));
    }

    private String text(Path file) throws IOException {
        return network.translate(Files.readString(file)).replace("/etc/" + proxy, directory.toString());
    }
}
