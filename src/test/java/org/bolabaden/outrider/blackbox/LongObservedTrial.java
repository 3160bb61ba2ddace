package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.bolabaden.outrider.blackbox.FollowedFarm.soon;
import static org.bolabaden.outrider.blackbox.FollowedFarm.type;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.WitnessedFarm.Request;
import org.bolabaden.outrider.core.haproxy.traffic.Observation;
import org.bolabaden.outrider.core.report.history.ObservationReport;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The report of {@code --observe} agrees with a client and with HAProxy's log. The page's pictures go to
 * {@code target/trial}.
 */
@Timeout(600)
class LongObservedTrial {
    // So many requests can be under way at either end of an observation.
    private static final int UNDER_WAY = 5;

    @Test
    void aKillASlowServerAndABlipAreReportedAfterARestart(@TempDir Path directory) throws Exception {
        try (WitnessedFarm farm = new WitnessedFarm();
                Sidecar sidecar = new Sidecar(directory.resolve("none"))) {
            sidecar.environment("OUTRIDER_API_LISTEN", "127.0.0.1:" + sidecar.port())
                    .environment(
                            "OUTRIDER_STATE_DIR", directory.resolve("state").toString())
                    .start("--haproxy", farm.haproxy.socket(), "--observe");
            causeFaults(farm);
            lookAtThePage(sidecar);
            ObservationReport before = report(sidecar);
            sidecar.kill();
            sidecar.start("--haproxy", farm.haproxy.socket(), "--observe");
            ObservationReport report = report(sidecar);
            System.out.println(type(sidecar, "observed").out());

            assertThat(report.outages()).isEqualTo(before.outages());
            assertThat(report.unconfirmed()).isEqualTo(before.unconfirmed());
            assertThat(report.outages().entries()).hasSize(2).allSatisfy(outage -> {
                compareRemoval(farm, outage);
                agree(
                        outage,
                        "seconds ahead",
                        outage.seconds(),
                        0.5,
                        Duration.between(outage.began(), farm.loggedDown.get(outage.server()))
                                        .toMillis()
                                / 1e3);
            });
            assertThat(farm.loggedDown).containsOnlyKeys("plain/one", "retrying/one");
            assertThat(report.unconfirmed().entries())
                    .allSatisfy(blip -> compareRemoval(farm, blip))
                    .extracting(Observation::server)
                    .contains("plain/three", "retrying/three");
            assertThat(report.slow().entries())
                    .filteredOn(spell -> spell.server().endsWith("/two"))
                    .hasSize(2)
                    .allSatisfy(spell -> compareSpell(farm, spell));
        }
    }

    private static void causeFaults(WitnessedFarm farm) throws Exception {
        Thread.sleep(15_000);
        farm.kill("one");
        soon(() -> assertThat(farm.loggedDown).hasSize(2));
        farm.start("one");
        Thread.sleep(15_000);
        farm.delays.put("two", 300);
        Thread.sleep(20_000);
        farm.delays.clear();
        Thread.sleep(15_000);
        farm.kill("three");
        Thread.sleep(2_500);
        farm.start("three");
        Thread.sleep(15_000);
    }

    private static ObservationReport report(Sidecar sidecar) throws IOException {
        return JsonRecordCodec.readIfValid(
                        JsonTrees.parse(type(sidecar, "observed", "--json").out()), ObservationReport.class)
                .orElseThrow();
    }

    private static void compareRemoval(WitnessedFarm farm, Observation one) {
        agree(
                one,
                "failed",
                one.failed(),
                UNDER_WAY,
                during(one, farm.ofLog, Request::failed).count(),
                during(one, farm.ofClient, Request::failed).count());
        agree(
                one,
                "retries",
                one.retries(),
                UNDER_WAY,
                during(one, farm.ofLog, Request::retried).count());
        agree(
                one,
                "requests",
                one.requests(),
                UNDER_WAY,
                during(one, farm.ofLog, at(one).or(Request::retried)).count());
    }

    private static void compareSpell(WitnessedFarm farm, Observation one) {
        agree(
                one,
                "requests",
                one.requests(),
                UNDER_WAY,
                during(one, farm.ofLog, at(one)).count(),
                during(one, farm.ofClient, at(one)).count());
        agree(
                one,
                "latency",
                one.latencyMs().orElseThrow(),
                15,
                mean(during(one, farm.ofLog, at(one))),
                mean(during(one, farm.ofClient, at(one))));
        agree(
                one,
                "others' latency",
                one.othersLatencyMs().orElseThrow(),
                15,
                mean(during(one, farm.ofLog, at(one).negate())),
                mean(during(one, farm.ofClient, at(one).negate())));
    }

    private static void agree(Observation one, String what, double reported, double tolerance, double... witnessed) {
        System.out.printf(
                "%s %s, %s: reported %s, log and client %s%n",
                one.kind().word(), one.server(), what, reported, Arrays.toString(witnessed));
        Arrays.stream(witnessed).forEach(other -> assertThat(reported).as(what).isCloseTo(other, within(tolerance)));
    }

    private static Predicate<Request> at(Observation one) {
        return request -> one.server().endsWith("/" + request.server());
    }

    private static Stream<Request> during(Observation one, Collection<Request> all, Predicate<Request> wanted) {
        return all.stream()
                .filter(wanted)
                .filter(request -> one.server().startsWith(request.backend() + "/")
                        && request.ended().isAfter(one.began())
                        && request.ended().isBefore(one.until()));
    }

    private static double mean(Stream<Request> requests) {
        return Math.rint(requests.mapToLong(Request::millis).average().orElseThrow());
    }

    private static void lookAtThePage(Sidecar sidecar) {
        try (Chromium chromium = new Chromium()) {
            for (int width : List.of(Chromium.DESK, Chromium.PHONE)) {
                Chromium.Window window = chromium.open(
                        "http://127.0.0.1:" + sidecar.port(),
                        width == Chromium.DESK ? ColorScheme.LIGHT : ColorScheme.DARK,
                        width);
                Page page = window.page();
                page.getByText("Each outage, slow spell and removal").click();
                page.getByText("Outages: 2").waitFor();
                page.screenshot(new Page.ScreenshotOptions()
                        .setFullPage(true)
                        .setPath(Path.of("target/trial/page-" + width + ".png")));
                page.locator("#matrix .name").first().click();
                page.locator(".plot").waitFor();
                page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/trial/plot-" + width + ".png")));
                // The page learns by a 404 that a followed backend has no host name.
                assertThat(window.complaints()).allMatch(complaint -> complaint.contains("404"));
            }
        }
    }
}
