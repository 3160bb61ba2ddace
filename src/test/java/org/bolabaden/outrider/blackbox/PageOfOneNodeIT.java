package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Request;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.health.sentinel.RedisProcess;
import org.bolabaden.outrider.endtoend.rig.QueuedApplication;
import org.bolabaden.outrider.endtoend.rig.Regulars;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the page of one node says of its Redis, of a slow server and of a long history. */
@Tag("long")
class PageOfOneNodeIT {
    private static final Instant YESTERDAY =
            Instant.now().minus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);

    private static Chromium chromium;

    @TempDir
    Path directory;

    @BeforeAll
    static void aBrowser() {
        assumeTrue(Chromium.installed(), "no Chromium on this machine: install chromium-headless-shell");
        chromium = new Chromium();
    }

    @AfterAll
    static void closeTheBrowser() {
        if (chromium != null) {
            chromium.close();
        }
    }

    @AfterEach
    void closeWindows() {
        chromium.clear();
    }

    private static String name(RedisProcess redis) {
        return "elsewhere:" + redis.port();
    }

    private static String offered(RedisProcess redis) {
        return "● " + name(redis) + " offered";
    }

    @Test
    void aFailoverWhileThePageIsCutOffShowsOnceItIsBack() {
        try (RedisSite site = new RedisSite(directory)) {
            PageReader reader =
                    PageReader.at(chromium, site.sidecar.port(), "").reads("#primaries", offered(site.redis(1)));
            // Going offline leaves an open event stream alone, and stopping the window ends it.
            reader.page().context().setOffline(true);
            reader.page().evaluate("window.stop()");
            reader.reads("#live", "No answer").reads("#primaries", "Not current");

            site.redis(1).kill();
            RedisProcess next = site.fleet.awaitOtherThan(site.redis(1));
            site.awaitWriteTo(next);
            reader.lacks("#events", "primary withheld").lacks("#events", "failover started");
            reader.page().context().setOffline(false);

            reader.reads("#live", "Live").reads("#primaries", offered(next)).reads("#events", "failover started");
        }
    }

    @Test
    void aKilledPrimaryIsShownAsDeadAndAddsNoStepToTheFailoverThatChoseIt() {
        try (RedisSite site = new RedisSite(directory)) {
            PageReader reader = PageReader.at(chromium, site.sidecar.port(), "");
            site.redis(1).kill();
            RedisProcess second = site.fleet.awaitOtherThan(site.redis(1));
            site.awaitWriteTo(second);
            reader.reads("#primaries", offered(second)).reads("#primaries .timeline", "confirmed");
            // Without its Sentinels the dead primary is not replaced while the test looks.
            site.fleet.sentinels().forEach(sentinel -> sentinel.freeze());

            second.kill();

            reader.reads("#primaries article > [data-kind=bad]", "✕ " + name(second) + " is down");
            site.sidecar.awaitEvent(
                    "sessions_cut", event -> event.path("backend").asText().equals(second.endpoint()));
            reader.returnsToTheTab().clicks("#matrix .name").reads("#details", name(second) + " is down, and no other");
            assertThat(site.sidecar
                            .get("/api/v1/services/redis-main")
                            .json()
                            .path("failovers")
                            .findValuesAsText("detail"))
                    .noneMatch(detail -> detail.contains("sessions to " + second.endpoint()));
            site.fleet.sentinels().forEach(sentinel -> sentinel.thaw());
        }
    }

    @Test
    void aSlowServerIsNotGreenAndTheFilterFindsIt() throws IOException {
        List<QueuedApplication> servers = Stream.of("one", "two", "three")
                .map(name -> new QueuedApplication(name, 20, Duration.ofMillis(100)))
                .toList();
        try (WrittenPool pool = new WrittenPool(HaproxyVersion.V2_6, "roundrobin", servers)) {
            Sidecar sidecar = pool.manage(directory, "elsewhere", "timeout: 5s");
            PageReader reader =
                    PageReader.at(chromium, sidecar.port(), "?filter=slow").reads("#count", "0 of 1");
            try (Regulars _ = new Regulars(5, () -> pool.request("/"))) {
                servers.getFirst().takes(Duration.ofMillis(800));

                reader.reads("#count", "(1)").reads("#matrix .cell[data-kind=warn]", "◐ slow");
                reader.page()
                        .waitForCondition(() -> reader.page()
                                .locator("#matrix .cell[data-kind=warn]")
                                .innerText()
                                .matches("(?s).*[78]\\d\\d.ms.*"));
                reader.onAPhone().reads("#matrix[data-layout=stacked] .cell[data-kind=warn]", "◐ slow");
            }
        }
    }

    private void store(String file, IntFunction<String> line) throws IOException {
        Files.write(
                Files.createDirectories(directory.resolve("state/history")).resolve(file),
                IntStream.range(0, 1_010).mapToObj(line).toList());
    }

    @Test
    void eachOfAThousandIncidentsCanBeReachedFoundAndLinkedWithItsCause() throws IOException {
        store("incidents.jsonl", i ->
                """
                {"kind":"service","subject":"shop","condition":"down","text":"shop is down","why":"disk-%d is full",\
                "began":"%s","ended":"%s","services":["shop"]}""".formatted(i, YESTERDAY.plusSeconds(10L * i), YESTERDAY.plusSeconds(10L * i + 7)));
        store("events.jsonl", i -> """
                {"ts":"%s","level":"warn","event":"backend_down","service":"shop","reason":"check-%d failed"}""".formatted(YESTERDAY.plusSeconds(i), i));
        try (Sidecar sidecar = new Sidecar(directory)
                .watcher("node: alder\n")
                .services("version: 1\n")
                .start()) {
            PageReader reader = PageReader.at(chromium, sidecar.port(), "").reads("#incidents", "disk-1009 is full");
            for (int shown : List.of(32, 128, 512, 1_010)) {
                reader.presses("More incidents");
                PlaywrightAssertions.assertThat(reader.page().locator("#incidents li"))
                        .hasCount(shown);
            }
            PlaywrightAssertions.assertThat(reader.page().locator("#incidents .more"))
                    .isHidden();

            reader = PageReader.at(chromium, sidecar.port(), "");
            reader.page().getByLabel("Filter").fill("check-500");
            reader.reads("#events", "check-500 failed")
                    .reads("#events", "Earlier ones are in Outrider's log")
                    .reads("#incidents", "No incident matches");
            reader.page().getByLabel("Filter").fill("SHOP disk-0");
            String link = reader.reads("#incidents", "disk-0 is full")
                    .page()
                    .locator("#incidents a")
                    .getAttribute("href");

            PageReader.at(chromium, sidecar.port(), link)
                    .reads("#details", "Ended after 7 s: shop was down")
                    .reads("#details", "disk-0 is full");
        }
    }

    private static List<QueuedApplication> three() {
        return Stream.of("one", "two", "three")
                .map(name -> new QueuedApplication(name, 20, Duration.ofMillis(20)))
                .toList();
    }

    @Test
    void aServerIsSlowUnderATrialDrainThatNeverBecomesReal() throws Exception {
        List<QueuedApplication> servers = three();
        try (WrittenPool pool = new WrittenPool(HaproxyVersion.V2_6, "roundrobin", servers);
                Regulars _ = new Regulars(5, () -> pool.request("/"))) {
            Sidecar sidecar = pool.follow(directory, "--observe");
            sidecar.awaitStatus(pool.first(), "up");
            sidecar.drain("shop/" + pool.first());
            PageReader reader = PageReader.at(chromium, sidecar.port(), "").reads("#drains", "not applied");
            servers.getFirst().takes(Duration.ofMillis(400));
            reader.reads("#matrix .cell[data-kind=warn]", "◐ slow");

            sidecar.stop();
            pool.follow(directory);
            assertThat(sidecar.get("/api/v1/drains").json()).isEmpty();
        }
    }

    @Test
    void aLoneSidecarShowsItsServersAndAdvisesForItsOwnSetUp() throws IOException {
        try (WrittenPool pool = new WrittenPool(HaproxyVersion.V2_6, "source", three())) {
            Sidecar sidecar = pool.follow(directory);
            PageReader.at(chromium, sidecar.port(), "?filter=source").reads("#count", "(1)");
            PageReader reader = PageReader.at(chromium, sidecar.port(), "").clicks("#nodes button");
            reader.reads("#details", "3 of 3 up").lacks("#details", "everything on");

            pool.stopHaproxy();
            reader.reads("#troubles", "Start HAProxy").lacks("#troubles", "haproxy.socket");
            sidecar.kill();
            reader.reads("#away", "does not answer").lacks("#away", "another node");
        }
    }

    @Test
    void theFocusStaysWhenADrainIsBegunAndEndedByKeyboard() throws IOException {
        try (WrittenPool pool = new WrittenPool(HaproxyVersion.V2_6, "roundrobin", three())) {
            Sidecar sidecar = pool.manage(directory, "elsewhere", "");
            PageReader reader = PageReader.at(chromium, sidecar.port(), "").clicks("#matrix .cell >> nth=0");

            reader.page().locator("#details [type=submit]").press("Enter");
            reader.hasFocusOn("End drain").page().keyboard().press("Enter");
            reader.lacks("#details", "End drain").hasFocusOn("Drain");
        }
    }

    @Test
    void aNodeWithThePrimaryAndAnOnlyCopyIsDrainedAfterOneQuestion() throws IOException {
        try (RedisSite site = new RedisSite(directory);
                Nginx only = new Nginx("only", directory).start()) {
            // All servers are on the loopback, which is one node.
            site.sidecar.services(Files.readString(directory.resolve("services.yaml"))
                    + "  wiki: {port: %d, backends: ['%s']}%n".formatted(Sidecar.freePort(), only.endpoint()));
            site.sidecar.awaitStatus(only.endpoint(), "up");
            PageReader reader = PageReader.at(chromium, site.sidecar.port(), "").clicks("#nodes button");

            reader.presses("Drain").reads("#details", "Drain anyway and stop the writes");
            Request sent = reader.page()
                    .waitForRequest(
                            "**/api/v1/drains/*", () -> reader.presses("Move the primary and accept the downtime"));
            assertThat(sent.postData())
                    .contains("move_primary", "accept_downtime")
                    .doesNotContain("force");
        }
    }

    @Test
    void anOutageStaysInTheUptimeAfterAKillAndTheFilterFindsIt() throws IOException {
        try (Nginx only = new Nginx("only", directory).start();
                Sidecar sidecar = new Sidecar(directory)
                        .watcher("node: alder\nhealth_checks: {interval: 300ms}\n")
                        .services("version: 1\nhttp: {shop: {backends: ['%s']}}\n".formatted(only.endpoint()))
                        .start()) {
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> sidecar.get("/api/v1/page")
                            .json()
                            .at("/services/0/uptime")
                            .isNumber());
            only.kill();
            PageReader reader = PageReader.at(chromium, sidecar.port(), "?filter=down+refused");
            reader.reads("#count", "(1)").reads("#incidents", "shop is down");
            only.start();
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> sidecar.get("/api/v1/incidents")
                            .json()
                            .at("/0/ended")
                            .isTextual());

            sidecar.kill();
            sidecar.start();
            reader.page().getByLabel("Filter").fill("");
            reader.reads("#live", "Live")
                    .returnsToTheTab()
                    .reads("#matrix td.past", "%")
                    .lacks("#matrix td.past", "100");
        }
    }
}
