package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.junit.jupiter.api.Test;

class FailingSiteReporterTest {
    private final List<String> events = new ArrayList<>();
    private final FailingSiteReporter reporter = new FailingSiteReporter(event -> events.add(event.name()));

    private static PathObservation shop(Result result) {
        return PathObservation.of("shop", "", result, "");
    }

    @Test
    void aSiteDoesNotRecoverWhileItsHaproxyStalls() {
        reporter.follow(List.of(shop(Result.ERRORS).met()), Set.of(), Plan.EMPTY);
        reporter.follow(List.of(shop(Result.PENDING)), Set.of("shop"), Plan.EMPTY);
        reporter.follow(List.of(shop(Result.ERRORS).met()), Set.of(), Plan.EMPTY);

        assertThat(events).containsExactly("site_failing");

        reporter.follow(List.of(shop(Result.ANSWERED)), Set.of(), Plan.EMPTY);

        assertThat(events).containsExactly("site_failing", "site_recovered");
    }

    @Test
    void aStallDoesNotMakeAHealthySiteFail() {
        reporter.follow(List.of(shop(Result.PENDING)), Set.of("shop"), Plan.EMPTY);

        assertThat(events).isEmpty();
    }
}
