package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.Bootstrapped.Ended;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first command on hosts whose Docker, processor or sudo is not that of the tests' machine. */
@Tag("slow")
@Tag("long")
class OtherHostsTest {
    private static final String INSTALL = "helm-free-deploy/bootstrap.sh --no-input --private --domain example.org"
            + " --email admin@example.org --name node1.example.org --address 127.0.0.1 --authority https://localhost/dir";
    /** The build alone, which takes a tenth of the time. */
    private static final String BUILD = """
            set -uo pipefail
            HERE=$PWD/helm-free-deploy DOMAIN=example.org ACME_EMAIL=admin@example.org NODE=node1 NODE_ADDRESS=127.0.0.1
            for part in messages settings files containers; do . $HERE/lib/$part.sh; done
            settle /nowhere no
            TMPDIR=/run draft_compose_env
            must "no image" build_images
            """;

    private static final String OLD_PROCESSOR = """
            start*) if grep ^create ../calls | tail -n 1 | grep -q ubi9; then echo 'no x86-64-v2' >&2; exit 127; fi ;;
            """;
    private static final String OLD_BUILDX = """
            'buildx version') echo github.com/docker/buildx v0.12.1 0000000; exit ;;
            compose*' build '*) echo 'compose build requires buildx 0.17.0 or later' >&2; exit 1 ;;
            """;

    @TempDir
    Path directory;

    /**
     * @param responses the branches of a shell's {@code case} for the calls that this host's Docker answers in its own
     *     way
     */
    private Ended on(String responses, String script) {
        Debian.needRoot();
        Path resources = Path.of("src/test/resources/deployment").toAbsolutePath();
        return Bootstrapped.script(
                List.of(
                        "unshare",
                        "--mount",
                        "--net",
                        "bash",
                        resources + "/small-host.sh",
                        directory.toString(),
                        "exec bash '" + resources + "/other-host.sh' \"$SCRIPT\""),
                Map.of(
                        "AVAILABLE",
                        "7000",
                        "COMPOSE",
                        Debian.cache().resolve("compose/docker-compose").toString(),
                        "DIFFERS",
                        "case $* in " + responses + " esac",
                        "SCRIPT",
                        script));
    }

    private String calls() {
        return Deployment.text(directory.resolve("calls"));
    }

    @Test
    void aHostWithAnOldProcessorAnOldBuildxAndRockysSudoBecomesANode() {
        Ended ended = on(OLD_PROCESSOR + OLD_BUILDX, """
                echo 'Defaults    secure_path = /sbin:/bin:/usr/sbin:/usr/bin' >/etc/sudoers
                %s
                "$(PATH=/sbin:/bin:/usr/sbin:/usr/bin command -v outrider)" uninstall --yes --purge
                test ! -L /usr/bin/outrider
                """.formatted(INSTALL));

        ended.assertExit(0);
        assertThat(ended.said())
                .containsSubsequence(
                        "taking the native build",
                        "no x86-64-v2",
                        "outrider upgrade --build native",
                        "taking the JVM build",
                        "where to look",
                        "Outrider is gone");
        assertThat(calls()).containsSubsequence("Dockerfile.jvm", "build -t outrider-edge:", "sources=jvm-", " up -d");
    }

    @ParameterizedTest
    @ValueSource(strings = {"create*mandrel*", "cp*/target/outrider*", "build*Dockerfile.native*", "run*version"})
    void whicheverStepOfTheNativeBuildFailsTheJvmBuildIsTaken(String step) {
        Ended ended = on(step + ") exit 1 ;;", BUILD);

        ended.assertExit(0);
        assertThat(calls()).contains("sources=jvm-");
    }

    @Test
    void aNativeBuildThatWorksIsKept() {
        assertThat(on("", BUILD).exit()).isZero();
        assertThat(calls()).contains("sources=native-").doesNotContain("temurin");
    }

    @Test
    void aNativeBuildThatWasAskedForIsNotReplaced() {
        Ended ended = on(OLD_PROCESSOR, "OUTRIDER_BUILD=native\n" + BUILD);

        ended.assertExit(1);
        assertThat(ended.said()).contains("--build jvm");
        assertThat(calls()).doesNotContain("temurin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"traefik", "haproxy", "debian"})
    void anImageThatCannotBePulledIsNamedBeforeAnythingIsCompiled(String image) {
        Ended ended = on("pull*/" + image + ":*) exit 1 ;;", BUILD);

        ended.assertExit(1);
        assertThat(ended.said())
                .containsPattern(image + ":\\S+ cannot be pulled")
                .contains("docker login");
        assertThat(calls()).doesNotContain("create");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"manifest for $2 not found: manifest unknown", "failed to resolve reference $2: $2: not found"})
    void aPinThatDoesNotExistGivesWayToItsReleaseLine(String error) {
        Ended ended =
                on("pull*:*.*.*) echo \"" + error + "\" >&2; exit 1 ;;", INSTALL + " --profiles 'edge observability'");

        ended.assertExit(0);
        assertThat(ended.said())
                .containsPattern("does not have \\S+haproxy:3.2.\\d+, so this node uses \\S+haproxy:3.2 ");
        assertThat(List.of("haproxy:3.2", "traefik:v3.7", "prometheus:v3", "alloy:latest", "builder-image:jdk-25"))
                .allSatisfy(line -> assertThat(calls()).containsSubsequence(line + "\ntag ", line + " ", " up -d"));
    }

    @Test
    void aPinIsNotGivenUpForAnotherFaultOfTheRegistry() {
        assertThat(on("pull*:*.*.*) echo toomanyrequests >&2; exit 1 ;;", BUILD).exit())
                .isOne();
        assertThat(calls()).doesNotContain("\ntag ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUpgradePullsTheBasesAndAReplacedPinAgainIfItCan(boolean online) {
        Ended ended =
                on("""
                'image inspect docker.io/'*) exit ;;
                inspect*Id*/traefik:*) echo that-of-the-line; exit ;;
                inspect*Id*) echo "$4"; exit ;;
                pull*) %s; exit ;;
                """.formatted(online), INSTALL + " --no-start --profiles 'edge logs'; helm-free-deploy/upgrade.sh");

        ended.assertExit(0);
        assertThat(ended.said().contains("cannot be pulled again")).isNotEqualTo(online);
        assertThat(calls().lines().takeWhile(call -> !call.startsWith("build ")))
                .filteredOn(call -> call.startsWith("pull docker.io/"))
                .map(call -> call.replaceAll(".*/|:.*", ""))
                .isEqualTo(online ? List.of("debian", "eclipse-temurin", "haproxy", "traefik") : List.of("debian"));
    }

    @ParameterizedTest
    @CsvSource({
        "/var/snap/docker/common/var-lib-docker [name=apparmor], is the snap",
        "/home/me/.local/share/docker [name=rootless name=cgroupns], is rootless",
        "/var/lib/docker/1000.1000 [name=userns], has userns-remap"
    })
    void aDockerThatCannotRunANodeIsRefusedAtOnce(String info, String fault) {
        Ended ended = on("info*Security*) echo '" + info + "'; exit ;;", INSTALL);

        ended.assertExit(1);
        assertThat(ended.said()).containsSubsequence("FAILED: Docker " + fault, "to fix it", "nothing was changed");
    }
}
