package org.bolabaden.outrider.core.health.drain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenancePageSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "example.org, example.org, true",
        "example.org, www.example.org, true",
        "www.example.org, example.org, true",
        "example.org, docs.example.org, false",
        "www.example.org, www.example.com, false"
    })
    void aHostWithAndWithoutWwwIsOneSite(String drained, String other, boolean same) {
        assertThat(MaintenancePageSettings.isOneSite(drained, other)).isEqualTo(same);
    }
}
