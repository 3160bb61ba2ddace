package org.bolabaden.outrider.report.siteprobes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.report.verdict.RouteHealthObservation;
import org.bolabaden.outrider.report.verdict.RouteHealthObservation.Result;
import org.junit.jupiter.api.Test;

class FailingSiteReporterTest {
    private final List<String> events = new ArrayList<>();
    private final FailingSiteReporter reporter = new FailingSiteReporter(event -> events.add(event.name()));

    private static RouteHealthObservation shop(Result result) {
        return RouteHealthObservation.of("shop", "", result, "");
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
