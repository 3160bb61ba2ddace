package org.bolabaden.outrider.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.DescribedResponses;
import org.bolabaden.outrider.blackbox.InternalErrors;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;

/**
 * Today's build on a copy of a recorded node's files, at the node's address and at the time of the record. No peer,
 * Docker or authority answers, so all that it knows comes from those files.
 */
final class UpgradedNode implements AutoCloseable {
    private final Path record;
    private final Path root;
    private final String name;
    private final String address;
    private final Namespaces network = new Namespaces();
    private final List<Process> processes = new ArrayList<>();

    UpgradedNode(Path release, Path directory, String name, int number) throws IOException {
        this.record = release.resolve("fleet").toAbsolutePath();
        this.root = Released.copyOf(record.resolve("files"), directory);
        this.name = name;
        this.address = "10.99.0." + number;
        network.host(name, number);
        Files.setPosixFilePermissions(root.resolve("peers_token"), PosixFilePermissions.fromString("rw-------"));
        Files.createDirectory(file("import"));
        Released.copyOf(record.resolve("leftovers"), root.resolve("birch/dynamic"));
        Pki.Programs.Ended unpacked = Pki.Programs.run(
                root.resolve("douglas/state"),
                "tar",
                "-xzf",
                record.resolve("pulled.tar.gz").toString());
        assertThat(unpacked.exit()).as(unpacked.text()).isZero();
    }

    /** Starts HAProxy on the release's file, as it runs on during an upgrade. */
    void startHaproxy() {
        start("haproxy.log", List.of("haproxy", "-W", "-S", mounted("master.sock"), "-f", mounted("haproxy")));
        await().atMost(Sidecar.TIMEOUT).until(() -> Files.exists(file("admin.sock")));
    }

    void startTraefik() {
        start("traefik.log", List.of(NodeTraefik.program("3.6").toString(), "--configFile=" + mounted("traefik.yaml")));
    }

    void startOutrider() throws IOException {
        Instant recorded =
                Instant.parse(Files.readString(record.resolve("time")).strip());
        List<String> command = new ArrayList<>(List.of(
                "env",
                // The changelog's step for a distributed services.yaml that names the loopback.
                "OUTRIDER_REGISTRY_MAY=everything",
                // And its step for each node.
                "OUTRIDER_PUBLIC=false",
                "LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1",
                "FAKETIME=%+d"
                        .formatted(
                                recorded.getEpochSecond() + 10 - Instant.now().getEpochSecond()),
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0"));
        command.addAll(Artefact.command("run", "--config", mounted("etc")));
        start("log", command);
        InternalErrors.watch(file("log"));
    }

    private String mounted(String path) {
        return RecordedFleet.ROOT.resolve(name).resolve(path).toString();
    }

    private void start(String log, List<String> program) {
        List<String> command = new ArrayList<>(List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind \"$0\" " + RecordedFleet.ROOT + " && exec \"$@\"",
                root.toString()));
        command.addAll(program);
        processes.add(network.start(name, file(log), command.toArray(String[]::new)));
    }

    void awaitAnswer() {
        await().atMost(Sidecar.TIMEOUT.multipliedBy(4))
                .failFast(() -> assertThat(processes).as(this::log).allMatch(Process::isAlive))
                .until(() -> report().has("node"));
    }

    /** A file of the node as it is now. */
    Path file(String path) {
        return root.resolve(name).resolve(path);
    }

    /** That file as the release left it. */
    Path recordedFile(String path) {
        return record.resolve("files").resolve(name).resolve(path);
    }

    /** What the release said: {@code report}, {@code discovered} or {@code certificates}. */
    JsonNode recorded(String response) throws IOException {
        return Released.json(record.resolve("answers/" + name + "/" + response + ".json"));
    }

    JsonNode get(String route) {
        String path = "/api/v1/" + route;
        return DescribedResponses.checked(
                        "GET", path, network.get(name, "http://" + address + ":9180" + path, "application/json"))
                .json();
    }

    /** What the node tells its peers. */
    JsonNode report() throws IOException {
        String text = RecordedFleet.report(network, name, address, Files.readString(root.resolve("peers_token")));
        return DescribedResponses.checked(
                        "GET",
                        "/api/v1/local",
                        new Sidecar.Response(200, "application/json", text.isEmpty() ? "{}" : text))
                .json();
    }

    String log() {
        try {
            return Files.readString(file("log"));
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    @Override
    public void close() {
        for (Process process : processes.reversed()) {
            List<ProcessHandle> workers = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            workers.forEach(ProcessHandle::destroyForcibly);
        }
        network.close();
    }
}
