package org.bolabaden.outrider.core.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.report.history.LatencyWeightSeries.SeriesPoint;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.ResponseTimes;
import org.junit.jupiter.api.Test;

class LatencyWeightSeriesTest {
    private static final BackendId SERVER = new BackendId(new ServiceName("web"), new Endpoint("one", 80));

    private final LatencyWeightSeries series = new LatencyWeightSeries();

    private void see(int second, int weight, int responses, double seconds) {
        series.see(
                Map.of(SERVER, new LatencyWeightSeries.Reading(weight, new ResponseTimes(responses, 0, seconds, 0.25))),
                Instant.ofEpochSecond(second));
    }

    @Test
    void aLatencyIsThatOfTheLatestResponsesOnceTheyOutweighTheProxysRounding() {
        see(1, 100, 100, 2);
        see(3, 100, 101, 2.5);
        see(5, 10, 110, 5);

        assertThat(series.of(SERVER))
                .endsWith(
                        new SeriesPoint(1_000, 100, Optional.of(20_000)),
                        new SeriesPoint(5_000, 10, Optional.of(300_000)));
    }

    @Test
    void oldPointsGoButTheWeightAtTheStartStays() {
        see(1, 100, 100, 2);
        see(3, 0, 100, 2);
        see(700, 0, 100, 2);
        assertThat(series.of(SERVER)).containsExactly(new SeriesPoint(100_000, 0, Optional.empty()));

        series.see(Map.of(), Instant.ofEpochSecond(702));
        series.see(Map.of(), Instant.ofEpochSecond(1_400));
        assertThat(series.of(SERVER)).isEmpty();
    }
}
