package org.bolabaden.outrider.publicfiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.PatientSocket;

/** A host of the test's network that runs HAProxy on a public file. */
final class ProxyHost {

    private static final List<String> SETTINGS = List.of(
            "pxname", "svname", "status", "weight", "uweight", "addr", "bck", "slim", "check_rise", "check_fall");

    private final Path home;

    ProxyHost(Namespaces network, String name, Path directory, PublicFile file, Pki.Issued certificate)
            throws IOException {
        home = Files.createDirectories(directory.resolve(name).resolve("empty")).getParent();
        Files.writeString(
                home.resolve("site.pem"),
                Files.readString(certificate.certificate()) + Files.readString(certificate.key()));
        Files.writeString(
                home.resolve("hosts"),
                IntStream.rangeClosed(1, 4)
                        .mapToObj("10.99.0.10%1$d host%1$d host_%1$d\n"::formatted)
                        .collect(Collectors.joining()));
        Files.writeString(home.resolve("check-port"), "#!/bin/bash\nexec 3<>\"/dev/tcp/$3/$4\"\n")
                .toFile()
                .setExecutable(true);
        Path config = Files.writeString(
                home.resolve("haproxy.cfg"),
                "global\n    stats socket " + socket() + " mode 660 level admin\n"
                        + file.text().replace("@HOME@", home.toString()));
        network.start(
                name,
                home.resolve("log"),
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount -n --bind \"$0\" /etc/hosts && exec \"$@\"",
                home.resolve("hosts").toString(),
                HaproxyVersion.V3_2.program().toString(),
                "-db",
                "-f",
                config.toString());
    }

    String socket() {
        return home.resolve("admin.sock").toString();
    }

    void awaitStart() {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(Path.of(socket()))
                        .as(Files.readString(home.resolve("log")))
                        .exists());
    }

    /** Returns the columns of {@code show stat} for each server. */
    private List<Map<String, String>> servers() throws IOException {
        List<String[]> rows = PatientSocket.ask(socket(), "show stat -1 4 -1")
                .substring(2)
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.split(",", -1))
                .toList();
        List<String> names = List.of(rows.getFirst());
        return rows.stream()
                .skip(1)
                .map(row -> Stream.concat(SETTINGS.stream(), Stream.of("check_status"))
                        .collect(Collectors.toMap(name -> name, name -> row[names.indexOf(name)])))
                .toList();
    }

    /** Returns true if no server is up only because HAProxy has not checked it yet. */
    boolean hasCheckedAll() throws IOException {
        return servers().stream()
                .noneMatch(server -> server.get("status").startsWith("UP")
                        && server.get("check_status").contains("INI"));
    }

    /** Returns true if the file's first server gets no new sessions. */
    boolean firstIsOut() throws IOException {
        Map<String, String> first = servers().getFirst();
        return first.get("status").matches("(DOWN|MAINT|DRAIN|NOLB).*")
                || first.get("weight").equals("0");
    }

    /** Returns a line for each server with what a command on the socket can change. */
    List<String> settings() throws IOException {
        return servers().stream()
                .map(server -> SETTINGS.stream()
                        .map(server::get)
                        .collect(Collectors.joining(" "))
                        .replaceFirst(" \\d+/\\d+ ", " "))
                .toList();
    }
}
