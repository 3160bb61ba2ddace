package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.traefik.PrometheusTextParser.Sample;
import org.bolabaden.outrider.features.fleet.traefik.TraefikServiceCounters.OfService;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.junit.jupiter.api.Test;

class TraefikServiceCountersTest {
    private static Map<String, OfService> read(String... lines) {
        return TraefikServiceCounters.read(page(String.join("\n", lines))).services();
    }

    static List<Sample> page(String text) {
        return PrometheusTextParser.samples(text, TraefikServiceCounters.RELEVANT, new KeyedMemoizer<>());
    }

    private static List<Sample> relevant(String text) {
        return page(desired(text, TraefikServiceCounters.RELEVANT, 100));
    }

    private static String desired(String page, Set<String> names, int piece) {
        byte[] bytes = page.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream kept = new ByteArrayOutputStream();
        try (MetricLineFilter lines = new MetricLineFilter(names, kept)) {
            for (int at = 0; at < bytes.length; at += piece) {
                lines.write(bytes, at, Math.min(piece, bytes.length - at));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return kept.toString(StandardCharsets.UTF_8);
    }

    @Test
    void theWantedLinesAreFoundHoweverThePageIsCutIntoPieces() {
        String wide = "sum{a=\"" + "ä".repeat(300) + "\"} 1\n";
        for (int piece = 1; piece < 700; piece++) {
            assertThat(desired("# sum\n" + wide + "su\n\nother 2\nsum 3", Set.of("sum"), piece))
                    .isEqualTo(wide + "sum 3");
        }
    }

    private static List<Sample> samples(String text) {
        List<Sample> samples = new ArrayList<>();
        PrometheusTextParser.read(text, Set.of("m"), samples::add);
        return samples;
    }

    @Test
    void thePoolsOfAServiceAndItsMethodsAndCodesAreOne() {
        assertThat(read(
                        "# TYPE traefik_service_requests_total counter",
                        "traefik_service_requests_total{code=\"200\",method=\"GET\",protocol=\"http\",service=\"a.org:local@file\"} 3",
                        "traefik_service_requests_total{code=\"204\",method=\"PUT\",protocol=\"http\",service=\"a.org:peers:hosts@file\"} 1e+02",
                        "traefik_service_requests_total{code=\"502\",method=\"GET\",protocol=\"http\",service=\"a.org@file\"} 2",
                        "traefik_service_request_duration_seconds_bucket{service=\"a.org@file\",le=\"0.1\"} 9",
                        "traefik_service_request_duration_seconds_sum{code=\"200\",service=\"a.org:local@file\"} 0.5",
                        "traefik_service_request_duration_seconds_sum{code=\"502\",service=\"a.org@file\"} 0.25",
                        "traefik_service_request_duration_seconds_count{code=\"200\",service=\"a.org:local@file\"} 3"))
                .isEqualTo(Map.of("a.org", new OfService(Map.of("2xx", 103.0, "5xx", 2.0), 0.75, 3)));
    }

    @Test
    void whatIsOfAnotherProviderOrCannotBeReadIsLeftOut() {
        assertThat(read(
                        "traefik_service_requests_total{code=\"200\",service=\"a@docker\"} 3",
                        "traefik_service_requests_total{code=\"200\",service=\"a@file\" 3",
                        "traefik_service_requests_total{code=\"200\",service=\"a@file\"} three",
                        "traefik_service_requests_total{code=\"200\",service=\"a@file",
                        "traefik_service_requests_total{code=",
                        "traefik_service_requests_total"))
                .isEmpty();
        assertThat(read("traefik_service_requests_total{code=\"0\",service=\"a@file\"} 3")
                        .get("a")
                        .requests())
                .isEmpty();
    }

    @Test
    void requestsAreTakenFromTheRoutersIfThePageHasThemAndStreamsHaveNoDuration() {
        String services = """
                process_start_time_seconds 1.79856101237e+09
                traefik_service_request_duration_seconds_sum{code="502",protocol="http",service="a@file"} 0.5
                traefik_service_request_duration_seconds_count{code="502",protocol="http",service="a@file"} 8
                """;
        String routers = """
                traefik_router_request_duration_seconds_sum{code="502",protocol="http",router="r@file",service="a@file"} 0.75
                traefik_router_request_duration_seconds_count{code="502",protocol="http",router="r@file",service="a@file"} 1
                traefik_router_request_duration_seconds_sum{code="0",protocol="websocket",router="r@file",service="a@file"} 900
                traefik_router_request_duration_seconds_count{code="0",protocol="websocket",router="r@file",service="a@file"} 2
                """;

        assertThat(TraefikRequestCounts.read(relevant(services)))
                .isEqualTo(new TraefikRequestCounts(
                        1_798_561_012_370L,
                        Map.of(new TraefikMetricKey("", "a@file", true), RequestCounts.timed(8, 0.5, true))));
        assertThat(TraefikRequestCounts.read(relevant(services + routers)).counters())
                .isEqualTo(Map.of(
                        new TraefikMetricKey("r@file", "a@file", true),
                        RequestCounts.timed(1, 0.75, true),
                        new TraefikMetricKey("r@file", "a@file", false),
                        new RequestCounts(2, 0, 0, 0, RequestCounts.Faults.NONE)));
    }

    @Test
    void aClientThatHasLeftIsNoRefusalOfTheServer() {
        String text = """
                traefik_service_request_duration_seconds_count{code="429",protocol="http",service="a@file"} 3
                traefik_service_request_duration_seconds_count{code="499",protocol="http",service="a@file"} 5
                """;

        assertThat(TraefikServiceCounters.read(page(text))
                        .responses()
                        .get("a@file")
                        .times()
                        .rejections())
                .isEqualTo(3);
    }

    @Test
    void labelsMayBeEscapedOrNoneAndALineMayHaveATime() {
        assertThat(samples("m{a=\"x\\\"y\\\\z\\n\",b=\"}\",} 1 1700000000000\nm 2\nmm 3\nm +Inf"))
                .containsExactly(
                        new Sample("m", Map.of("a", "x\"y\\z\n", "b", "}"), 1),
                        new Sample("m", Map.of(), 2),
                        new Sample("m", Map.of(), Double.POSITIVE_INFINITY));
    }
}
