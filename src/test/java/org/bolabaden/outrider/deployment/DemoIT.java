package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.Chromium;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.blackbox.InternalErrors;
import org.bolabaden.outrider.blackbox.PageReader;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.support.process.Programs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The demo prints what manual/demo.md shows, also after the commands that it suggests. Its addresses are fixed, so one
 * runs at a time.
 */
@Timeout(600)
class DemoIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    private Process demo;

    private static List<String> shown(String language) {
        return ManualSection.DEMO.blocks("text " + language);
    }

    /** Starts the demo with only these programs on its PATH. */
    private void start(List<Path> installed, String... options) throws IOException {
        Path programs = Files.createDirectory(directory.resolve("programs"));
        for (Path program : installed) {
            Files.createSymbolicLink(programs.resolve(program.getFileName()), program);
        }
        List<String> command = new ArrayList<>(Artefact.command("demo", "--directory", directory.toString()));
        command.addAll(List.of(options));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("printed").toFile());
        builder.environment().put("PATH", programs.toString());
        demo = builder.start();
    }

    @AfterEach
    void leavesNoProcess() throws InterruptedException {
        if (demo != null) {
            List<ProcessHandle> started = demo.descendants().toList();
            for (File node : directory.toFile().listFiles(File::isDirectory)) {
                InternalErrors.watch(node.toPath().resolve("outrider.log"));
            }
            demo.destroy();
            demo.waitFor();
            await().atMost(TIMEOUT).until(() -> started.stream().noneMatch(ProcessHandle::isAlive));
        }
    }

    private String printed() {
        return Deployment.text(directory.resolve("printed"));
    }

    /** Waits until the demo has printed these rows of its table, after so many characters. */
    private void awaitRows(int after, String rows) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(printed().substring(after)).contains(rows.indent(4)));
    }

    private String type(String program) {
        String command = printed()
                .lines()
                .filter(line -> line.startsWith("    " + program + " "))
                .findFirst()
                .orElseThrow();
        return Debian.succeed(60, "env", "no_proxy=*", "sh", "-c", command);
    }

    private void tryOut(String program, String rows) {
        int before = printed().length();
        type(program);
        awaitRows(before, rows);
    }

    /**
     * Leaves out what differs from run to run: the figures, a weight's reason, which node is elected, and whether a
     * check or Traefik notices a kill first.
     */
    private String withoutMeasurements(String text) {
        return text.replace(directory.toString(), "/tmp/demo")
                .replaceAll("(weight_changed .*?): .*", "$1")
                .replaceAll("backend_absent(.*)absent", "backend_down$1down")
                .replaceAll("\\S+ ->", "BEFORE ->")
                .replaceAll("(?m)^ +\\S+ +via .*\n", "")
                .replaceAll("\\d+", "N");
    }

    /** A busy machine adds to every time, so only the backends' own 50 and 250 ms are bounds. */
    private void assertThatTheClientsWereTimed() {
        List<MatchResult> spans = Pattern.compile("(\\w+): +(\\d+) ms on average, (\\d+) % served by node1")
                .matcher(printed())
                .results()
                .toList();
        assertThat(spans).extracting(span -> span.group(1)).containsExactly("before", "during", "after");
        for (MatchResult span : spans) {
            int slowPercent = span.group(1).equals("before") ? 0 : Integer.parseInt(span.group(3));
            // The share is rounded.
            assertThat(Integer.parseInt(span.group(2)))
                    .as(this::printed)
                    .isGreaterThanOrEqualTo(50 + 2 * (slowPercent - 1));
        }
        assertThat(printed()).containsPattern("weight_changed .*\\d ms, the others \\d");
    }

    /** A terminal signals all processes at once, and the demo may be the last one to notice. */
    private void pressCtrlC() throws InterruptedException {
        List<ProcessHandle> started = demo.descendants().toList();
        started.forEach(ProcessHandle::destroy);
        demo.destroy();
        demo.waitFor();
        await().atMost(TIMEOUT).until(() -> started.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void givesTheTourThenFollowsTheThingsToTryAndEndsQuietly() throws IOException, InterruptedException {
        List<String> shown = shown("demo");
        start(List.of(
                TraefikProcess.program(),
                Programs.need("haproxy", "haproxy"),
                Programs.need("redis-server", "redis-server")));
        await().atMost(TIMEOUT.multipliedBy(2))
                .untilAsserted(() -> assertThat(printed()).contains("Ctrl-C"));

        assertThat(withoutMeasurements(printed()))
                .contains(withoutMeasurements(shown("tour").getFirst()), withoutMeasurements(shown.getFirst()));
        assertThat(printed())
                .contains("node2 serves all clients", "4 steps passed")
                .containsPattern(" [0-3] of \\d+ writes failed");
        assertThatTheClientsWereTimed();
        String elected = printed().replaceFirst("(?s).*node(\\d) takes all writes.*", "$1");
        assertThat(directory.resolve("node" + elected + "/redis.log")).content().contains("MASTER MODE enabled");
        awaitRows(printed().indexOf("Ctrl-C"), shown.get(1));
        assertThat(directory.resolve("node1/containers/wiki.labels"))
                .hasContent(shown("labels").getFirst());
        assertThat(type("curl")).endsWith("node3\n");
        assertThat(Artefact.runIn(directory.resolve("node1"), "discovered").out())
                .containsPattern("dozzle.local +from node3");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(Artefact.runIn(directory.resolve("node1"), "discovered")
                                .toString())
                        .containsPattern("node3, http +PROXY, with the client's address")
                        .doesNotContain("warning"));
        tryOut("sed", shown.get(2));
        tryOut("kill", shown.get(3));
        tryOut("mv", shown.get(4));
        String wiki = Artefact.runIn(directory.resolve("node2"), "status", "wiki.local")
                .out();

        pressCtrlC();
        assertThat(printed()).endsWith("Stopping the nodes.\n");
        assertThat(printed().lines().filter(line -> line.contains(" died")))
                .allMatch(line -> line.contains("container-demo@node1"));
        // On a busy machine Traefik gets the site's first router seconds late, which is real downtime.
        boolean startedLate = Files.readAllLines(directory.resolve("node2/outrider.log")).stream()
                .takeWhile(line -> !line.contains("backend_down"))
                .anyMatch(line -> line.contains("wiki.local has no router in Traefik"));
        assertThat(wiki).contains(startedLate ? "no incident so far" : "uptime: 100.0 % in 24 hours");
    }

    @Test
    @Tag("long")
    void theKillThatItSuggestsShowsOnThePageWithTheSiteTheNodeTheCauseAndTheFix() throws IOException {
        assumeTrue(Chromium.installed(), "no Chromium on this machine: install chromium-headless-shell");
        start(List.of(TraefikProcess.program(), Programs.need("haproxy", "haproxy")));
        await().atMost(TIMEOUT.multipliedBy(2)).until(() -> printed().contains("Ctrl-C"));
        try (Chromium chromium = new Chromium()) {
            PageReader reader = PageReader.at(chromium, 9181, "").awaits("All is well");

            type("kill");

            reader.reads("#troubles", "demo exited with code 137");
            assertThat(reader.page().locator("#troubles").innerText())
                    .contains("demo.local", "node1", "→ ", "docker logs");
            reader.reads("#matrix [aria-label^='demo.local on node1']", "✕ crashed")
                    .awaits("All is well");
        }
    }

    @Test
    @Tag("long")
    void itsStartIsNoIncidentAndTheIncidentOfAKilledOnlyContainerKeepsItsExitCode() throws IOException {
        assumeTrue(Chromium.installed(), "no Chromium on this machine: install chromium-headless-shell");
        start(List.of(TraefikProcess.program(), Programs.need("haproxy", "haproxy")));
        await().atMost(TIMEOUT.multipliedBy(2)).until(() -> printed().contains("Ctrl-C"));
        Files.writeString(
                directory.resolve("node1/containers/solo.labels"),
                shown("labels").getFirst().replace("wiki", "solo"));
        try (Chromium chromium = new Chromium()) {
            PageReader reader = PageReader.at(chromium, 9181, "")
                    .reads("#matrix [aria-label^='solo.local on node1']", "serves")
                    .awaits("All is well")
                    .reads("#incidents", "None so far");

            demo.descendants()
                    .filter(process -> process.info().commandLine().orElse("").contains("container-solo"))
                    .forEach(ProcessHandle::destroyForcibly);

            reader.reads("#troubles", "solo.local is down").awaits("All is well");
            assertThat(reader.page().locator("#incidents li").first().innerText())
                    .contains("solo.local", "exited with code 137")
                    .doesNotContain("starting");
        }
    }

    @Test
    @Tag("long")
    void withoutTraefikAndRedisItSaysSoAndRunsTheOtherSteps() throws IOException, InterruptedException {
        start(List.of(Programs.need("haproxy", "haproxy")), "--once");

        assertThat(demo.waitFor()).as(this::printed).isZero();
        assertThat(printed())
                .startsWith("demo: no Traefik 3 is on the PATH")
                .contains("dozzle.local  via node1: node3        via node2: node3        via node3: node3")
                .contains("Its weight in HAProxy fell", "node2 serves all clients")
                .doesNotContain("died", "Ctrl-C");
        assertThatTheClientsWereTimed();
        assertThat(withoutMeasurements(printed()))
                .contains(withoutMeasurements(shown("left-out").getFirst()));
    }

    @Test
    @Tag("long")
    void onceFailsIfAStepHasNotPassed() throws IOException, InterruptedException {
        Path broken = Files.createSymbolicLink(directory.resolve("haproxy"), Programs.need("false", "coreutils"));
        start(List.of(broken), "--once", "--proxy", "haproxy", "--seconds", "1");

        assertThat(demo.waitFor()).as(this::printed).isEqualTo(1);
        assertThat(printed()).contains("Not finished", "via node1: no answer").doesNotContain("steps passed");
    }
}
