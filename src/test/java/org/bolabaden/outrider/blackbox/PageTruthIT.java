package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page of two nodes shows no fact that it could not refresh. Each test leaves the nodes as it found them. */
@Tag("long")
class PageTruthIT {
    private static final List<AutoCloseable> RUNNING = new ArrayList<>();
    private static final int PUBLIC_PORT = Sidecar.freePort();

    @TempDir
    static Path directory;

    private static Chromium chromium;
    private static HoldingBackend local;
    private static HaproxyProcess haproxy;
    private static Sidecar alder;
    private static Sidecar birch;

    @BeforeAll
    static void twoNodesWithACopyEach() throws IOException {
        assumeTrue(Chromium.installed(), "no Chromium on this machine: install chromium-headless-shell");
        local = kept(new HoldingBackend("alder", "127.0.0.11", 0));
        HoldingBackend remote = kept(new HoldingBackend("birch", "127.0.0.12", 0));
        haproxy = kept(HaproxyProcess.of(HaproxyVersion.V2_6)
                .httpFrontend("edge", "shop")
                .backend("shop", "mode http")
                .start());
        String services = """
                version: 1
                nodes: {alder: {address: 127.0.0.11}, birch: {address: 127.0.0.12}}
                http:
                  shop: {backends: ["127.0.0.11:%d", "127.0.0.12:%d"]}
                """.formatted(local.port(), remote.port());
        alder = kept(new Sidecar(Files.createDirectory(directory.resolve("alder"))));
        birch = kept(new Sidecar(Files.createDirectory(directory.resolve("birch"))));
        String watcher = "node: %s%npeers: {interval: 500ms, list: [{node: %s, url: \"http://127.0.0.1:%d\"}]}%n";
        birch.services(services)
                .watcher(watcher.formatted("birch", "alder", alder.port()))
                .launch();
        alder.services(services)
                .watcher(watcher.formatted("alder", "birch", birch.port())
                        + "haproxy: {socket: %s}%nstatus_page: {listen: \"127.0.0.1:%d\", services: [shop]}%n"
                                .formatted(haproxy.socket(), PUBLIC_PORT))
                .start();
        chromium = kept(new Chromium());
        birch.awaitAnswer();
    }

