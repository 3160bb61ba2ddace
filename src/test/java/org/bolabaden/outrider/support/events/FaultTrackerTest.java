package org.bolabaden.outrider.support.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bolabaden.outrider.support.events.FaultTracker.Changes;
import org.junit.jupiter.api.Test;

class FaultTrackerTest {
    private final FaultTracker<String> faults = new FaultTracker<>();

    @Test
    void aFaultThatLastsBeginsOnceAndEndsOnce() {
        assertThat(faults.update(List.of("web"))).isEqualTo(new Changes<>(List.of("web"), List.of()));
        assertThat(faults.update(List.of("web", "mail"))).isEqualTo(new Changes<>(List.of("mail"), List.of()));
        assertThat(faults.update(List.of("mail"))).isEqualTo(new Changes<>(List.of(), List.of("web")));
        assertThat(faults.update(List.of("mail"))).isEqualTo(new Changes<>(List.of(), List.of()));
    }

    @Test
    void faultsKeepTheirOrderAndCountOnce() {
        assertThat(faults.update(List.of("web", "api", "web", "mail")).begun()).containsExactly("web", "api", "mail");
        assertThat(faults.update(List.of()).ended()).containsExactly("web", "api", "mail");
    }

    @Test
    void aFaultThatComesBackBeginsAgain() {
        assertThat(faults.begins("web")).isTrue();
        assertThat(faults.begins("web")).isFalse();
        assertThat(faults.ends("web")).isTrue();
        assertThat(faults.ends("web")).isFalse();
        assertThat(faults.begins("web")).isTrue();
    }

    @Test
    void aForgottenFaultHasNoEnd() {
        faults.update(List.of("web", "mail"));

        faults.retain(List.of("mail", "api"));

        assertThat(faults.isPresent("web")).isFalse();
        assertThat(faults.isPresent("api")).isFalse();
        assertThat(faults.update(List.of()).ended()).containsExactly("mail");
    }
}
