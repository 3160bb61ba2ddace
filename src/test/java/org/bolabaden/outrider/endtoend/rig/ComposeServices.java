package org.bolabaden.outrider.endtoend.rig;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.bolabaden.outrider.blackbox.Pki;

/** The bundle's compose.yaml as the real Compose reads it. Compose runs once for all tests. */
final class ComposeServices {
    private static String config = "";

    private ComposeServices() {}

    /** The whole file in Compose's long form, with the variables of that node. */
    static JsonNode of(String node, String address) {
        return YamlFile.parse(config().replace("@NODE@", node).replace("@NODE_ADDRESS@", address));
    }

    /** The line that compose.yaml pins of that image, such as 3.7 for traefik:v3.7.23. */
    static String line(String image) {
        return Pattern.compile("image: \\S+/" + image + ":v?(\\d+\\.\\d+)")
                .matcher(new YamlFile(Path.of("helm-free-deploy/compose.yaml")).text())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** The HAProxy of the pinned line. */
    static Path haproxy() {
        Path pinned = cached("haproxy/" + line("haproxy") + "/haproxy");
        Requirement.require(Files.isExecutable(pinned), pinned + " is absent: run .ci/haproxy-versions");
        return pinned;
    }

    /** A file or directory that the scripts in {@code .ci} fetch. */
    static Path cached(String path) {
        String cache = System.getProperty("user.home") + "/.cache/outrider";
        return Path.of(System.getenv().getOrDefault("OUTRIDER_CACHE", cache), path);
    }

    private static synchronized String config() {
        if (config.isEmpty()) {
            Path compose = cached("compose/docker-compose");
            Requirement.require(Files.isExecutable(compose), "Compose is absent: run .ci/compose");
            Pki.Programs.Ended ended = Pki.Programs.run(
                    Path.of("helm-free-deploy"),
                    "env",
                    "-i",
                    "NODE=@NODE@",
                    "NODE_ADDRESS=@NODE_ADDRESS@",
                    compose.toString(),
                    "--file=compose.yaml",
                    "--env-file=/dev/null",
                    "--profile=*",
                    "config",
                    "--format=json");
            if (ended.exit() != 0) {
                throw new AssertionError("Compose refuses compose.yaml: " + ended.text());
            }
            // Compose prints each dollar sign doubled, as it reads it.
            config = ended.text().replace("$$", "$");
        }
        return config;
    }
}
