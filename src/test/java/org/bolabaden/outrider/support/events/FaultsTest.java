package org.bolabaden.outrider.support.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.junit.jupiter.api.Test;

class FaultsTest {

    private static final Instant START = Instant.parse("2027-01-10T12:00:00Z");
    private static final Fault DOCKER =
            Fault.ofPart(Event.warn("docker_failed").reason("refused"), "Docker does not answer", "Start it.");

    private final RecordedEvents events = new RecordedEvents();
    private final Faults faults = new Faults(events);

    @Test
    void aFaultIsLoggedOnceAndLastsAsLongAsItIsFound() {
        faults.set(List.of(DOCKER), START);
        faults.set(List.of(DOCKER), START.plusSeconds(1));
        assertThat(events.causes()).extracting(Cause::key).containsExactly("part docker");

        faults.set(List.of(), START.plusSeconds(7));

        assertThat(events.causes()).isEmpty();
        assertThat(events).extracting(Event::name).containsExactly("docker_failed", "docker_recovered");
        assertThat(events.getLast().duration()).contains(Duration.ofSeconds(7));
    }

    @Test
    void oneThatEndsBeforeItCountsLeavesNoTrace() {
        for (Fault patient : List.of(DOCKER.inARow(3), DOCKER.after(Duration.ofSeconds(2)))) {
            for (int round = 0; round < 2; round++) {
                faults.set(List.of(patient), START);
                faults.set(List.of(patient), START.plusSeconds(1));
                faults.clear();
            }
            assertThat(events).isEmpty();

            IntStream.range(0, 3).forEach(second -> faults.set(List.of(patient), START.plusSeconds(second)));
            assertThat(events).hasSize(1);
            faults.clear();
            events.clear();
        }
    }

    @Test
    void theRecoveryOfOneFileLeavesAnotherAFault() {
        FailureReportingStateWriter drains = new FailureReportingStateWriter(events, "drains");
        FailureReportingStateWriter holders = new FailureReportingStateWriter(events, "holders");
        FailureReportingStateWriter.Writing full = () -> {
            throw new IOException("No space left on device");
        };
        drains.keep(full);
        holders.keep(full);

        drains.keep(() -> {});

        assertThat(events.causes())
                .singleElement()
                .extracting(Cause::why)
                .asString()
                .contains("No space left", "holders");
    }

    @Test
    void aMutedFaultIsLoggedAgainOnceItIsNoLongerMuted() {
        Event failing = Event.warn("site_failing").service("shop").reason("500");
        Stream.of(failing.muted("drained"), failing, failing.muted("drained"), failing)
                .map(Fault::of)
                .forEach(faults::set);

        assertThat(events).extracting(Event::level).containsExactly(Event.Level.INFO, Event.Level.WARN);
    }

    @Test
    void aStepThatFailsIsTriedAgainUntilItWorksOrIsClosed() {
        AtomicInteger attempts = new AtomicInteger();
        Supplier<CompletionStage<?>> thirdWorks = () -> attempts.incrementAndGet() == 3
                ? CompletableFuture.completedFuture(0)
                : CompletableFuture.failedFuture(new IOException());
        new RetriedStep(events, thirdWorks, _ -> DOCKER);
        IntStream.range(0, 5).forEach(_ -> events.retry());
        assertThat(attempts).hasValue(3);

        new RetriedStep(events, thirdWorks, _ -> DOCKER).close();
        events.retry();

        assertThat(attempts).hasValue(4);
        assertThat(events.causes()).isEmpty();
    }
}
