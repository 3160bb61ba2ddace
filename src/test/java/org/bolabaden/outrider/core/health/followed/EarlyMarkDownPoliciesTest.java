package org.bolabaden.outrider.core.health.followed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlyMarkDownPoliciesTest {
    private static final Backend SERVER = TestBackends.peer("shop", "one", 80);

    /** Outrider finds the port closed once a second, and HAProxy's fall takes six seconds. */
    @ParameterizedTest
    @CsvSource({"false, true, 2", "true, true, 7", "true, false, 2"})
    void aPoolThatHasRefusedLoadLosesNoServerBeforeHaproxysFall(
            boolean refused, boolean checked, int thirdFailureAt, @TempDir Path home) throws Exception {
        List<Instant> counted = new ArrayList<>();
        EarlyMarkDownPolicies policies = new EarlyMarkDownPolicies(
                (_, result) -> {
                    counted.add(result.at());
                    return Duration.ofSeconds(1);
                },
                _ -> {});
        Files.writeString(home.resolve("watcher.yaml"), "node: here\n");
        policies.configure(new Configuration(
                new ConfigurationDirectory(home, Map.of()).settings(),
                TestBackends.registry(TestBackends.service(SERVER)),
                Instant.EPOCH));
        policies.reported(Map.of(SERVER.id(), up(checked)));
        policies.refusingLoad(refused ? Set.of(SERVER.id().service()) : Set.of());

        for (int second = 0; second < 10; second++) {
            policies.onResult(SERVER, closedPort(Instant.ofEpochSecond(second)));
        }

        assertThat(counted.get(2)).isEqualTo(Instant.ofEpochSecond(thirdFailureAt));
    }

    private static HaproxyServerReport up(boolean checked) {
        return new HaproxyServerReport(
                HaproxyServerReport.State.UP,
                checked ? HaproxyServerReport.Outcome.PASSED : HaproxyServerReport.Outcome.UNCHECKED,
                HaproxyServerReport.Purpose.HEALTH,
                "",
                Optional.of(new HaproxyCheckTiming(3, Optional.of(Duration.ofSeconds(2)), false))
                        .filter(_ -> checked));
    }

    private static ProbeResult closedPort(Instant at) {
        return new ProbeResult(
                at,
                new ProbeResult.Timings(0, 0, 0, 0, 0),
                Optional.of(new FailureReason(FailureReason.Kind.REFUSED)),
                Optional.empty(),
                0);
    }
}