    private static <T extends AutoCloseable> T kept(T started) {
        RUNNING.add(started);
        return started;
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : RUNNING.reversed()) {
            one.close();
        }
    }

    @AfterEach
    void closeWindowsAndEndDrains() {
        chromium.clear();
        alder.get("/api/v1/drains").json().findValuesAsText("target").forEach(target -> outrider("undrain", target));
    }

    private static String outrider(String... words) {
        Artefact.Ended ended = Artefact.runIn(alder.directory(), words);
        assertThat(ended.exit()).as(ended.toString()).isZero();
        return ended.out();
    }

    private static PageReader open() {
        return PageReader.at(chromium, alder.port(), "").awaits("All is well");
    }

    private static String cell(String node) {
        return "#matrix [aria-label^='shop on " + node + "']";
    }

    private static void whileAlderHangs(Runnable steps) {
        Debian.succeed(10, "kill", "-STOP", Long.toString(alder.pid()));
        try {
            steps.run();
        } finally {
            Debian.succeed(10, "kill", "-CONT", Long.toString(alder.pid()));
        }
    }

    @Test
    void detailsOnAPhoneSayThatTheirSidecarHangsAndNoDrainIsLeftToActLater() {
        PageReader reader = open().onAPhone().clicks("#nodes li[title=birch] button");
        reader.reads("#details .state", "✓ up").reads("#details form", "Drain");

        whileAlderHangs(() -> {
            reader.presses("Drain").reads("#details .said", "does not answer, so nothing was changed");
            reader.reads("#details .body", "alder does not answer").lacks("#details", "✓ up");
            reader.lacks("#nodes", "✓").lacks("#matrix", "✓");
        });

        reader.reads("#details .state", "✓ up").lacks("body", "Not current");
        assertThat(alder.get("/api/v1/drains").json()).isEmpty();
    }

    @Test
    void aChangeThatIsSentAndNotAnsweredIsCalledPending() {
        PageReader reader = open().clicks(cell("birch"));
        List<Route> held = new ArrayList<>();
        reader.page().route("**/api/v1/drains/**", held::add);

        reader.presses("Drain").reads("#details .said", "may still make it");
        held.getFirst().resume();

        reader.reads("#details .acts", "shop/birch is drained").lacks("#details", "may still make it");
    }

    @Test
    void aDrainThatCannotBeSavedSaysThatARestartMayUndoIt() throws IOException {
        Path file = alder.directory().resolve("state/drains.json");
        Files.deleteIfExists(file);
        Path obstacle = Files.createDirectories(file.resolve("obstacle"));
        try {
            open().clicks(cell("birch")).presses("Drain").reads("#details", "a restart of Outrider may undo it");
        } finally {
            Files.delete(obstacle);
            Files.delete(file);
        }
    }

    @ParameterizedTest
    @CsvSource({"incidents, #incidents", "peers, #nodes", "events, #events"})
    void aPartThatCannotBeRefreshedSaysSoWhileTheRestIsLive(String route, String part) {
        PageReader reader = open().reads("#events", "started").reads("#view", "alder");

        reader.page().route(url -> url.contains("/api/v1/" + route), Route::abort);
        reader.returnsToTheTab().reads(part, "Not current: last read at").reads("#live", "Live");

        reader.page().unrouteAll();
        reader.returnsToTheTab().lacks(part, "Not current");
    }

    @Test
    void theSessionsOfADrainedCopyCountDownInItsDetails() {
        PageReader reader = open().clicks(cell("alder"));
        CompletableFuture<String> held = local.inBackground(() -> Debian.succeed(
                120, "curl", "-s", "--noproxy", "*", "http://127.0.0.1:" + haproxy.port("edge") + "/held"));
        await().atMost(Sidecar.TIMEOUT).until(local::isHolding);

        reader.presses("Drain").reads("#details .acts", "1 session left");
        local.release();

        reader.reads("#details .acts", "0 sessions left");
        assertThat(held.join()).contains("alder");
    }

    @Test
    void aDrainedNodeWhoseSidecarStopsIsDrainedAndNotAnswering() {
        PageReader reader = open();
        outrider("drain", "birch");
        reader.awaits("All is well; birch is drained").lacks("#nodes", "not answering");

        birch.kill();
        try {
            reader.reads("#nodes li[title=birch]", "drained, not answering").reads("#drains", "no word from birch");
            reader.awaits("All is well; birch is drained and does not answer");
            assertThat(outrider("status")).contains("All is well; birch is drained and does not answer");
        } finally {
            birch.start();
        }
        reader.lacks("#nodes", "not answering");
    }

    @Test
    void anotherNodesCopyIsNamedByItsNodeAndShownWithWhatItDoesThere() {
        PageReader reader = open().reads("#view", "This is the view of alder");
        PageReader.at(chromium, birch.port(), "")
                .reads(cell("birch"), "● serves")
                .lacks(cell("birch"), "its node");

        reader.reads(cell("birch"), "serves its node").clicks(cell("birch"));

        reader.reads("#details-title", "shop: birch")
                .reads("#details", "It serves the clients that arrive at birch, and stands by for those at alder")
                .lacks("#details select[name=target]", "127.0.0.12");
    }

    @Test
    void theFocusStaysOnAnIncidentWhileItEndsAndEventsComeIn() {
        PageReader reader = open();
        outrider("drain", "birch", "--reason", "a new disk");
        Locator link = reader.page().locator("#incidents li:has-text('a new disk') a");
        link.focus();

        outrider("undrain", "birch");

        reader.reads("#incidents li:has-text('a new disk')", "Ended after");
        PlaywrightAssertions.assertThat(link).isFocused();
    }

    @Test
    void thePublicPageRefreshesItselfShowsItsTimeAndSaysWhenItCannot() {
        outrider("drain", "shop", "--force");
        PageReader reader = PageReader.at(chromium, PUBLIC_PORT, "").awaits("1 service is in maintenance");
        String earlier =
                reader.reads("#summary", "As of ").page().locator("time").innerText();

        outrider("undrain", "shop");

        reader.awaits("All is well").lacks("time", earlier);
        whileAlderHangs(() -> reader.awaits("This page cannot be refreshed").reads("li", "? unknown"));
        reader.awaits("All is well").reads("li", "✓ up");
    }
}
