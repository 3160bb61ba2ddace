package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.bolabaden.outrider.blackbox.Debian;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The steps of the release workflow, in its order, around the native executable that was built last. The builder image
 * is a stand-in that hands out this executable. The other architecture's images and files are stand-ins too.
 */
class ReleaseOfATag {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String IMAGES = "127.0.0.1:5000/example/outrider/";

    @TempDir
    Path directory;

    private ReleaseHost host;
    private String version;

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void aTagGivesImagesForBothArchitecturesAndARelease() throws IOException {
        Debian.needRoot();
        Files.copy(
                Debian.executable(),
                Files.createDirectory(directory.resolve("builder")).resolve("outrider"));
        try (ReleaseHost github = new ReleaseHost(directory)) {
            host = github;
            host.start();
            version = host.sh("echo $VERSION");
            build();
            nothingIsPushedWithoutTheOtherArchitecture();
            buildForTheOtherArchitecture();
            host.sh(".ci/release/push && .ci/release/assemble && .ci/release/publish");

            theImagesCanBePulled();
            theReleaseHasItsNotes();
            theReleaseHasItsFiles();
        }
    }

    private void build() {
        host.sh("""
                .ci/release/check "v$VERSION"
                cat >../builder/Dockerfile <<END
                FROM docker.io/library/debian:bookworm-slim
                COPY outrider /built
                SHELL ["sh", "-c", "install -D /built /code/target/outrider"]
                END
                docker build -t "$(sed -n 's/^FROM \\(.*\\) AS build$/\\1/p' src/main/docker/Dockerfile.native)" ../builder
                .ci/release/executable
                """);
        // Not on the host, since Maven may have to fetch its plugins.
        Debian.succeed(900, host.checkout().resolve(".ci/release/packages").toString());
        host.sh(".ci/release/images");
    }

    private void nothingIsPushedWithoutTheOtherArchitecture() {
        assertThat(host.run(".ci/release/push").said()).contains(".tar is missing");
        assertThat(host.run("""
                        mkdir ../other
                        printf '%s\\n' 'FROM scratch' 'COPY Dockerfile /' >../other/Dockerfile
                        docker build -t "outrider:$VERSION-$OTHER" ../other
                        docker save -o "target/release/images/$OTHER.tar" "outrider:$VERSION-$OTHER"
                        .ci/release/push
                        """).said()).contains("expected one for");
        assertThat(directory.resolve("registry/docker")).doesNotExist();
    }

    private void buildForTheOtherArchitecture() {
        host.sh("""
                docker build --platform "linux/$OTHER" -t "outrider:$VERSION-$OTHER" -t "outrider-edge:$VERSION-$OTHER" ../other
                docker save -o "target/release/images/$OTHER.tar" {outrider,outrider-edge}":$VERSION-$OTHER"
                for file in target/release/assets/*; do echo other >"${file/$OWN/$OTHER}"; done
                """);
    }

    private void theImagesCanBePulled() throws IOException {
        List<String> names = Files.readAllLines(host.published().resolve("images.txt"));
        assertThat(names)
                .map(name -> name.replaceFirst("@sha256:[0-9a-f]{64}$", ""))
                .containsExactly(IMAGES + "outrider:" + version, IMAGES + "outrider-edge:" + version);
        assertThat(host.run("docker pull " + names.getFirst()).said())
                .as("the step has logged out")
                .contains("no basic auth credentials");
        host.sh("""
                docker rmi -f $(docker images -q --filter "reference=outrider*" | sort -u)
                docker login "$REGISTRY" -u "$GITHUB_ACTOR" --password-stdin <<<"$REGISTRY_TOKEN"
                """);
        for (String name : names) {
            String tagged = name.replaceFirst("@.*", "");
            assertThat(JSON.readTree(host.sh("docker buildx imagetools inspect --raw " + tagged))
                            .findValuesAsText("architecture"))
                    .containsExactly("amd64", "arm64");
            assertThat(host.sh("docker run --rm " + name + " version")).endsWith("outrider " + version + " (native)");
        }
        assertThat(host.sh("docker run --rm --entrypoint haproxy " + names.getLast() + " -v"))
                .contains("HAProxy version");
    }

    private void theReleaseHasItsNotes() throws IOException {
        List<String> requests = Files.readAllLines(host.published().resolve("requests"));
        String[] created = requests.getFirst().split(" ", 3);
        JsonNode release = JSON.readTree(created[2]);
        String section = Files.readString(host.checkout().resolve("CHANGELOG.md"))
                .split("(?m)^## " + Pattern.quote(version) + "\n", 2)[1]
                .split("(?m)^## ", 2)[0];

        assertThat(created[1]).isEqualTo("/repos/Example/Outrider/releases");
        assertThat(release.path("tag_name").asText()).isEqualTo("v" + version);
        assertThat(release.path("body").asText())
                .doesNotContain("](docs/")
                .contains(IMAGES + "outrider-edge:" + version + "@sha256:");
        assertThat(release.path("body")
                        .asText()
                        .replace("https://git.example.org/Example/Outrider/blob/v" + version + "/", "")
                        .replace("](CHANGELOG.md#", "](#"))
                .startsWith(section + "\n### Images");
        assertThat(requests.getLast()).startsWith("PATCH").contains("\"draft\":false");
    }

    private void theReleaseHasItsFiles() throws IOException {
        String said = host.sh("""
                cd ../published
                sha256sum --check SHA256SUMS
                mkdir ../unpacked
                dpkg-deb -x "outrider_${VERSION}_$OWN.deb" ../unpacked
                tar -xzf "outrider_${VERSION}_linux_$OWN.tar.gz" -C ../unpacked
                tar -xzf "outrider-deploy_$VERSION.tar.gz" -C ../unpacked
                cmp "outrider_${VERSION}_$OWN.cdx.json" ../unpacked/sbom.json
                cd ../unpacked
                cmp outrider ../builder/outrider
                cmp usr/bin/outrider ../builder/outrider
                ./outrider version
                "outrider-$VERSION/helm-free-deploy/bootstrap.sh" --help
                """);
        JsonNode sbom = JSON.readTree(directory.resolve("unpacked/sbom.json").toFile());

        assertThat(said.lines().filter(line -> line.endsWith(": OK"))).hasSize(8);
        assertThat(sbom.at("/metadata/component/version").asText()).isEqualTo(version);
        assertThat(sbom.path("components").findValuesAsText("name")).contains("quarkus-core");
    }
}
