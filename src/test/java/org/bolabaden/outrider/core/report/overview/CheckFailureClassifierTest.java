package org.bolabaden.outrider.core.report.overview;

import static org.assertj.core.api.Assertions.assertThat;

import org.bolabaden.outrider.core.health.probe.FailureReasonMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckFailureClassifierTest {

    @ParameterizedTest
    @CsvSource({"expired, is out of date, Renew it", "not_yet_valid, is not valid yet, Correct this node's clock"})
    void aClockThatIsBehindIsNoExpiredCertificate(String word, String title, String remedy) {
        NonBackendCheckFailure fault =
                CheckFailureClassifier.of(FailureReasonMapper.tls(word), true).orElseThrow();

        assertThat(fault.title("birch")).contains(title);
        assertThat(fault.remedy()).startsWith(remedy);
    }
}
