package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.Bootstrapped.Ended;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The installer takes the best build that the host has room for, and says why; if none fits, it says so before it
 * changes anything.
 */
@Tag("slow")
@Tag("long")
class BuildChoiceTest {
    private static final long MB = 1 << 20;
    private static final String NATIVE = "taking the native build";
    private static final String JVM = "taking the JVM build";

    @TempDir
    Path directory;

    /** What small-host.sh makes the host of. */
    private final Map<String, String> host = new HashMap<>();

    @BeforeEach
    void mayMount() {
        Debian.needRoot();
    }

    private Ended bootstrap(int available, String options) {
        return run(
                available,
                "helm-free-deploy/bootstrap.sh --dry-run --no-input --private --domain example.org"
                        + " --email admin@example.org --name node1.example.org --address 127.0.0.1 " + options);
    }

    /** Runs the check of memory and disk alone, which takes a tenth of the time. */
    private Ended check(int available) {
        return run(available, """
                HERE=$PWD/helm-free-deploy
                for part in messages settings containers checks; do . $HERE/lib/$part.sh; done
                SETTINGS=([PROFILES]=edge [OUTRIDER_BUILD]=${BUILD:-auto} [OUTRIDER_IMAGE]=${IMAGE:-})
                check_capacity
                echo "cap: $MEMORY_CAP"
                exit $FAILED
                """);
    }

    private Ended run(int available, String script) {
        host.put("AVAILABLE", String.valueOf(available));
        host.put("COMPOSE", Debian.cache().resolve("compose/docker-compose").toString());
        return Bootstrapped.script(
                List.of(
                        "unshare",
                        "--mount",
                        "--net",
                        "bash",
                        "src/test/resources/deployment/small-host.sh",
                        directory.toString(),
                        script),
                host);
    }

    private void cgroup(String file, Object content) throws IOException {
        Path path = directory.resolve("cgroup").resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content + "\n");
    }

    @Test
    void aHostWith2GbTakesTheJvmBuildAndSaysWhy() {
        Ended ended = bootstrap(1_465, "");

        ended.assertExit(0);
        assertThat(ended.said())
                .containsSubsequence(
                        JVM,
                        "the native build needs",
                        "1465 MB are available",
                        "would do this",
                        "build Outrider's image");
    }

    @Test
    void aBuildThatWasAskedForAndDoesNotFitIsRefusedAtOnce() {
        Ended ended = bootstrap(3_400, "--build native");

        ended.assertExit(1);
        assertThat(ended.said())
                .containsSubsequence(
                        "3400 MB are available", "--build auto", "--executable FILE", "nothing was changed");
    }

    @Test
    void theAvailableMemoryDecidesAndNotTheTotal() {
        assertThat(check(7_000).said()).contains(NATIVE).doesNotContain("JVM");
        assertThat(check(3_400).said()).contains(JVM);
        assertThat(check(600).said()).contains(JVM);

        Ended full = check(450);
        assertThat(full.exit()).isOne();
        assertThat(full.said())
                .contains("the JVM build needs", "450 MB are available", "--executable FILE or --image NAME");
    }

    @Test
    void swapHelpsOnlyTheJvmBuildAndOnlyInPart() {
        host.put("SWAP", "8000");

        assertThat(check(5_900).said()).contains(JVM);
        assertThat(check(450).said()).contains(JVM, "cap: 400");
        assertThat(check(300).exit()).isOne();
    }

    @Test
    void theLimitOfACgroupCountsButNotItsCachedFiles() throws IOException {
        host.put("CGROUP", "0::/machine/guest/login");
        cgroup("machine/guest/login/memory.max", "max");
        cgroup("machine/guest/memory.max", 2_048 * MB);
        cgroup("machine/guest/memory.current", 1_900 * MB);
        cgroup("machine/guest/memory.stat", "active_file %d\ninactive_file %d".formatted(400 * MB, 600 * MB));

        assertThat(check(7_000).said()).contains(JVM, "1148 MB are available");
    }

    @Test
    void aCgroupOfVersion1MayForbidTheMachinesSwap() throws IOException {
        host.putAll(Map.of("CGROUP", "4:memory:/not/mounted/here", "SWAP", "8000"));
        cgroup("memory/memory.limit_in_bytes", 600 * MB);
        cgroup("memory/memory.usage_in_bytes", 150 * MB);
        assertThat(check(7_000).said()).contains(JVM, "450 MB are available");

        cgroup("memory/memory.memsw.limit_in_bytes", 600 * MB);
        cgroup("memory/memory.memsw.usage_in_bytes", 150 * MB);
        assertThat(check(7_000).exit()).isOne();
    }

    @Test
    void theDiskDecidesToo() {
        host.put("DISK", "3000");
        assertThat(check(7_000).said()).contains(JVM, "the native build needs 4000 MB of disk");

        host.put("DISK", "900");
        Ended full = check(7_000);
        assertThat(full.exit()).isOne();
        assertThat(full.said()).contains("has 900 MB free", "docker builder prune");
    }

    @Test
    void aNodeThatServesKeepsMoreForItself() {
        host.put("RUNNING", "bolabaden-outrider-1");

        assertThat(check(600).exit()).isOne();
        assertThat(check(800).said()).contains(JVM, "cap: 600");
        assertThat(check(3_000).said()).contains(JVM, "cap: 640");
    }

    @Test
    void aSecondBuildDoesNotStart() {
        host.put("RUNNING", "outrider-build");

        assertThat(check(7_000).said()).contains("FAILED: another build");
    }

    @Test
    void anImageFromElsewhereNeedsOnlyTheMemoryToRun() {
        host.put("IMAGE", "example.org/outrider-edge:1");

        assertThat(check(450).said()).doesNotContain("FAILED", "WARNING");
        assertThat(check(300).said()).contains("enough for the native build only");
        assertThat(check(100).said()).contains("FAILED: the node's containers take");
    }

    @Test
    void aNativeNodeRefusesAJvmImageThatItHasNoRoomFor() {
        host.putAll(Map.of("RUNNING", "bolabaden-outrider-1", "IMAGE", "my-outrider:1", "LABEL", "native-0123"));
        assertThat(check(100).exit()).isZero();

        host.put("LABEL", "jvm-0123");
        assertThat(check(100).said()).contains("FAILED", "200 MB of memory more with the JVM build");
        assertThat(check(300).exit()).isZero();
    }

    @Test
    void anExecutableFromElsewhereIsNotCompiled() {
        Ended ended = bootstrap(300, "--executable /bin/true");

        ended.assertExit(0);
        assertThat(ended.said())
                .contains(NATIVE, "nothing is compiled")
                .containsPattern("build Outrider's image from .*/true");
    }

    @Test
    void aFileThatCannotBeTheExecutableIsRefused() throws IOException {
        byte[] other = Files.readAllBytes(Path.of("/bin/true"));
        other[18]++;
        Files.write(directory.resolve("other"), other);

        Map.of(
                        "../missing", "is no file that can be read",
                        "pom.xml", "is no executable for Linux",
                        "../other", "is for another processor",
                        "/bin/true --build jvm", "does not go with the JVM build",
                        "/bin/true --image outrider-edge:1", "does not go with the image")
                .forEach((words, fault) -> {
                    Ended ended = bootstrap(7_000, "--executable " + words);
                    ended.assertExit(2);
                    assertThat(ended.said()).contains(fault);
                });
    }
}
