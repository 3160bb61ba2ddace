package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The networks whose addresses {@code outrider apply} takes for host-local ones. */
class DockerNetworksTest {
    private static final String ADDRESSES = """
            echo '2: eth0    inet 10.8.0.1/24 scope global eth0'
            echo '3: docker0    inet 172.17.0.1/16 scope global docker0'
            echo '4: br-0123456789ab    inet 172.18.0.1/16 scope global br-0123456789ab'
            echo '5: apps    inet 192.168.40.1/24 scope global apps'
            echo '6: app    inet 192.168.1.2/24 scope global app'
            """;

    @TempDir
    Path programs;

    @Test
    void aBridgeWithANameOfTheOwnersCounts() throws IOException {
        String docker = """
                if [ $2 = ls ]; then printf '1a\\n2b\\n3c\\n'; else printf 'docker0\\n\\napps\\n'; fi
                """;

        assertThat(networksWith(docker)).containsExactly("172.17.0.1/16", "172.18.0.1/16", "192.168.40.1/24");
    }

    @Test
    void theUsualNamesCountWhileDockerDoesNotAnswer() throws IOException {
        String docker = "echo 'Cannot connect to the Docker daemon' >&2; exit 1";

        assertThat(networksWith(docker)).containsExactly("172.17.0.1/16", "172.18.0.1/16");
    }

    private List<String> networksWith(String docker) throws IOException {
        install("ip", ADDRESSES);
        install("docker", docker);
        String script = "set -euo pipefail; PATH=$0:$PATH; . helm-free-deploy/lib/apply/plan.sh; docker_networks";
        String said = Bootstrapped.script(List.of("bash", "-c", script, programs.toString()), Map.of())
                .said();
        return List.of(said.strip().split(" "));
    }

    private void install(String name, String script) throws IOException {
        Path program = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }
}
