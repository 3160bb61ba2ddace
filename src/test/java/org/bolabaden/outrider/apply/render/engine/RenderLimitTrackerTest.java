package org.bolabaden.outrider.apply.render.engine;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.qute.Engine;
import io.quarkus.qute.TemplateNode.Origin;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RenderLimitTrackerTest {
    private static final Origin AT =
            Engine.builder().build().parse("text").getNodes().getFirst().getOrigin();

    private final RenderLimitTracker budget = new RenderLimitTracker(new RenderLimits(1024, Duration.ofMillis(200)));

    @Test
    void timeWithoutAProcessorDoesNotCount() throws InterruptedException {
        // Awaits nothing: it is the time that must not count, and more of it does no harm.
        Thread.sleep(400);

        assertThatCode(() -> budget.step(AT)).doesNotThrowAnyException();
    }

    @Test
    void theNextRenderingHasTheWholeLimitsAgain() {
        budget.make(AT, 2048);
        budget.hold(AT, 1024);
        workWithoutEndIsEnded();

        budget.renew();

        assertThatCode(() -> {
                    budget.step(AT);
                    budget.make(AT, 1);
                    budget.text(AT).append("more");
                })
                .doesNotThrowAnyException();
    }

    @Test
    void workWithoutEndIsEnded() {
        assertThatThrownBy(() -> {
                    while (true) {
                        budget.step(AT);
                    }
                })
                .hasMessageContaining("longer than 0.2 s");
    }
}
