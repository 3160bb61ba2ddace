package org.bolabaden.outrider.features.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Podman's list has no {@code HostConfig}. */
@Tag("slow")
class PodmanTest {
    @TempDir
    Path directory;

    /** A Podman whose containers and state are all in the test's directory. */
    private String[] podman(String arguments) {
        return ("podman --root %1$s/store --runroot %1$s/run --tmpdir %1$s/tmp --storage-driver vfs --runtime runc"
                        + " --cgroup-manager cgroupfs --events-backend none %2$s")
                .formatted(directory, arguments)
                .split(" ");
    }

    /** Starts a container without an image, which sees this machine's programs. */
    private void run(String name, String network) throws IOException {
        Path root = Files.createDirectory(directory.resolve(name));
        for (String link : List.of("lib", "lib64")) {
            Files.createSymbolicLink(root.resolve(link), Path.of("usr", link));
        }
        Debian.succeed(
                60,
                podman(
                        "run -d --name %s --network %s -l outrider.tcp=16379:6379 --ulimit nofile=1024:1024 --ulimit nproc=1024:1024 -v /usr:/usr:ro --rootfs %s /usr/bin/sleep 300"
                                .formatted(name, network, root)));
    }

    @Test
    void aContainerOnTheHostsNetworkIsSharedAndOneWithoutANetworkIsNot() throws Exception {
        Debian.needRoot();
        Debian.need("podman", "podman");
        Debian.need("runc", "runc");
        Path socket = directory.resolve("api.sock");
        try {
            run("cache", "host");
            run("alone", "none");
            Process service = new ProcessBuilder(podman("system service --time 120 unix://" + socket))
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("service.log").toFile())
                    .start();
            try {
                LocalPublishedServices read = OutriderLabels.read(await().atMost(Duration.ofSeconds(60))
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .until(new DockerApi(socket)::containers, all -> all.size() == 2));

                assertThat(read.published())
                        .extracting(PublishedPortService::name)
                        .containsExactly("cache");
                assertThat(read.notReached())
                        .extracting(LocalPublishedServices.NotReached::container)
                        .containsExactly("alone");
            } finally {
                Stream.concat(service.descendants(), Stream.of(service.toHandle()))
                        .toList()
                        .forEach(ProcessHandle::destroy);
                service.waitFor();
            }
        } finally {
            Debian.run(60, podman("rm --force --ignore --time 0 cache alone"));
            awaitPodmansEnd();
        }
    }

    /** A container's monitor runs {@code podman container cleanup} after {@code rm}, which writes the store anew. */
    private void awaitPodmansEnd() {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> ProcessHandle.allProcesses()
                        .flatMap(process -> process.info().commandLine().stream())
                        .noneMatch(command -> command.contains(directory.toString())));
    }

    @Test
    void aNewerPodmanNamesTheHostsNetworkAndIsAskedNothingMore() throws IOException {
        String list = """
                [{"Names": ["/a"], "NetworkSettings": {"Networks": {"host": {}}}},
                 {"Names": ["/b"], "NetworkSettings": {"Networks": {"podman": {}}}}]
                """;

        assertThat(ContainerListParser.read(PodmanListAdapter.completed(new ObjectMapper().readTree(list), () -> {
                    throw new AssertionError("asked for namespaces");
                })))
                .extracting(Container::onHost)
                .containsExactly(true, false);
    }
}
